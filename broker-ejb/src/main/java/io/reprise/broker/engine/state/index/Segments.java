package io.reprise.broker.engine.state.index;

import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/** The {@link Segment}s of the index, by commit and by message id. Guarded by {@link EntryIndex}. */
final class Segments {
    private final TreeMap<Long, Segment> byCommit = new TreeMap<>();
    private final TreeMap<Long, Segment> byMsgId = new TreeMap<>();

    /** Those that must be paged in, because their summary is out of date, by message id. */
    private final TreeMap<Long, Segment> outdated = new TreeMap<>();

    private long entries;
    private long heldEntries;

    long entries() {
        return entries;
    }

    long heldEntries() {
        return heldEntries;
    }

    Collection<Segment> all() {
        return byCommit.values();
    }

    void add(Segment segment) {
        entries += segment.summary.usage().entries();
        heldEntries += segment.summary.held().size();
        byCommit.put(segment.firstCommitNo(), segment);
        byMsgId.put(segment.firstMsgId(), segment);
    }

    void remove(Segment segment) {
        entries -= segment.summary.usage().entries();
        heldEntries -= segment.summary.held().size();
        byCommit.remove(segment.firstCommitNo());
        byMsgId.remove(segment.firstMsgId());
        outdated.remove(segment.firstMsgId());
    }

    boolean contains(Segment segment) {
        return byCommit.get(segment.firstCommitNo()) == segment;
    }

    @Nullable
    Segment covering(long commitNo) {
        Segment segment = before(commitNo + 1);
        return segment != null && commitNo < segment.endCommitNo() ? segment : null;
    }

    /** Returns the last that starts before a commit. */
    @Nullable
    Segment before(long commitNo) {
        return value(byCommit.lowerEntry(commitNo));
    }

    /** Returns where the first segment after a commit starts, or {@link Long#MAX_VALUE}. */
    long nextStart(long commitNo) {
        Long next = byCommit.higherKey(commitNo);
        return next == null ? Long.MAX_VALUE : next;
    }

    @Nullable
    Segment forMessage(long msgId) {
        Segment segment = value(byMsgId.floorEntry(msgId));
        return segment != null && msgId < segment.summary.range().endMsgId() ? segment : null;
    }

    /** Whether an entry is paged out, and was scrubbed before that. */
    boolean isScrubbed(long commitNo) {
        Segment segment = covering(commitNo);
        return segment != null && commitNo < segment.firstUnscrubbedCommitNo;
    }

    @Nullable
    Segment firstOutdatedAfter(long msgId) {
        return value(outdated.higherEntry(msgId));
    }

    /** Does nothing unless a segment covers the message. */
    void adjustMessage(long msgId, int delta) {
        Segment segment = forMessage(msgId);
        if (segment != null) {
            segment.references.adjustMessage(msgId, delta);
            check(segment);
        }
    }

    /** Does nothing unless a segment covers the entry. */
    void adjustEntry(long commitNo, int delta) {
        Segment segment = covering(commitNo);
        if (segment != null) {
            segment.references.adjustEntry(commitNo, delta);
            check(segment);
        }
    }

    /** Keeps a change until the entry's segment is paged in. Does nothing unless there is one. */
    void defer(long commitNo, ObjIntConsumer<IndexBlock> change) {
        Segment segment = covering(commitNo);
        if (segment != null) {
            segment.changes.add(new Segment.Change(commitNo, change));
            check(segment);
        }
    }

    void endRecount() {
        outdated.clear();
        for (Segment segment : all()) {
            segment.references.endRecount();
            check(segment);
        }
    }

    private void check(Segment segment) {
        if (!segment.changes.isEmpty() || segment.references.outdatesSummary()) {
            outdated.put(segment.firstMsgId(), segment);
        }
    }

    private static @Nullable Segment value(Map.@Nullable Entry<Long, Segment> entry) {
        return entry == null ? null : entry.getValue();
    }
}
