package io.reprise.broker.engine.state;

/** Visits presented messages with the number of the attempt in progress. */
@FunctionalInterface
public interface PresentedVisitor {
    void visit(int generation, long msgId, int attempt);
}
