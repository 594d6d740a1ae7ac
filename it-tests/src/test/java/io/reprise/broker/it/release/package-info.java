/** Compatibility tests against the stored data, HTTP API and Java API of earlier releases. */
@NullMarked
package io.reprise.broker.it.release;

import org.jspecify.annotations.NullMarked;
