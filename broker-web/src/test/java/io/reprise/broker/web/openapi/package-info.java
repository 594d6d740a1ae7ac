/** Generates the OpenAPI document from the code, and checks the copy in {@code docs/} against it. */
@NullMarked
package io.reprise.broker.web.openapi;

import org.jspecify.annotations.NullMarked;
