/**
 * Acknowledges, fails or releases a delivery when the bean has returned. There is one {@code Settlement} for each kind of bean: with a
 * transaction, without one, Dups-ok and live. The session's thread calls it, and after a time-out also the transaction reaper.
 */
@NullMarked
package io.reprise.broker.ra.inbound.settlement;

import org.jspecify.annotations.NullMarked;
