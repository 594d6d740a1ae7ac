package io.reprise.broker.ra.mqtt;

import io.reprise.broker.model.live.LiveMessage;

/**
 * Identifies the message of a delivery across connections and restarts.
 *
 * @param id the message id; for a retained message, a digest of its time and sequence number
 * @param replay the replay that made this copy, 0 for an original, or -1 for a message of a shared subscription
 * @param retainedTopic empty for a queued message
 */
record MessageRef(long id, int replay, String retainedTopic) {
    private static final int SHARED = -1;

    static MessageRef of(Sources.PendingDelivery taken) {
        return new MessageRef(
                taken.delivery().msgId(), taken.isOwn() ? taken.delivery().replay() : SHARED, "");
    }

    /** Identifies a retained message by its publish time plus its sequence number, a sum that only grows. */
    static MessageRef of(LiveMessage snapshot) {
        return new MessageRef(
                snapshot.publishedMillis() + snapshot.position().seq(),
                0,
                snapshot.message().topic().text());
    }

    boolean isRetained() {
        return !retainedTopic.isEmpty();
    }

    /** Returns false for a message of a shared subscription, which returns to its group when the connection ends. */
    boolean isResumable() {
        return replay != SHARED;
    }
}
