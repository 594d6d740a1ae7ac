package io.reprise.broker.engine.state.index;

/** Consecutive commits with messages of the replay log: a block in memory, or a segment that is paged out. Guarded by {@link EntryIndex}. */
sealed interface LogSpan permits IndexBlock, Segment {
    long firstCommitNo();

    /** Returns the last id of its last entry with logged messages. That message need not be logged itself. */
    long lastLoggedMsgId();

    long lastLoggedMillis();

    /** Returns the position after its last logged message. */
    LogPosition logEnd();

    /** Puts its logged messages after a position, and returns its new {@link #logEnd}. */
    LogPosition placeAfter(LogPosition start);
}
