package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.commit.ReplayLogQuota.Verdict;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.PublisherStamp;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Holds publishes for which the replay log has no space, even after trimming. They wait for a limited time while the
 * {@link Committer} continues with other work [LOG.md L17].
 *
 * <p>Order is preserved: later messages of the same publisher wait behind a parked one, and all publishers without an id count as
 * one. Direct messages on the topic of a parked message also wait [LOG.md L28]. Used only by the committer thread, except where noted.
 */
public final class ParkedPublishes {
    private static final Key ANONYMOUS_PUBLISHER = new Key(false, "");

    private final ReplayLogQuota logQuota;
    private final Intake intake;
    private final CommitCounters counters;
    private final CommitListener listener;
    private final long waitNanos;
    private final long maxBytes;
    private final ArrayDeque<Parked> parked = new ArrayDeque<>();
    /** The number of parked operations per publisher and per topic. */
    private final Map<Key, Integer> parkedByKey = new HashMap<>();

    private long bytes;
    private volatile boolean empty = true;
    /** The number of rejected messages that the listener has not been notified of yet. */
    private long unreportedRejections;

    /** A publisher id or a topic. */
    private record Key(boolean isSubject, String name) {}

    /**
     * A parked operation.
     *
     * @param waitsFor the operation is not retried while an earlier one blocks any of these keys
     * @param blocks the keys on which later operations must wait for this one
     * @param messages the number of messages that it stores; 0 if it waits only to preserve order
     * @param bytes the size that counts towards the limit on parked operations
     */
    private record Parked(
            Operation operation, Set<Key> waitsFor, Set<Key> blocks, int messages, long logBytes, long bytes) {}

    /** The limits are the time that one operation stays parked, and the total size of all parked operations. */
    ParkedPublishes(
            ReplayLogQuota logQuota,
            Intake intake,
            CommitCounters counters,
            CommitListener listener,
            long waitNanos,
            long maxBytes) {
        this.logQuota = logQuota;
        this.intake = intake;
        this.counters = counters;
        this.listener = listener;
        this.waitNanos = waitNanos;
        this.maxBytes = maxBytes;
    }

    /** Any thread may call it. */
    public boolean isEmpty() {
        return empty;
    }

    /** Returns whether a publisher of these messages already has a parked operation. */
    public boolean isBehindAnother(List<EncodedMessage> messages) {
        return !parked.isEmpty() && !Collections.disjoint(parkedByKey.keySet(), publishers(messages));
    }

    /**
     * Parks an operation, for the first time or after a failed retry. Rejects it if the size limit would be exceeded.
     */
    public void park(Operation operation, List<EncodedMessage> messages) {
        if (bytes + operation.entryBytes() > maxBytes) {
            reject(
                    operation,
                    ErrorCode.REPLAY_LOG_QUOTA_EXCEEDED,
                    messages.size(),
                    "and more than " + maxBytes + " B wait for room");
            return;
        }
        operation.startParkDeadline(waitNanos);
        long logBytes = 0;
        for (EncodedMessage message : messages) {
            logBytes += logQuota.accepts(message.message().topic()) ? message.sizeBytes() : 0;
        }
        Set<Key> publishers = publishers(messages);
        Set<Key> blocks = new HashSet<>(publishers);
        messages.forEach(
                message -> blocks.add(new Key(true, message.message().topic().text())));
        add(new Parked(
                operation,
                publishers,
                blocks,
                messages.size(),
                logBytes,
                operation.entryBytes() + operation.uploadedBytes()));
    }

    /**
     * Parks a direct message if a publish on its topic is parked, and returns whether that is the case. The message is
     * dropped if the size limit would be exceeded.
     */
    public boolean parkIfBehind(Operation directMessage, String topic) {
        Key subject = new Key(true, topic);
        if (!parkedByKey.containsKey(subject)) {
            return false;
        }
        long messageBytes = directMessage.intakeKib() * 1024L;
        if (bytes + messageBytes > maxBytes) {
            directMessage.settle(new Rejected(ErrorCode.BACK_PRESSURE, "more than " + maxBytes + " B wait for room"));
        } else {
            directMessage.startParkDeadline(waitNanos);
            add(new Parked(directMessage, Set.of(subject), Set.of(subject), 0, 0, messageBytes));
        }
        return true;
    }

