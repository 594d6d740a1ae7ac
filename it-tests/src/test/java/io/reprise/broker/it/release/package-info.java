/** Compatibility tests against the stored data, APIs, settings and other names of earlier releases. */
@NullMarked
package io.reprise.broker.it.release;

import org.jspecify.annotations.NullMarked;
