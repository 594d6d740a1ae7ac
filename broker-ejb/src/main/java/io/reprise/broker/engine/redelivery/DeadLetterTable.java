package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.collection.PackedMap;
import io.reprise.broker.engine.collection.PackedTable;
import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.DeadLetterFilter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The messages of one queue by group, source and original, without an object for each message or group. It holds no text of a failure.
 *
 * <p>A message is first {@linkplain #add added}, and later {@linkplain #count counted}, in id order, once its cause has been read. A dead letter
 * then joins three <em>sets</em>: its source, which has a negative number, and two <em>groups</em> with positive numbers, its line and its text.
 * Each table has at most three rows for a message on the queue. Not thread-safe.
 */
final class DeadLetterTable {
    private static final long NO_SET = 0;
    private static final long ALL = Long.MAX_VALUE;
    private static final int ESTIMATED_ROW_BYTES = 32;
    private static final Pattern GROUP_ID = Pattern.compile("[0-9a-f]{12}");

    /** By message id: its original's id, its text's number, and its time of death. */
    private final PackedTable messages = new PackedTable(1);
    /** Pairs of an original's id and a message id. */
    private final PackedTable copies = new PackedTable(2);
    /** Pairs of a set's number and a message id. */
    private final PackedTable members = new PackedTable(2);
    /** A group's number, a time of death and a message id. A message keeps the time of its first death, so times are not in id order. */
    private final PackedTable times = new PackedTable(3);
    /** By a group's number: its id, its source's number, and for a text its line's number. */
    private final PackedTable groups = new PackedTable(1);
    /** A set's number, the negated size of a group in it, and that group's number. A text is in its line, and a line in its source and in {@link #ALL}. */
    private final PackedTable ranks = new PackedTable(3);
    /** By a set's number: its rows in {@link #ranks}. */
    private final PackedMap rankCounts = new PackedMap();

    private final PackedMap groupNumbers = new PackedMap();
    private final Map<Source, Long> sourceNumbers = new HashMap<>();
    private final PackedMap setSizes = new PackedMap();
    private long lastNumber;
    private long countedThroughMsgId;
    private long uncounted;

    private record Source(EndpointKind kind, String name) {}

    record Group(String id, long messages, long firstTimeMillis, long lastTimeMillis, long firstMsgId) {}

    /** The largest of the groups that match a filter, and the totals of all that match. */
    record Summary(List<Group> largest, long groups, long messages, long uncounted) {}

    void add(long msgId, long rootMsgId) {
        messages.put(msgId, rootMsgId, NO_SET, 0);
        if (rootMsgId != 0) {
            copies.put(rootMsgId, msgId);
        }
        uncounted++;
    }

    long uncounted() {
        return uncounted;
    }

    /** There must be one. */
    long nextUncounted() {
        return Objects.requireNonNull(messages.higher(countedThroughMsgId))[0];
    }

    /** Counts the {@link #nextUncounted} message, which is not a dead letter or cannot be read. */
    void skip(long msgId) {
        countedThroughMsgId = msgId;
        uncounted--;
    }

    /** Counts the {@link #nextUncounted} message. */
    void count(long msgId, EndpointKind sourceKind, DeadLetter death, String lineId, String textId) {
        skip(msgId);
        long source = sourceNumbers.computeIfAbsent(new Source(sourceKind, death.endpointName()), key -> -nextNumber());
        long line = numberOf(lineId, source, NO_SET);
        long text = numberOf(textId, source, line);
        messages.put(msgId, rootOf(msgId), text, death.timeMillis());
        join(source, msgId);
        for (long each : new long[] {text, line}) {
            times.put(each, death.timeMillis(), msgId);
            join(each, msgId);
            rerank(each, sizeOf(each) - 1);
        }
    }

    private long numberOf(String groupId, long source, long line) {
        long id = HexFormat.fromHexDigitsToLong(groupId);
        long group = groupNumbers.getOrDefault(id, NO_SET);
        if (group == NO_SET) {
            group = nextNumber();
            groupNumbers.put(id, group);
            groups.put(group, id, source, line);
        }
        return group;
    }

    private void rerank(long group, long formerSize) {
        long size = sizeOf(group);
        long line = lineOf(group);
        for (long set : line == NO_SET ? new long[] {sourceOf(group), ALL} : new long[] {line}) {
            ranks.remove(set, -formerSize, group);
            if (size > 0) {
                ranks.put(set, -size, group);
            }
            if (formerSize == 0) {
                rankCounts.put(set, rankCounts.getOrDefault(set, 0) + 1);
            } else if (size == 0) {
                decrement(rankCounts, set);
            }
        }
    }

    void remove(long msgId) {
        long[] row = messages.remove(msgId);
        if (row == null) {
            return;
        }
        copies.remove(row[1], msgId);
        uncounted -= msgId > countedThroughMsgId ? 1 : 0;
        long group = row[2];
        if (group == NO_SET) {
            return;
        }
        if (leave(sourceOf(group), msgId)) {
            sourceNumbers.values().remove(sourceOf(group));
        }
        while (group != NO_SET) {
            long line = lineOf(group);
            times.remove(group, row[3], msgId);
            boolean isEmpty = leave(group, msgId);
            rerank(group, sizeOf(group) + 1);
            if (isEmpty) {
                groupNumbers.remove(Objects.requireNonNull(groups.remove(group))[1]);
            }
            group = line;
        }
    }

    private long nextNumber() {
        return ++lastNumber;
    }

    private void join(long set, long msgId) {
        members.put(set, msgId);
        setSizes.put(set, sizeOf(set) + 1);
    }

    /** Returns whether the set has become empty. */
    private boolean leave(long set, long msgId) {
        members.remove(set, msgId);
        return decrement(setSizes, set);
    }

    /** Returns whether the count has reached 0, which removes it. */
    private static boolean decrement(PackedMap counts, long set) {
        long left = counts.getOrDefault(set, 0) - 1;
        counts.put(set, left);
        return left == 0 && counts.remove(set);
    }

    long size(DeadLetterFilter filter) {
        return filter.equals(DeadLetterFilter.NONE)
                ? messages.size()
                : setsOf(filter).stream().mapToLong(this::sizeOf).sum();
    }

    /** Returns the next ids of a source or group, beyond {@code fromMsgId}. */
    List<Long> ids(DeadLetterFilter filter, long fromMsgId, int limit, boolean newestFirst) {
        return setsOf(filter).stream()
                .flatMap(set -> pairedWith(members, set, fromMsgId, limit, newestFirst).stream())
                .sorted(newestFirst ? Comparator.reverseOrder() : Comparator.naturalOrder())
                .limit(limit)
                .toList();
    }

    /** Returns the oldest messages that have the same original as this one, which may be among them. */
    List<Long> copiesOf(long msgId, int limit) {
        return pairedWith(copies, rootOf(msgId), 0, limit, false);
    }

    private static List<Long> pairedWith(PackedTable pairs, long key, long fromMsgId, int limit, boolean descending) {
        List<Long> ids = new ArrayList<>();
        long[] pair = {key, fromMsgId};
        while (ids.size() < limit) {
            pair = descending ? pairs.lower(pair) : pairs.higher(pair);
            if (pair == null || pair[0] != key) {
                break;
            }
            ids.add(pair[1]);
        }
        return ids;
    }

    /** Summarizes the lines of the queue or of a source, the texts of a line, or one text. Its cost does not depend on how many there are. */
    Summary summary(DeadLetterFilter filter, int maxGroups) {
        List<Long> sets = filter.equals(DeadLetterFilter.NONE) ? List.of(ALL) : setsOf(filter);
        if (!sets.isEmpty() && !filter.groupId().isEmpty() && lineOf(sets.get(0)) != NO_SET) {
            return new Summary(List.of(describe(sets.get(0))), 1, size(filter), uncounted);
        }
        List<Group> largest = sets.stream()
                .flatMap(set -> Stream.iterate(
                                ranks.higher(set, Long.MIN_VALUE, 0),
                                rank -> rank != null && rank[0] == set,
                                rank -> ranks.higher(rank))
                        .limit(maxGroups))
                .sorted(Comparator.comparingLong(rank -> rank[1]))
                .limit(maxGroups)
                .map(rank -> describe(rank[2]))
                .toList();
        long groupCount =
                sets.stream().mapToLong(set -> rankCounts.getOrDefault(set, 0)).sum();
        return new Summary(largest, groupCount, size(filter), uncounted);
    }

    private Group describe(long group) {
        return new Group(
                HexFormat.of().toHexDigits(Objects.requireNonNull(groups.get(group))[1], 12),
                sizeOf(group),
                Objects.requireNonNull(times.higher(group, Long.MIN_VALUE, 0))[1],
                Objects.requireNonNull(times.lower(group, Long.MAX_VALUE, 0))[1],
                Objects.requireNonNull(members.higher(group, 0))[1]);
    }

    long estimatedBytes() {
        return ESTIMATED_ROW_BYTES * ((long) messages.size() + groups.size());
    }

    /** Returns the sets whose members match: one group, or the sources of one name. */
    private List<Long> setsOf(DeadLetterFilter filter) {
        List<Long> sources = Stream.of(EndpointKind.values())
                .filter(kind -> filter.sourceKind().orElse(kind) == kind)
                .map(kind -> sourceNumbers.getOrDefault(new Source(kind, filter.source()), NO_SET))
                .filter(source -> source != NO_SET)
                .toList();
        if (filter.groupId().isEmpty()) {
            return sources;
        }
        long group = GROUP_ID.matcher(filter.groupId()).matches()
                ? groupNumbers.getOrDefault(HexFormat.fromHexDigitsToLong(filter.groupId()), NO_SET)
                : NO_SET;
        return group != NO_SET && (filter.source().isEmpty() || sources.contains(sourceOf(group)))
                ? List.of(group)
                : List.of();
    }

    private long sizeOf(long set) {
        return setSizes.getOrDefault(set, 0);
    }

    private long sourceOf(long group) {
        return Objects.requireNonNull(groups.get(group))[2];
    }

    private long lineOf(long group) {
        return Objects.requireNonNull(groups.get(group))[3];
    }

    private long rootOf(long msgId) {
        long[] row = messages.get(msgId);
        return row == null ? 0 : row[1];
    }
}
