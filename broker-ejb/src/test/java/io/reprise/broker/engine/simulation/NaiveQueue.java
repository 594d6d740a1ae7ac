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
final class NaiveQueue {
    enum Place {
        FREE,
        IN_FLIGHT,
        IN_DOUBT
    }

    static final class Held {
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

        Place place = Place.FREE;

        Held(long msgId, String text, int priority, long expiresMillis) {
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

    final Map<Long, Held> messages = new TreeMap<>();
    /** The ids of expired messages. The broker may keep a message that expires out of order until it reaches it. */
    final Set<Long> expiredIds = new TreeSet<>();

    int reserved;
    long sent;
    long acknowledged;
    long purged;

    NaiveQueue(String name, boolean priorities, int prefetch) {
        this.name = name;
        this.priorities = priorities;
        this.prefetch = prefetch;
    }

    void place(long msgId, String text, int priority, long expiresMillis) {
        messages.put(msgId, new Held(msgId, text, priority, expiresMillis));
        sent++;
    }

    void acknowledge(long msgId) {
        acknowledged += messages.remove(msgId) == null ? 0 : 1;
    }

    /**
     * @param onDisk whether the failure was stored
     */
    void fail(long msgId, boolean onDisk) {
        Held held = messages.get(msgId);
        if (held != null) {
            held.attempts++;
            held.attemptsOnDisk = onDisk ? held.attempts : held.attemptsOnDisk;
            held.markOnDisk = onDisk ? 0 : held.markOnDisk;
            held.place = Place.FREE;
        }
    }

    /** Rolls back the branch that acknowledged the message, which adds one to the stored attempts. */
    void returnFromDoubt(long msgId) {
        Held held = messages.get(msgId);
        if (held != null) {
            held.attemptsOnDisk = Math.max(held.attemptsOnDisk + 1, held.markOnDisk);
            held.markOnDisk = 0;
            held.attempts = Math.max(held.attempts, held.attemptsOnDisk);
            held.place = Place.FREE;
        }
    }

    /** Presents the message. It is marked first if it failed before or may have been presented before a crash. */
    void present(long msgId) {
        Held held = messages.get(msgId);
        if (held != null) {
            held.place = Place.IN_FLIGHT;
            held.markOnDisk = held.attempts > 0 || held.suspect ? held.attempts + 1 : 0;
        }
    }

    /** Returns the message to the queue without counting an attempt. */
    void takeBack(long msgId) {
        Held held = messages.get(msgId);
        if (held != null) {
            held.place = Place.FREE;
            held.markOnDisk = 0;
        }
    }

    void move(long msgId, Place place) {
        Held held = messages.get(msgId);
        if (held != null) {
            held.place = place;
        }
    }

    /** Returns the next deliverable message, and removes the expired ones before it. */
    @Nullable
    Held next(long nowMillis) {
        for (Held held : inOrder()) {
            if (held.place == Place.FREE) {
                if (held.expiresMillis == 0 || held.expiresMillis > nowMillis) {
                    return held;
                }
                messages.remove(held.msgId);
                expiredIds.add(held.msgId);
            }
        }
        return null;
    }

    /**
     * Returns whether the message is a valid next delivery. With prefetch, any free message is, because other consumers
     * may have prefetched earlier ones.
     */
    boolean mayComeNext(long msgId, long nowMillis) {
        Held next = next(nowMillis);
        Held held = messages.get(msgId);
        return held != null
                && held.place == Place.FREE
                && (held.expiresMillis == 0 || held.expiresMillis > nowMillis)
                && (prefetch > 0 || held == next);
    }

    private List<Held> inOrder() {
        List<Held> all = new ArrayList<>(messages.values());
        if (priorities) {
            all.sort(Comparator.<Held>comparingInt(held -> -held.priority).thenComparingLong(held -> held.msgId));
        }
        return all;
    }

    void sweep(long nowMillis) {
        for (Held held : List.copyOf(messages.values())) {
            if (held.place == Place.FREE && held.expiresMillis != 0 && held.expiresMillis <= nowMillis) {
                messages.remove(held.msgId);
                expiredIds.add(held.msgId);
            }
        }
    }

    long purge() {
        int before = messages.size();
        messages.values().removeIf(held -> held.place == Place.FREE);
        purged += before - messages.size();
        return before - messages.size();
    }

    /**
     * Applies a restart: deliveries in flight end, marked ones are counted, and counts that were not stored are lost.
     */
    void forgetMemory() {
        for (Held held : messages.values()) {
            held.place = held.place == Place.IN_FLIGHT ? Place.FREE : held.place;
            held.suspect = true;
            if (held.place == Place.FREE) {
                held.attemptsOnDisk = Math.max(held.attemptsOnDisk, held.markOnDisk);
                held.markOnDisk = 0;
            }
            held.attempts = held.attemptsOnDisk;
        }
    }

    Set<Long> ids() {
        return new TreeSet<>(messages.keySet());
    }

    long count(Place place) {
        return messages.values().stream().filter(held -> held.place == place).count();
    }

    /** Returns whether every sent message is queued, acknowledged, expired or purged. */
    boolean isBalanced() {
        return sent == messages.size() + acknowledged + expiredIds.size() + purged;
    }
}
