package io.reprise.broker.model.spi.consumer;

import io.reprise.broker.model.publish.SenderId;
import org.jspecify.annotations.Nullable;

/**
 * The non-persistent sends that a receive must see: its own, and all before its consumer's first receive [LOG.md L5]. Times are in
 * {@link System#nanoTime}.
 *
 * @param startNanos when the receive began
 * @param firstNanos when its consumer's first receive began
 */
public record DueSends(SenderId sender, long startNanos, long firstNanos) {
    /** @param previous those of the consumer's previous receive; null for its first */
    public static DueSends of(Receive receive, @Nullable DueSends previous) {
        return new DueSends(
                receive.sender(), receive.startNanos(), previous == null ? receive.startNanos() : previous.firstNanos);
    }

    public static DueSends allBefore(long nanos) {
        return new DueSends(SenderId.NONE, nanos, nanos);
    }

    public boolean include(SenderId sentBy, long sentNanos) {
        return sentNanos - (sentBy.equals(sender) ? startNanos : firstNanos) <= 0;
    }
}
