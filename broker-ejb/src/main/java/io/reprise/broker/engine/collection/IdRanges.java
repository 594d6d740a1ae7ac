package io.reprise.broker.engine.collection;

/** Joins consecutive ids of a lane into ranges, so that a takeover loads a backlog in few steps. Not thread-safe. */
public final class IdRanges implements LaneVisitor {
    private final RangeVisitor visitor;
    private int rangeLane;
    private long first;
    private long last = -1;

    /** Receives an inclusive range. */
    @FunctionalInterface
    public interface RangeVisitor {
        void visit(int lane, long firstMsgId, long lastMsgId);
    }

    public IdRanges(RangeVisitor visitor) {
        this.visitor = visitor;
    }

    @Override
    public void visit(int lane, long msgId) {
        if (msgId != last + 1 || lane != rangeLane) {
            flush();
            rangeLane = lane;
            first = msgId;
        }
        last = msgId;
    }

    /** Passes on the open range. Must be called after the last id. */
    public void flush() {
        if (first <= last) {
            visitor.visit(rangeLane, first, last);
        }
        first = last + 1;
    }
}
