package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.DeadLetterGroup;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Keeps a queue's {@link DeadLetterTable} up to date for those who read it. Each read first applies the messages that have joined and left
 * since the last one, and then reads the causes of the new ones. So the first read costs as much as the queue is long, and later ones as much as
 * it has changed. Thread-safe; concurrent readers share the work, a page at a time.
 */
final class DeadLetterIndex {
    static final long NO_DEADLINE = Long.MAX_VALUE;
    private static final int CAUSES_PER_STEP = 1_000;

    private final VpnCore core;
    private final long queueId;
    private final ReentrantLock lock = new ReentrantLock(true);
    private final Runnable onResize;
    private BacklogFollower follower;
    private DeadLetterTable table = new DeadLetterTable();
    private volatile long sizeBytes;
    private volatile long usedMillis;

    DeadLetterIndex(VpnCore core, long queueId, Runnable onResize) {
        this.core = core;
        this.queueId = queueId;
        this.onResize = onResize;
        this.follower = new BacklogFollower(queueId);
        this.usedMillis = core.clock().millis();
    }

    /** Runs a query once all messages are counted, or else soon after the deadline. */
    <T> T read(long deadlineMillis, Function<DeadLetterTable, T> query) {
        return readWhen(() -> follow() && (countPage() || core.clock().millis() >= deadlineMillis), query);
    }

    /** Runs a query that needs no causes, and so reads nothing from the database. */
    <T> T readWithoutCounting(Function<DeadLetterTable, T> query) {
        return readWhen(this::follow, query);
    }

    private <T> T readWhen(BooleanSupplier step, Function<DeadLetterTable, T> query) {
        while (true) {
            lock.lock();
            try {
                if (step.getAsBoolean()) {
                    return query.apply(table);
                }
            } finally {
                sizeBytes = table.estimatedBytes();
                usedMillis = core.clock().millis();
                lock.unlock();
                onResize.run();
            }
        }
    }

    /** Applies a page of changes, and returns whether it was the last. */
    private boolean follow() {
        BacklogFollower.Changes changes;
        try {
            changes = core.callOnCommitter(follower::next);
        } catch (RuntimeException unanswered) {
            follower = new BacklogFollower(queueId); // The page may have been taken, and is then lost.
            throw unanswered;
        }
        if (changes.startsOver()) {
            table = new DeadLetterTable();
        }
        changes.removed().forEach(table::remove);
        changes.added().forEach(table::add);
        return changes.isLast();
    }

    /** Reads a page of causes, and returns whether it was the last. */
    private boolean countPage() {
        for (int read = 0; read < CAUSES_PER_STEP && table.uncounted() > 0; read++) {
            long msgId = table.nextUncounted();
            MessageSlot slot = core.reader().slot(msgId);
            DeadLetter death = slot == null ? null : slot.deadLetter();
            if (slot == null || death == null) {
                table.skip(msgId);
            } else {
                Optional<DeliveryFailure> failure = MessageListing.failureAtDeath(slot);
                EndpointKind kind = ReturnPath.kindOfSource(slot.alias(), core.directory());
                table.count(
                        msgId,
                        kind,
                        death,
                        DeadLetterGroup.lineIdOf(kind, death, failure),
                        DeadLetterGroup.textIdOf(kind, death, failure));
            }
        }
        return table.uncounted() == 0;
    }

    long sizeBytes() {
        return sizeBytes;
    }

    long usedMillis() {
        return usedMillis;
    }
}
