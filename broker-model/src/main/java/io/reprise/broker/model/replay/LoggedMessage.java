package io.reprise.broker.model.replay;

import io.reprise.broker.model.message.ReplicationGroupMsgId;

/**
 * The metadata of a message in the replay log.
 *
 * @param msgId its id within the VPN, which is also its position in the log
 * @param id its id that is unique across VPNs and brokers
 * @param topic the topic that it was published to
 * @param sizeBytes the size of its body, properties and topic
 * @param priority 0–9
 * @param persistent true if persistent, false if non-persistent
 * @param spooledTimeMillis when the broker accepted it, in Unix milliseconds
 * @param expirationMillis when the publisher's time to live ends, in Unix milliseconds; 0 if never. The log also keeps
 *     expired messages
 */
public record LoggedMessage(
        long msgId,
        ReplicationGroupMsgId id,
        String topic,
        int sizeBytes,
        int priority,
        boolean persistent,
        long spooledTimeMillis,
        long expirationMillis) {}
