package io.reprise.broker.engine.collection;

import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/**
 * The lowest and highest id of each of many <em>lanes</em>, which are disjoint sets of message ids, such as one per
 * priority and partition. It finds the lane of an id quickly if the id is near either end of its lane, which is where
 * messages are added and removed. Not thread-safe.
 */
public final class LaneBounds {
    public static final int NONE = -1;

    private record Bounds(long first, long last) {}

    private final Map<Integer, Bounds> bounds = new HashMap<>();
    private final TreeMap<Long, Integer> byFirst = new TreeMap<>();
    private final TreeMap<Long, Integer> byLast = new TreeMap<>();

    public void put(int lane, long first, long last) {
        Bounds before = bounds.put(lane, new Bounds(first, last));
        move(byFirst, lane, before == null ? NONE : before.first(), first);
        move(byLast, lane, before == null ? NONE : before.last(), last);
    }

    public void remove(int lane) {
        Bounds before = bounds.remove(lane);
        if (before != null) {
            byFirst.remove(before.first());
            byLast.remove(before.last());
        }
    }

    public long first() {
        return byFirst.isEmpty() ? NONE : byFirst.firstKey();
    }

    public long last() {
        return byLast.isEmpty() ? NONE : byLast.lastKey();
    }

    /** Returns the lane that contains the id, testing the lanes with the nearest bounds first. */
    public int find(long id, IntPredicate containsId) {
        Iterator<Integer> startBelow =
                byFirst.headMap(id, true).descendingMap().values().iterator();
        Iterator<Integer> endAbove = byLast.tailMap(id, true).values().iterator();
        // The wanted lane is in both sequences, so the shorter one ends the search.
        while (startBelow.hasNext() && endAbove.hasNext()) {
            int below = startBelow.next();
            if (containsId.test(below)) {
                return below;
            }
            int above = endAbove.next();
            if (containsId.test(above)) {
                return above;
            }
        }
        return NONE;
    }

    private static void move(Map<Long, Integer> lanes, int lane, long from, long to) {
        if (from != to) {
            lanes.remove(from);
            lanes.put(to, lane);
        }
    }
}
