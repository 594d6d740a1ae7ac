package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.log.DeadLetterEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A reference model of failures, redelivery delays, dead-lettering and retries.
 *
 * <p>A <em>mark</em> records a delivery in progress in the database log, so that it counts as an attempt after a crash. A
 * <em>held</em> message stays on its queue undelivered, because it cannot be dead-lettered.
 */
final class RedeliveryModel {
    /** The state of a message. */
    enum State {
        /** On its queue and not claimed by a consumer. The message may be delayed or held. */
        FREE,
        IN_FLIGHT,
        IN_DOUBT,
        ACKNOWLEDGED,
        DELETED
    }

    static final class Queue {
        final String name;
        final boolean inOrder;
        final boolean delaysRedelivery;
        long endpointId;
        /** The maximum number of deliveries, or 0 for no limit. */
        int limit;
        /** The name of the dead message queue. If empty, messages are deleted instead of dead-lettered. */
        final String deadMsgQueue;

        boolean ingressEnabled = true;
        boolean exists = true;
        final long maxBytes;

        Queue(String name, boolean inOrder, boolean delaysRedelivery, int limit, String deadMsgQueue, long maxBytes) {
            this.name = name;
            this.inOrder = inOrder;
            this.delaysRedelivery = delaysRedelivery;
            this.limit = limit;
            this.deadMsgQueue = deadMsgQueue;
            this.maxBytes = maxBytes;
        }
    }

    /** One copy of a message. It keeps its identity as it moves between queues. */
    static final class Copy {
        /** The limit of the consumer that prepared its acknowledgement; -1 if the queue's limit applies. */
        int preparedLimit = -1;

        final String text;
        final long ttlMillis;
        Queue queue;
        /** The id on the current queue, or 0 until the observer has found the message there. */
        long msgId;

        int sizeBytes;
        long expiresMillis;
        State state = State.FREE;
        /** The counted attempts, including those that could not be stored. */
        int attempts;

        int attemptsOnDisk;
        int markOnDisk;
        long dueOnDisk;
        /** The end of the redelivery delay as kept in memory. */
        long delayedUntilMillis;

        /** The number of the last attempt if the message is to be dead-lettered, otherwise 0. */
        int finalAttempt;

        /** Whether a consumer rejected the message. */
        boolean rejected;

        boolean suspect;
        boolean dead;

        /** The ids of the queues that the message was dead-lettered from, oldest first. */
        final List<Long> sourceIds = new ArrayList<>();

        @Nullable
        DeadLetterEvent firstDeadLetter;

        Copy(String text, long ttlMillis, Queue queue, long nowMillis) {
            this.text = text;
            this.ttlMillis = ttlMillis;
            this.queue = queue;
            this.expiresMillis = ttlMillis == 0 ? 0 : nowMillis + ttlMillis;
        }

        boolean isAlive() {
            return state != State.ACKNOWLEDGED && state != State.DELETED;
        }

        boolean isExpired(long nowMillis) {
            return expiresMillis != 0 && expiresMillis <= nowMillis;
        }

        /** Puts the message on a queue with its delivery state reset. */
        private void resetOn(Queue to, long expires) {
            queue = to;
            msgId = 0;
            state = State.FREE;
            expiresMillis = expires;
            attempts = 0;
            attemptsOnDisk = 0;
            markOnDisk = 0;
            dueOnDisk = 0;
            delayedUntilMillis = 0;
            finalAttempt = 0;
            rejected = false;
            suspect = false;
        }

        @Override
        public String toString() {
            return text.substring(0, Math.min(8, text.length())) + " (" + msgId + ") on " + queue.name + ", " + state
                    + ", attempts "
                    + attempts + "/" + attemptsOnDisk + ", mark " + markOnDisk + (suspect ? ", suspect" : "")
                    + (dead ? ", dead" : "");
        }
    }

    final Map<String, Queue> queues = new TreeMap<>();
    final List<Copy> copies = new ArrayList<>();

    Queue queue(Queue queue) {
        queues.put(queue.name, queue);
        return queue;
    }

    List<Copy> copiesOn(Queue queue) {
        return copies.stream()
                .filter(copy -> copy.isAlive() && copy.queue == queue)
                .toList();
    }

