package io.reprise.broker.engine.state;

/** Visits the messages whose delivery is in progress, with the number of that attempt. */
@FunctionalInterface
public interface PresentedVisitor {
    void visit(int generation, long msgId, int attempt);
}