    private void add(Parked added) {
        bytes += added.bytes();
        added.blocks().forEach(key -> parkedByKey.merge(key, 1, Integer::sum));
        parked.add(added);
        empty = false;
    }

    private static Set<Key> publishers(List<EncodedMessage> messages) {
        Set<Key> publishers = new HashSet<>(2);
        for (EncodedMessage message : messages) {
            PublisherStamp stamp = message.message().publisher();
            publishers.add(stamp == null ? ANONYMOUS_PUBLISHER : new Key(false, stamp.publisherId()));
        }
        return publishers;
    }

    /** Rejects the operations that have timed out, and requeues those that now fit, ahead of new operations. */
    void retryOrExpire(long nowNanos) {
        if (parked.isEmpty()) {
            return;
        }
        Set<Key> blockedKeys = new HashSet<>();
        long retriedBytes = 0;
        for (Iterator<Parked> iterator = parked.iterator(); iterator.hasNext(); ) {
            Parked next = iterator.next();
            if (next.messages() > 0 && next.operation().remainingParkNanos(nowNanos) <= 0) {
                remove(next, iterator);
                reject(
                        next.operation(),
                        ErrorCode.REPLAY_LOG_QUOTA_EXCEEDED,
                        next.messages(),
                        "within replayLogWait, " + waitNanos / 1_000_000 + " ms");
            } else if (Collections.disjoint(blockedKeys, next.waitsFor()) && shouldRetry(next, retriedBytes)) {
                remove(next, iterator);
                retriedBytes += next.logBytes();
                intake.requeue(next.operation());
            } else {
                blockedKeys.addAll(next.blocks());
            }
        }
    }

    /** An operation that can never fit is also retried, so that it is rejected. */
    private boolean shouldRetry(Parked next, long retriedBytes) {
        return logQuota.checkInEmptyDraft(retriedBytes + next.logBytes()) == Verdict.FITS
                || logQuota.checkInEmptyDraft(next.logBytes()) == Verdict.NEVER;
    }

    private void remove(Parked item, Iterator<Parked> iterator) {
        iterator.remove();
        empty = parked.isEmpty();
        bytes -= item.bytes();
        item.blocks()
                .forEach(key -> parkedByKey.computeIfPresent(key, (unused, count) -> count == 1 ? null : count - 1));
    }

    /** Returns how long the committer may sleep; {@link Long#MAX_VALUE} if no operation is parked. */
    long nanosUntilDue(long nowNanos) {
        if (parked.isEmpty()) {
            return Long.MAX_VALUE;
        }
        Set<Key> blockedKeys = new HashSet<>();
        long shortestNanos = Long.MAX_VALUE;
        for (Parked next : parked) {
            if (Collections.disjoint(blockedKeys, next.waitsFor()) && shouldRetry(next, 0)) {
                return 0;
            }
            blockedKeys.addAll(next.blocks());
            shortestNanos = Math.min(shortestNanos, Math.max(0, next.operation().remainingParkNanos(nowNanos)));
        }
        return shortestNanos;
    }

    /** Rejects a work unit that exceeds the log's quota or cannot wait any longer. */
    public void reject(Operation operation, ErrorCode code, int messages, String reason) {
        Rejected outcome = new Rejected(
                code,
                "not stored: no room in the replay log for " + messages + (messages == 1 ? " message, " : " messages, ")
                        + reason);
        countOverQuota(messages);
        operation.settle(outcome);
    }

    /** Counts messages that were rejected because the log is full. */
    void countOverQuota(int messages) {
        counters.overQuota.add(messages);
        unreportedRejections += messages;
    }

    /** Reports the rejections to the listener. Called once per commit. */
    void reportRejections() {
        if (unreportedRejections > 0) {
            listener.logOverQuota(unreportedRejections);
            unreportedRejections = 0;
        }
    }

    /** Completes all parked operations with the given outcome, after the committer has stopped. */
    void abandon(CommitOutcome outcome) {
        parked.forEach(item -> item.operation().settle(outcome));
        parked.clear();
        parkedByKey.clear();
    }
}
