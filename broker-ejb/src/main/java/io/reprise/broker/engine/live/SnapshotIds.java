package io.reprise.broker.engine.live;

import org.jspecify.annotations.Nullable;

/** Maps retained messages' ids to their topics (open addressing, about 20 B each). Used only by the {@link LiveLoop}. */
final class SnapshotIds {
    private static final int MIN_CAPACITY = 16;

    private long[] ids = new long[MIN_CAPACITY];
    private @Nullable Subject[] subjects = new @Nullable Subject[MIN_CAPACITY];
    private int size;

    @Nullable
    Subject get(long msgId) {
        return subjects[findSlot(msgId)];
    }

    void put(long msgId, Subject subject) {
        if (size >= ids.length / 3 * 2) {
            resize(ids.length * 2);
        }
        int slot = findSlot(msgId);
        if (subjects[slot] == null) {
            size++;
        }
        ids[slot] = msgId;
        subjects[slot] = subject;
    }

    void remove(long msgId) {
        int hole = findSlot(msgId);
        if (subjects[hole] == null) {
            return;
        }
        size--;
        int next = (hole + 1) & (ids.length - 1);
        while (subjects[next] != null) {
            // Move an entry into the hole, unless its home slot is after the hole: lookups would miss it.
            if (((next - homeSlot(ids[next])) & (ids.length - 1)) >= ((next - hole) & (ids.length - 1))) {
                ids[hole] = ids[next];
                subjects[hole] = subjects[next];
                hole = next;
            }
            next = (next + 1) & (ids.length - 1);
        }
        subjects[hole] = null;
        if (ids.length > MIN_CAPACITY && size < ids.length / 8) {
            resize(Math.max(MIN_CAPACITY, ids.length / 4));
        }
    }

    /** Returns the slot that holds the id, or the free slot where it would be inserted. */
    private int findSlot(long msgId) {
        int slot = homeSlot(msgId);
        while (subjects[slot] != null && ids[slot] != msgId) {
            slot = (slot + 1) & (ids.length - 1);
        }
        return slot;
    }

    private int homeSlot(long msgId) {
        long mixed = msgId * 0x9E3779B97F4A7C15L;
        return (int) (mixed >>> 32) & (ids.length - 1);
    }

    private void resize(int capacity) {
        long[] oldIds = ids;
        @Nullable Subject[] oldSubjects = subjects;
        ids = new long[capacity];
        subjects = new @Nullable Subject[capacity];
        for (int i = 0; i < oldSubjects.length; i++) {
            if (oldSubjects[i] != null) {
                int slot = findSlot(oldIds[i]);
                ids[slot] = oldIds[i];
                subjects[slot] = oldSubjects[i];
            }
        }
    }
}
