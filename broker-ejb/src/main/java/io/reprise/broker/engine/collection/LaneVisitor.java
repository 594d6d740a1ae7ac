package io.reprise.broker.engine.collection;

@FunctionalInterface
public interface LaneVisitor {
    void visit(int lane, long msgId);
}
