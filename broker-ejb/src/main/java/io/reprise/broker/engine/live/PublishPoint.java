package io.reprise.broker.engine.live;

/** A point among the published messages. It follows the guaranteed ones up to an id, and the direct ones up to an {@link Update#order}. */
record PublishPoint(long msgId, long order) {
    static final PublishPoint END = new PublishPoint(Long.MAX_VALUE, Long.MAX_VALUE);
}
