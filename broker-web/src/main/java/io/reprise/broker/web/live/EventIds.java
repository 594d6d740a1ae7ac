package io.reprise.broker.web.live;

import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.spi.StreamPosition;
import java.util.Optional;

/**
 * Converts a stream's positions to event ids and back. An id has the form of a message id, and a mark changes the upper half of its origin.
 */
final class EventIds {
    private EventIds() {}

    static String format(StreamPosition position, long origin) {
        return new ReplicationGroupMsgId(origin ^ ((long) position.mark() << Integer.SIZE), position.msgId()).format();
    }

    /** Returns empty if the id has another origin. */
    static Optional<StreamPosition> read(ReplicationGroupMsgId id, long origin) {
        long difference = id.origin() ^ origin;
        return (int) difference == 0
                ? Optional.of(new StreamPosition(id.msgId(), (int) (difference >>> Integer.SIZE)))
                : Optional.empty();
    }
}
