package io.reprise.broker.model.management;

/** Why a consumer may not take a message now, even if one is available. */
public enum WaitReason {
    /** The session or its flow is closed, or the endpoint has ended. */
    CLOSED,
    /** Delivery is paused for a restore point. */
    RESTORE_POINT,
    /** Another broker could have taken the VPN over. */
    OWNERSHIP_UNCONFIRMED,
    /** The endpoint has {@code egressEnabled=false}. */
    EGRESS_DISABLED,
    /** Another consumer is the active one on an exclusive endpoint. */
    STANDBY,
    /** Other consumers have all partitions. */
    NO_PARTITION,
    /** The bean has paused after failures, and this session does not get a probe now. */
    CONSUMER_PAUSED,
    /** The consumer is slowed down, because one message keeps failing, or waits for a delayed message to keep the order. */
    FAILURE_BACKOFF,
    /** A message that may have crashed the server gets its last attempt alone. */
    SOLO_ATTEMPT,
    /** The consumer has reached {@code maxDeliveredUnackedMsgsPerFlow}. */
    UNACKNOWLEDGED_LIMIT,
    /** The session's failed or released message is not back on the endpoint yet. */
    MESSAGE_RETURNING,
    /** An earlier consumer of an exclusive endpoint has a delivery or a shared transaction whose outcome is open. */
    PREVIOUS_CONSUMER,
    /** A recovery has stopped delivery, or the work before this endpoint's next message is not redone yet. */
    RECOVERY
}
