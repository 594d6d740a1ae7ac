package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.log.Death;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A reference model of failures, redelivery delays, dead-lettering and retries. */
final class RedeliveryModel {
    /** The state of a message. */
    enum Place {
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
        final boolean delays;
        long endpointId;
        /** The maximum number of deliveries, or 0 for no limit. */
        int limit;
        /** The name of the dead message queue. If empty, messages are deleted instead of dead-lettered. */
        final String deadMsgQueue;

        boolean takesDead = true;
        boolean exists = true;
        final long maxBytes;

        Queue(String name, boolean inOrder, boolean delays, int limit, String deadMsgQueue, long maxBytes) {
            this.name = name;
            this.inOrder = inOrder;
            this.delays = delays;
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
        final boolean eligible;
        final long ttlMillis;
        Queue queue;
        /** The id on the current queue, or 0 until the observer has found the message there. */
        long msgId;

        int sizeBytes;
        long expiresMillis;
        Place place = Place.FREE;
        /** The counted attempts, including those that could not be stored. */
        int attempts;

        int attemptsOnDisk;
        int markOnDisk;
        long dueOnDisk;
        /** The end of the redelivery delay as kept in memory. */
        long waitsUntilMillis;

        /** The number of the last attempt if the message is to be dead-lettered, otherwise 0. */
        int diesAfter;

        /** Whether a consumer rejected the message. */
        boolean rejected;

        boolean suspect;
        boolean dead;

        /** The ids of the queues that the message was dead-lettered from, oldest first. */
        final List<Long> homeIds = new ArrayList<>();

        @Nullable
        Death first;

        Copy(String text, boolean eligible, long ttlMillis, Queue queue, long nowMillis) {
            this.text = text;
            this.eligible = eligible;
            this.ttlMillis = ttlMillis;
            this.queue = queue;
            this.expiresMillis = ttlMillis == 0 ? 0 : nowMillis + ttlMillis;
        }

        boolean isAlive() {
            return place != Place.ACKNOWLEDGED && place != Place.DELETED;
        }

        boolean isExpired(long nowMillis) {
            return expiresMillis != 0 && expiresMillis <= nowMillis;
        }

        /** Puts the message on a queue with its delivery state reset. */
        private void comesTo(Queue to, long expires) {
            queue = to;
            msgId = 0;
            place = Place.FREE;
            expiresMillis = expires;
            attempts = 0;
            attemptsOnDisk = 0;
            markOnDisk = 0;
            dueOnDisk = 0;
            waitsUntilMillis = 0;
            diesAfter = 0;
            rejected = false;
            suspect = false;
        }

        @Override
        public String toString() {
            return text.substring(0, Math.min(8, text.length())) + " (" + msgId + ") on " + queue.name + ", " + place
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

    List<Copy> on(Queue queue) {
        return copies.stream()
                .filter(copy -> copy.isAlive() && copy.queue == queue)
                .toList();
    }

    long count(Queue queue, Place place) {
        return on(queue).stream().filter(copy -> copy.place == place).count();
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
     * dmqEligible}, so the flag matters only if the target is missing.
     */
    boolean isDeletedByDeath(Copy copy) {
        return copy.queue.deadMsgQueue.isEmpty() || !copy.eligible && target(copy) == null;
    }

    private boolean hasRoom(Queue target, Copy copy) {
        long used = on(target).stream().mapToLong(each -> each.sizeBytes).sum();
        return target.takesDead && used + copy.sizeBytes <= target.maxBytes;
    }

    /** Returns whether dead-lettering would remove the message from its queue now. Otherwise it would be held. */
    boolean leavesByDeath(Copy copy) {
        Queue target = target(copy);
        return isDeletedByDeath(copy) || target != null && target != copy.queue && hasRoom(target, copy);
    }

    void moved(Copy copy, Queue to, Death first) {
        copy.homeIds.add(copy.queue.endpointId);
        copy.first = first;
        copy.dead = true;
        copy.comesTo(to, 0);
    }

    /** Moves the message back to its most recent source that still exists, and returns whether it moved. */
    boolean retry(Copy copy, long nowMillis) {
        for (int i = copy.homeIds.size() - 1; i >= 0; i--) {
            for (Queue home : queues.values()) {
                if (home.exists && home.endpointId == copy.homeIds.get(i)) {
                    if (home == copy.queue || !hasRoom(home, copy)) {
                        return false;
                    }
                    copy.homeIds.subList(i, copy.homeIds.size()).clear();
                    copy.dead = i > 0;
                    copy.comesTo(home, copy.dead || copy.ttlMillis == 0 ? 0 : nowMillis + copy.ttlMillis);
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
    static void presented(Copy copy, boolean marked) {
        copy.place = Place.IN_FLIGHT;
        copy.markOnDisk = marked || copy.attempts > 0 || copy.suspect ? copy.attempts + 1 : 0;
    }

    static void givenBack(Copy copy) {
        copy.place = Place.FREE;
        copy.markOnDisk = 0;
        copy.waitsUntilMillis = 0;
    }

    /**
     * @param dueMillis the end of the redelivery delay, or 0 for none
     */
    static void counted(Copy copy, int attempts, long dueMillis) {
        copy.place = Place.FREE;
        copy.attempts = Math.max(copy.attempts, attempts);
        copy.attemptsOnDisk = attempts;
        copy.markOnDisk = 0;
        copy.dueOnDisk = dueMillis;
        copy.waitsUntilMillis = dueMillis;
    }

    /** Counts an attempt that could not be stored. */
    static void countedInMemory(Copy copy) {
        copy.place = Place.FREE;
        copy.attempts++;
        copy.waitsUntilMillis = 0;
    }

    static void waitsNoLonger(Copy copy) {
        copy.dueOnDisk = 0;
        copy.waitsUntilMillis = 0;
    }

    /** Applies a restart. Marked deliveries count as attempts, unless they are in a prepared branch. */
    void forgetMemory() {
        for (Copy copy : copies) {
            copy.preparedLimit = -1;
            if (copy.isAlive() && copy.place != Place.IN_DOUBT) {
                if (copy.markOnDisk > 0) {
                    counted(copy, copy.markOnDisk, 0);
                }
                copy.place = Place.FREE;
                copy.waitsUntilMillis = copy.dueOnDisk;
            }
            copy.attempts = copy.attemptsOnDisk;
        }
    }
}
