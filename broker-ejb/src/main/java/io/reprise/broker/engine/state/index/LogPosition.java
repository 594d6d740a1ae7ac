package io.reprise.broker.engine.state.index;

/** A running total of the replay log's messages. Only differences have a meaning, because each recovery counts from 0 [LOG.md L53]. */
record LogPosition(long messages, long sizeBytes) {
    static final LogPosition ZERO = new LogPosition(0, 0);

    LogPosition plus(long moreMessages, long moreBytes) {
        return new LogPosition(messages + moreMessages, sizeBytes + moreBytes);
    }

    LogPosition plus(LogPosition other) {
        return plus(other.messages, other.sizeBytes);
    }

    LogPosition minus(LogPosition other) {
        return plus(-other.messages, -other.sizeBytes);
    }
}
