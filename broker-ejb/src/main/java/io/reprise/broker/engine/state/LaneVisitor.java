package io.reprise.broker.engine.state;

/** Visits message ids with their lane numbers. */
@FunctionalInterface
public interface LaneVisitor {
    void visit(int lane, long msgId);
}
