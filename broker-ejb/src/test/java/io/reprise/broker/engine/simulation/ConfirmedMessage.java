package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;

/**
 * A message that the broker has confirmed.
 *
 * @param sentMillis when it was sent, which precedes {@code storedMillis} if its transaction was prepared
 */
record ConfirmedMessage(Send send, long msgId, long sentMillis, long storedMillis, boolean logged) {
    boolean isDelayed() {
        return deliveryTimeMillis() > storedMillis;
    }

    /** A replay restarts the time to live that was left at the commit; see the limits in docs/replay.md. */
    long replayTtlMillis() {
        return send.ttlMillis() == 0 ? 0 : Math.max(1, sentMillis + send.ttlMillis() - storedMillis);
    }

    boolean isExpired(long nowMillis) {
        return send.ttlMillis() > 0 && nowMillis >= storedMillis + send.ttlMillis();
    }

    boolean mayBeExpired(long nowMillis) {
        return send.ttlMillis() > 0 && nowMillis >= sentMillis + send.ttlMillis();
    }

    long deliveryTimeMillis() {
        return send.deliveryTimeMillis(sentMillis);
    }

    @Override
    public String toString() {
        return "[" + send + "]";
    }

    boolean matches(TopicFilter filter) {
        return filter.matches(TopicName.of(send.topic()));
    }
}
