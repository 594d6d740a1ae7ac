package io.reprise.broker.engine.state;

/** Visits message ids. */
@FunctionalInterface
public interface IdVisitor {
    /** Returns false to stop the iteration. */
    boolean visit(long msgId);
}
