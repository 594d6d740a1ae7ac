package io.reprise.broker.model.management;

import io.reprise.broker.model.error.ErrorCode;
import java.time.Instant;
import java.util.Map;

/**
 * The current statistics of a VPN's client on this server: an activation, a connection or an HTTP user. The counters
 * start when the client is first seen.
 *
 * @param name the activation's name, the connection's client identifier, or an HTTP user and its address
 * @param username the client username; empty if unknown
 * @param firstSeen when the client was first seen
 * @param lastActive when it last connected, disconnected or published
 * @param flows its bound flows
 * @param subscriptions its live subscriptions (topic subscriptions without a queue)
 * @param publishedMsgs guaranteed messages that were stored, or admitted if the publisher does not wait for storage
 * @param duplicateMsgs resent messages that were acknowledged and dropped
 * @param rejections rejected guaranteed messages by reason, omitting zero counts
 * @param directMsgs direct messages published
 * @param promotedMsgs direct messages stored for an endpoint or the replay log
 * @param promotionDiscards direct messages not stored because of insufficient capacity
 * @param presentedMsgs messages passed to the client
 * @param redeliveredMsgs redeliveries among {@code presentedMsgs}
 * @param acknowledgedMsgs messages that it acknowledged, including those in a prepared branch
 * @param liveMsgs messages delivered to its live subscriptions
 * @param demotedMsgs guaranteed messages among {@code liveMsgs}
 * @param directDiscards direct messages dropped from its buffers
 */
public record ClientView(
        String name,
        String username,
        Instant firstSeen,
        Instant lastActive,
        int flows,
        int subscriptions,
        long publishedMsgs,
        long duplicateMsgs,
        Map<ErrorCode, Long> rejections,
        long directMsgs,
        long promotedMsgs,
        long promotionDiscards,
        long presentedMsgs,
        long redeliveredMsgs,
        long acknowledgedMsgs,
        long liveMsgs,
        long demotedMsgs,
        long directDiscards) {
    /** Returns the total number of the client's guaranteed messages that were rejected. */
    public long rejectedMsgs() {
        return rejections.values().stream().mapToLong(Long::longValue).sum();
    }
}
