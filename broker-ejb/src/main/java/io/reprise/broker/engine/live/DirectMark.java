package io.reprise.broker.engine.live;

import io.reprise.broker.model.spi.StreamPosition;

/**
 * The last direct snapshot that a {@link LiveStream} has delivered. Suppose that a subscriber gets a direct price after message 500, and
 * reconnects. The id 500 does not tell whether it has that price, but the mark does.
 *
 * <p>A mark is the low half of the sum of an {@link Update#order} and the state's random sequence id. A mark from before the VPN opened
 * therefore stands for a random one of the last 2<sup>32</sup> orders. That is almost certainly before the position, so nothing is skipped.
 * Used only by the polling thread.
 */
final class DirectMark {
    private final long sequenceId;
    private StreamPosition resumed = new StreamPosition(-1, 0);
    private StreamPosition last = resumed;
    private boolean startHasDirect;

    DirectMark(long sequenceId) {
        this.sequenceId = sequenceId;
    }

    void resume(StreamPosition position) {
        resumed = position;
        last = position;
    }

    /** Returns whether the subscriber had this snapshot before it resumed at {@code start}. */
    boolean wasDelivered(DirectRange.Found found, PublishPoint start) {
        long ordersSinceMark = Integer.toUnsignedLong(markOf(start.order()) - resumed.mark());
        return resumed.mark() != 0
                && found.point().msgId() == resumed.msgId()
                && found.point().order() <= start.order() - ordersSinceMark;
    }

    void delivered(PublishPoint point) {
        last = new StreamPosition(point.msgId(), markOf(point.order()));
    }

    /** The snapshots of a start come in no order, so they count only with its status. */
    void deliveredInStart() {
        startHasDirect = true;
    }

    void started(PublishPoint start) {
        if (startHasDirect) {
            delivered(start);
        }
        startHasDirect = false;
    }

    int at(long msgId) {
        return last.msgId() == msgId ? last.mark() : 0;
    }

    private int markOf(long order) {
        return (int) (sequenceId + order);
    }
}
