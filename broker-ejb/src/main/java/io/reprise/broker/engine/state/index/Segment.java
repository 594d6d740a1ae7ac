package io.reprise.broker.engine.state.index;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjIntConsumer;

/** Index blocks that are paged out: their summary, and what has happened to them since [LOG.md L54, L55]. Guarded by {@link EntryIndex}. */
final class Segment implements LogSpan {
    final SegmentSummary summary;
    final SegmentReferences references;

    /** The measurements and rewrites that wait until it is paged in. */
    final List<Change> changes = new ArrayList<>();

    /** No entry before this one needs scrubbing. Not stored [LOG.md L17]. */
    final long firstUnscrubbedCommitNo;

    private LogPosition logEnd = LogPosition.ZERO;

    record Change(long commitNo, ObjIntConsumer<IndexBlock> action) {}

    Segment(SegmentSummary summary, long firstUnscrubbedCommitNo) {
        this.summary = summary;
        this.references = new SegmentReferences(summary.held());
        this.firstUnscrubbedCommitNo = firstUnscrubbedCommitNo;
    }

    @Override
    public long firstCommitNo() {
        return summary.range().firstCommitNo();
    }

    long endCommitNo() {
        return summary.range().endCommitNo();
    }

    long firstMsgId() {
        return summary.range().firstMsgId();
    }

    @Override
    public long lastLoggedMsgId() {
        return summary.logged().lastMsgId();
    }

    @Override
    public long lastLoggedMillis() {
        return summary.logged().lastMillis();
    }

    @Override
    public LogPosition logEnd() {
        return logEnd;
    }

    @Override
    public LogPosition placeAfter(LogPosition start) {
        logEnd = start.plus(summary.logged().total());
        return logEnd;
    }
}
