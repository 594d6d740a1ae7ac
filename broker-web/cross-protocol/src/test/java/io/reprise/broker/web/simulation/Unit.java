package io.reprise.broker.web.simulation;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Sends and acknowledgements that take effect together, and what their client was told. Thread-safe. */
final class Unit {
    enum Outcome {
        /** The client did not ask for it, rolled it back, or was told that it failed. */
        NO_EFFECT,
        UNKNOWN,
        CONFIRMED
    }

    final String session;
    final long startMillis = Journal.now();
    final List<SentMessage> sends = new CopyOnWriteArrayList<>();

    /** Whether the client may send it again without a means of duplicate detection. */
    volatile boolean repeatable;

    /** Whether the client asked for its received messages to be dead-lettered. */
    volatile boolean rejects;

    private volatile Outcome outcome = Outcome.NO_EFFECT;
    private volatile long endMillis = startMillis;

    Unit(String session) {
        this.session = session;
    }

    void submitted() {
        moveTo(Outcome.UNKNOWN);
    }

    void confirmed() {
        moveTo(Outcome.CONFIRMED);
    }

    void refused() {
        moveTo(Outcome.NO_EFFECT);
    }

    private void moveTo(Outcome next) {
        endMillis = Journal.now();
        outcome = next;
    }

    Outcome outcome() {
        return outcome;
    }

    long endMillis() {
        return endMillis;
    }

    @Override
    public String toString() {
        return outcome + " at " + Instant.ofEpochMilli(endMillis) + " by " + session;
    }
}
