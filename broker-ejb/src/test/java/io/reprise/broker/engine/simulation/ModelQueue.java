package io.reprise.broker.engine.simulation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A reference model of a queue: each message by id, with its state. */
final class ModelQueue {
    enum State {
        FREE,
        IN_FLIGHT,
        IN_DOUBT
    }

    static final class QueuedMessage {
        final long msgId;
        final String text;
        final int priority;
        final long expiresMillis;
        int attempts;
        /**
         * The stored number of attempts. An attempt whose write was rejected is counted only in memory until the next
         * is stored.
         */
        int attemptsOnDisk;

        /** The number of the attempt that is marked in the log as in progress, or 0 if there is none. */
        int markOnDisk;
        /**
         * Whether the message may have been presented before a crash. If so, it is marked before it is presented again.
         */
        boolean suspect;

        State state = State.FREE;

        QueuedMessage(long msgId, String text, int priority, long expiresMillis) {
            this.msgId = msgId;
            this.text = text;
            this.priority = priority;
            this.expiresMillis = expiresMillis;
        }
    }

    final String name;
    final boolean priorities;
    /** The prefetch per consumer. With 0, the next delivery is deterministic. */
    final int prefetch;

    final Map<Long, QueuedMessage> messages = new TreeMap<>();
    /** The ids of expired messages. The broker may keep a message that expires out of order until it reaches it. */
    final Set<Long> expiredIds = new TreeSet<>();

    int reserved;
    long sent;
    long acknowledged;
    long purged;

    ModelQueue(String name, boolean priorities, int prefetch) {
        this.name = name;
        this.priorities = priorities;
        this.prefetch = prefetch;
    }

    void enqueue(long msgId, String text, int priority, long expiresMillis) {
        messages.put(msgId, new QueuedMessage(msgId, text, priority, expiresMillis));
        sent++;
    }

    void acknowledge(long msgId) {
        acknowledged += messages.remove(msgId) == null ? 0 : 1;
    }

    /**
     * @param onDisk whether the failure was stored
     */
    void fail(long msgId, boolean onDisk) {
        QueuedMessage message = messages.get(msgId);
        if (message != null) {
            message.attempts++;
            message.attemptsOnDisk = onDisk ? message.attempts : message.attemptsOnDisk;
            message.markOnDisk = onDisk ? 0 : message.markOnDisk;
            message.state = State.FREE;
        }
    }

    /** Rolls back the branch that acknowledged the message, which adds one to the stored attempts. */
    void returnFromDoubt(long msgId) {
        QueuedMessage message = messages.get(msgId);
        if (message != null) {
            message.attemptsOnDisk = Math.max(message.attemptsOnDisk + 1, message.markOnDisk);
            message.markOnDisk = 0;
            message.attempts = Math.max(message.attempts, message.attemptsOnDisk);
            message.state = State.FREE;
        }
    }

    /** Presents the message. It is marked first if it failed before or may have been presented before a crash. */
    void present(long msgId) {
        QueuedMessage message = messages.get(msgId);
        if (message != null) {
            message.state = State.IN_FLIGHT;
            message.markOnDisk = message.attempts > 0 || message.suspect ? message.attempts + 1 : 0;
        }
    }

    /** Returns the message to the queue without counting an attempt. */
    void returnUncounted(long msgId) {
        QueuedMessage message = messages.get(msgId);
        if (message != null) {
            message.state = State.FREE;
            message.markOnDisk = 0;
        }
    }

    void setState(long msgId, State state) {
        QueuedMessage message = messages.get(msgId);
        if (message != null) {
            message.state = state;
        }
    }

    /** Returns the next deliverable message, and removes the expired ones before it. */
    @Nullable
    QueuedMessage next(long nowMillis) {
        for (QueuedMessage message : inOrder()) {
            if (message.state == State.FREE) {
                if (message.expiresMillis == 0 || message.expiresMillis > nowMillis) {
                    return message;
                }
                messages.remove(message.msgId);
                expiredIds.add(message.msgId);
            }
        }
        return null;
    }

    /**
     * Returns whether the message is a valid next delivery. With prefetch, any free message is, because other consumers
     * may have prefetched earlier ones.
     */
    boolean mayComeNext(long msgId, long nowMillis) {
        QueuedMessage next = next(nowMillis);
        QueuedMessage message = messages.get(msgId);
        return message != null
                && message.state == State.FREE
                && (message.expiresMillis == 0 || message.expiresMillis > nowMillis)
                && (prefetch > 0 || message == next);
    }

    private List<QueuedMessage> inOrder() {
        List<QueuedMessage> all = new ArrayList<>(messages.values());
        if (priorities) {
            all.sort(Comparator.<QueuedMessage>comparingInt(message -> -message.priority)
                    .thenComparingLong(message -> message.msgId));
        }
        return all;
    }

    void sweep(long nowMillis) {
        for (QueuedMessage message : List.copyOf(messages.values())) {
            if (message.state == State.FREE && message.expiresMillis != 0 && message.expiresMillis <= nowMillis) {
                messages.remove(message.msgId);
                expiredIds.add(message.msgId);
            }
        }
    }

    long purge() {
        int before = messages.size();
        messages.values().removeIf(message -> message.state == State.FREE);
        purged += before - messages.size();
        return before - messages.size();
    }

    /**
     * Applies a restart: deliveries in flight end, marked ones are counted, and counts that were not stored are lost.
     */
    void loseVolatileState() {
        for (QueuedMessage message : messages.values()) {
            message.state = message.state == State.IN_FLIGHT ? State.FREE : message.state;
            message.suspect = true;
            if (message.state == State.FREE) {
                message.attemptsOnDisk = Math.max(message.attemptsOnDisk, message.markOnDisk);
                message.markOnDisk = 0;
            }
            message.attempts = message.attemptsOnDisk;
        }
    }

    Set<Long> ids() {
        return new TreeSet<>(messages.keySet());
    }

    long count(State state) {
        return messages.values().stream()
                .filter(message -> message.state == state)
                .count();
    }

    /** Returns whether every sent message is queued, acknowledged, expired or purged. */
    boolean isBalanced() {
        return sent == messages.size() + acknowledged + expiredIds.size() + purged;
    }
}
