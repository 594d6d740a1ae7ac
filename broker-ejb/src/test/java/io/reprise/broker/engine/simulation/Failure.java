package io.reprise.broker.engine.simulation;

/** A violation, and the trace up to the step that caused it. */
record Failure(Trace trace, Violation violation) {
    @Override
    public String toString() {
        return violation.getMessage() + "\n" + trace;
    }
}
