/**
 * Outbound connections: the managed connection with its transactions, and the handles that applications hold. They wrap
 * the client in {@link io.reprise.broker.ra.jms}.
 */
@NullMarked
package io.reprise.broker.ra.outbound;

import org.jspecify.annotations.NullMarked;
