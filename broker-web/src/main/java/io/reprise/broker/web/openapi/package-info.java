/** Serves the OpenAPI document. */
@NullMarked
package io.reprise.broker.web.openapi;

import org.jspecify.annotations.NullMarked;
