package io.reprise.broker.engine.live;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Briefly prevents the deletion of stored messages that subscribers still have to read, whether or not the {@link History} holds
 * them. It records one id per second. Used only by the {@link LiveLoop}, except for {@link #fromMsgId}.
 */
final class UnreadContent {
    private static final long RETENTION_MILLIS = 15_000;
    private static final long STEP_MILLIS = 1_000;

    private record Mark(long msgId, long millis) {}

    private final Deque<Mark> marks = new ArrayDeque<>();
    private volatile long fromMsgId = Long.MAX_VALUE;

    void add(long msgId, long nowMillis) {
        if (marks.isEmpty() || Math.abs(nowMillis - marks.getLast().millis()) >= STEP_MILLIS) {
            marks.addLast(new Mark(msgId, nowMillis));
            evictExpired(nowMillis);
        }
    }

    void evictExpired(long nowMillis) {
        marks.removeIf(mark -> Math.abs(nowMillis - mark.millis()) >= RETENTION_MILLIS);
        fromMsgId = marks.isEmpty() ? Long.MAX_VALUE : marks.getFirst().msgId();
    }

    /** Returns the id of the oldest protected message, or {@link Long#MAX_VALUE}. */
    long fromMsgId() {
        return fromMsgId;
    }
}
