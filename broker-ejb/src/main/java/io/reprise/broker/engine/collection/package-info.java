/** Sorted collections of message ids and other numbers that need no object per message. */
@NullMarked
package io.reprise.broker.engine.collection;

import org.jspecify.annotations.NullMarked;
