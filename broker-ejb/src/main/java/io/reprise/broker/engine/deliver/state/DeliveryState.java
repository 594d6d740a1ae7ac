package io.reprise.broker.engine.deliver.state;

import java.util.EnumSet;
import java.util.Set;

/**
 * The delivery state of a message on an endpoint; see docs/reference/state-machine.md. A delivery is
 * <em>presented</em> when it is passed to application code. Only then can it fail and count as an attempt.
 */
public enum DeliveryState {
    /** Available to any session. */
    FREE,
    /** Prefetched for a session. Other sessions, expiry and administrators can still take it. */
    BUFFERED,
    /** Being read by a session, and not yet passed to application code. */
    CLAIMED,
    /** Passed to application code. From here on, the delivery counts as an attempt. */
    PRESENTED,
    /** Sent to a remote consumer, which may not have presented it yet. */
    SENT,
    /** The attempt has failed, and the new count is being stored. */
    FAILED,
    /** Returned before it reached the application. The log's record of the delivery is being withdrawn. */
    RETURNING,
    /** Waiting for its redelivery time or its first delivery time. */
    DELAYED,
    /** Acknowledged in a prepared XA branch that is not yet committed or rolled back. */
    IN_DOUBT,
    /** Reserved for a removal that is being stored. */
    LEAVING,
    /** Kept but not delivered, because it is corrupt or cannot be dead-lettered. */
    HELD,
    /** Removed by an acknowledgement. */
    ACKNOWLEDGED,
    /** Removed for another reason: dead-lettered, expired, replaced, purged or retried. */
    REMOVED;

    public Set<DeliveryState> next() {
        return switch (this) {
            // A message delivered before the VPN's state was rebuilt is FREE here, and may still be settled.
            case FREE -> EnumSet.of(BUFFERED, CLAIMED, DELAYED, IN_DOUBT, LEAVING, ACKNOWLEDGED, REMOVED);
            case BUFFERED -> EnumSet.of(FREE, CLAIMED, DELAYED, IN_DOUBT, LEAVING, ACKNOWLEDGED, REMOVED);
            case CLAIMED ->
                EnumSet.of(FREE, PRESENTED, SENT, RETURNING, LEAVING, HELD, IN_DOUBT, ACKNOWLEDGED, REMOVED);
            case PRESENTED, SENT -> EnumSet.of(FREE, FAILED, RETURNING, DELAYED, IN_DOUBT, ACKNOWLEDGED, REMOVED);
            case FAILED, RETURNING -> EnumSet.of(FREE, DELAYED, IN_DOUBT, ACKNOWLEDGED, REMOVED);
            case DELAYED -> EnumSet.of(FREE, IN_DOUBT, LEAVING, ACKNOWLEDGED, REMOVED);
            case IN_DOUBT -> EnumSet.of(FREE, DELAYED, ACKNOWLEDGED, REMOVED);
            case LEAVING -> EnumSet.of(FREE, DELAYED, HELD, IN_DOUBT, ACKNOWLEDGED, REMOVED);
            case HELD -> EnumSet.of(FREE, DELAYED, LEAVING, IN_DOUBT, ACKNOWLEDGED, REMOVED);
            case ACKNOWLEDGED, REMOVED -> EnumSet.noneOf(DeliveryState.class);
        };
    }
}
