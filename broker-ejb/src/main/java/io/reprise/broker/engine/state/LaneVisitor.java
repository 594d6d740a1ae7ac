package io.reprise.broker.engine.state;

@FunctionalInterface
public interface LaneVisitor {
    void visit(int lane, long msgId);
}
