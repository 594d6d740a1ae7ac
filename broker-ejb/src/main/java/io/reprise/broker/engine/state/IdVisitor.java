package io.reprise.broker.engine.state;

@FunctionalInterface
public interface IdVisitor {
    /** Returns false to stop the iteration. */
    boolean visit(long msgId);
}