    long count(Queue queue, State state) {
        return copiesOn(queue).stream().filter(copy -> copy.state == state).count();
    }

    // ---- dead-lettering ----

    static boolean isExhausted(int limit, int attempts) {
        return limit > 0 && attempts >= limit;
    }

    @Nullable
    Queue target(Copy copy) {
        Queue target = queues.get(copy.queue.deadMsgQueue);
        return target != null && target.exists ? target : null;
    }

    /**
     * Returns whether the message is deleted instead of dead-lettered. No queue in the model respects {@code
     * dmqEligible}, so the flag must not matter.
     */
    boolean isDeletedInsteadOfMoved(Copy copy) {
        return copy.queue.deadMsgQueue.isEmpty() && !copy.queue.name.equals("#DEAD_MSG_QUEUE");
    }

    private boolean hasRoom(Queue target, Copy copy) {
        long used = copiesOn(target).stream().mapToLong(each -> each.sizeBytes).sum();
        return target.ingressEnabled && used + copy.sizeBytes <= target.maxBytes;
    }

    /** Returns whether dead-lettering would remove the message from its queue now. Otherwise it would be held. */
    boolean canBeDeadLettered(Copy copy) {
        Queue target = target(copy);
        return isDeletedInsteadOfMoved(copy) || target != null && target != copy.queue && hasRoom(target, copy);
    }

    void moveToDeadMessageQueue(Copy copy, Queue to, DeadLetterEvent firstDeadLetter) {
        copy.sourceIds.add(copy.queue.endpointId);
        copy.firstDeadLetter = firstDeadLetter;
        copy.dead = true;
        copy.resetOn(to, 0);
    }

    /** Moves the message back to its most recent source that still exists, and returns whether it moved. */
    boolean retry(Copy copy, long nowMillis) {
        for (int i = copy.sourceIds.size() - 1; i >= 0; i--) {
            for (Queue source : queues.values()) {
                if (source.exists && source.endpointId == copy.sourceIds.get(i)) {
                    if (source == copy.queue || !hasRoom(source, copy)) {
                        return false;
                    }
                    copy.sourceIds.subList(i, copy.sourceIds.size()).clear();
                    copy.dead = i > 0;
                    copy.resetOn(source, copy.dead || copy.ttlMillis == 0 ? 0 : nowMillis + copy.ttlMillis);
                    return true;
                }
            }
        }
        return false;
    }

    // ---- deliveries ----

    /**
     * @param marked whether the delivery is marked in the log immediately
     */
    static void recordPresented(Copy copy, boolean marked) {
        copy.state = State.IN_FLIGHT;
        copy.markOnDisk = marked || copy.attempts > 0 || copy.suspect ? copy.attempts + 1 : 0;
    }

    static void recordReturned(Copy copy) {
        copy.state = State.FREE;
        copy.markOnDisk = 0;
        copy.delayedUntilMillis = 0;
    }

    /**
     * @param dueMillis the end of the redelivery delay, or 0 for none
     */
    static void recordStoredAttempts(Copy copy, int attempts, long dueMillis) {
        copy.state = State.FREE;
        copy.attempts = Math.max(copy.attempts, attempts);
        copy.attemptsOnDisk = attempts;
        copy.markOnDisk = 0;
        copy.dueOnDisk = dueMillis;
        copy.delayedUntilMillis = dueMillis;
    }

    /** Counts an attempt that could not be stored. */
    static void recordUnstoredAttempt(Copy copy) {
        copy.state = State.FREE;
        copy.attempts++;
        copy.delayedUntilMillis = 0;
    }

    static void clearDelay(Copy copy) {
        copy.dueOnDisk = 0;
        copy.delayedUntilMillis = 0;
    }

    /** Applies a restart. Marked deliveries count as attempts, unless they are in a prepared branch. */
    void loseVolatileState() {
        for (Copy copy : copies) {
            copy.preparedLimit = -1;
            if (copy.isAlive() && copy.state != State.IN_DOUBT) {
                if (copy.markOnDisk > 0) {
                    recordStoredAttempts(copy, copy.markOnDisk, 0);
                }
                copy.state = State.FREE;
                copy.delayedUntilMillis = copy.dueOnDisk;
            }
            copy.attempts = copy.attemptsOnDisk;
        }
    }
}
