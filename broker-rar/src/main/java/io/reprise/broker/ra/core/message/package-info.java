/** Converts the messages, names and filters of Artemis's core protocol. */
@NullMarked
package io.reprise.broker.ra.core.message;

import org.jspecify.annotations.NullMarked;
