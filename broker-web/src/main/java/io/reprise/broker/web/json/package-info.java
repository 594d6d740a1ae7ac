/** Strict JSON parsing, and JSON output. */
@NullMarked
package io.reprise.broker.web.json;

import org.jspecify.annotations.NullMarked;
