/** Strict JSON parsing, and conversion to plain Java values. */
@NullMarked
package io.reprise.broker.model.json;

import org.jspecify.annotations.NullMarked;
