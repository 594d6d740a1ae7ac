/** Beans and senders that commit their messaging work in their own database transaction. */
@NullMarked
package io.reprise.broker.it.shared;

import org.jspecify.annotations.NullMarked;
