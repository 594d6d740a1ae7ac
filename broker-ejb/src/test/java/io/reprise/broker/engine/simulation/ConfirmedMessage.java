package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.Comparator;

/**
 * A message that the broker has confirmed, or a direct message that it has taken.
 *
 * @param msgId for a direct message, the id of the last guaranteed message that was sent before it
 * @param sentMillis when it was sent, which precedes {@code storedMillis} if its transaction was prepared
 */
record ConfirmedMessage(Send send, long msgId, long sentMillis, long storedMillis, boolean logged) {
    private static final Comparator<ConfirmedMessage> ORDER = Comparator.comparingLong(ConfirmedMessage::msgId)
            .thenComparingInt(sent -> sent.send.isDirect() ? sent.send.number() : 0);

    /** Whether this message was sent after the other, on the same subject, and neither is delayed. */
    boolean follows(ConfirmedMessage other) {
        return hasSubjectOf(other) && !isDelayed() && !other.isDelayed() && ORDER.compare(this, other) > 0;
    }

    /** Whether this message may have reached the subject after the other. Delayed ones that are due together have no order. */
    boolean mayReplace(ConfirmedMessage other, long nowMillis) {
        if (equals(other) || !hasSubjectOf(other)) {
            return false;
        }
        if (isDelayed()) {
            return deliveryTimeMillis() > other.storedMillis && deliveryTimeMillis() <= nowMillis;
        }
        return other.isDelayed() ? storedMillis >= other.deliveryTimeMillis() : follows(other);
    }

    private boolean hasSubjectOf(ConfirmedMessage other) {
        return send.topic().equals(other.send.topic());
    }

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
