/** Strict JSON parsing, and messages as JSON documents and JSON Lines. */
@NullMarked
package io.reprise.broker.model.json;

import org.jspecify.annotations.NullMarked;
