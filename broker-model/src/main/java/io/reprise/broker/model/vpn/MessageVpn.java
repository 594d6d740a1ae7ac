package io.reprise.broker.model.vpn;

import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;

/**
 * A caller's connection to a VPN (a virtual broker), for publishing. Thread-safe.
 *
 * <p>An interrupt never aborts a wait for durability; the interrupt status is restored afterwards [LOG.md L29].
 */
public interface MessageVpn {
    String name();

    /**
     * Returns a view of this VPN whose publishes are counted under a client name in the statistics. Binds and
     * subscriptions are counted under the names in their own requests.
     *
     * @param clientName the display name, such as a connection's client identifier or its user; clients with the same
     *     name are counted together
     */
    MessageVpn named(String clientName);

    /**
     * Stores the work unit atomically in the VPN's next commit: either all its messages are stored and all its
     * deliveries acknowledged, or none are. Blocks until the outcome is known. If a delivery has been requeued, or was
     * made before the VPN was last taken over or reopened, the unit is rejected with {@code DELIVERY_LOST}. If a
     * replay, purge or deletion removed its message, the acknowledgement succeeds without effect.
     *
     * @return stored; rejected, in which case nothing has changed and the deliveries are still in flight; or unknown
     *     after {@code publishTimeout} or a lost database connection. These cases never throw
     */
    CommitOutcome commit(WorkUnit unit);

    /** Like {@link #commit}, but does not wait. The units that one thread submits are committed in order. */
    PendingOutcome submit(WorkUnit unit);

    /** Returns the operations on direct messages, subscriptions without a queue, and retained and recent messages. */
    LiveSubjects live();
}
