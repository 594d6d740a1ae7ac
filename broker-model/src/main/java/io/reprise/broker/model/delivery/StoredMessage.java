package io.reprise.broker.model.delivery;

import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import java.util.Optional;

/** A message stored on an endpoint, with the broker's metadata. Immutable. Only the engine creates instances. */
public interface StoredMessage {
    /** Returns the message as it was published. */
    Message message();

    /** Returns the message's id within the VPN. */
    long msgId();

    /** Returns the id in a form that is unique across VPNs and brokers. */
    ReplicationGroupMsgId replicationGroupMsgId();

    /** Returns when the broker accepted the message, in Unix milliseconds. */
    long spooledTimeMillis();

    /** Returns when the message expires on this endpoint, in Unix milliseconds; 0 if never. */
    long expirationMillis();

    /** Returns {@code JMSXDeliveryCount}: 1 at the first attempt, and the next attempt's number when browsing. */
    int deliveryCount();

    /** Returns the dead-letter details; empty unless the message is on a dead message queue. */
    Optional<DeadLetter> deadLetter();

    /** Returns {@code JMSRedelivered}, which is true only if an earlier attempt is recorded on disk. */
    default boolean redelivered() {
        return deliveryCount() > 1;
    }
}
