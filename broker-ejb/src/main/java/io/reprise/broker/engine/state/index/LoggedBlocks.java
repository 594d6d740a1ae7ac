package io.reprise.broker.engine.state.index;

import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The blocks and segments that have messages in the replay log, in commit order. Guarded by {@link EntryIndex}. */
final class LoggedBlocks {
    private final NavigableMap<Long, LogSpan> blocks;

    LoggedBlocks(Comparator<Long> order) {
        this.blocks = new TreeMap<>(order);
    }

    boolean isEmpty() {
        return blocks.isEmpty();
    }

    void add(LogSpan span) {
        blocks.put(span.firstCommitNo(), span);
    }

    void remove(LogSpan span) {
        blocks.remove(span.firstCommitNo());
    }

    void replace(LogSpan old, LogSpan merged) {
        if (blocks.remove(old.firstCommitNo(), old)) {
            add(merged);
        }
    }

    void clear() {
        blocks.clear();
    }

    /** Returns the first span. There must be at least one. */
    LogSpan oldest() {
        return blocks.firstEntry().getValue();
    }

    /** Returns the last span. There must be at least one. */
    LogSpan newest() {
        return blocks.lastEntry().getValue();
    }

    /** Returns this span and all later ones. */
    Collection<LogSpan> from(LogSpan first) {
        return blocks.tailMap(first.firstCommitNo(), true).values();
    }

    /** Counts the running totals from 0, and returns the last. */
    LogPosition assignPositions() {
        LogPosition end = LogPosition.ZERO;
        for (LogSpan span : blocks.values()) {
            end = span.placeAfter(end);
        }
        return end;
    }

    /** Returns the span before this one, if any. */
    @Nullable
    LogSpan before(LogSpan span) {
        Map.Entry<Long, LogSpan> earlier = blocks.lowerEntry(span.firstCommitNo());
        return earlier == null ? null : earlier.getValue();
    }

    /** Finds the first that meets a condition, which all later ones must meet too. */
    @Nullable
    LogSpan first(Predicate<LogSpan> condition) {
        if (blocks.isEmpty() || !condition.test(newest())) {
            return null;
        }
        if (condition.test(oldest())) {
            return oldest();
        }
        long low = blocks.firstKey();
        long high = blocks.lastKey();
        while (low < high) {
            Map.Entry<Long, LogSpan> middle = blocks.floorEntry(low + (high - low) / 2);
            if (condition.test(middle.getValue())) {
                high = middle.getKey();
            } else {
                low = blocks.higherKey(middle.getKey());
            }
        }
        return blocks.get(low);
    }
}
