package io.reprise.broker.engine.deliver.statistics;

import java.util.concurrent.atomic.LongAdder;

/** The replays and the replayed message that an endpoint has refused since its VPN was opened. Thread-safe. */
public final class ReplayRefusals {
    private final LongAdder starts = new LongAdder();
    private volatile String lastRejection = "";

    public void startRefused() {
        starts.increment();
    }

    public long refusedStarts() {
        return starts.sum();
    }

    /** Records which message has failed the endpoint's replay. */
    public void messageRejected(String cause) {
        lastRejection = cause;
    }

    public String lastRejection() {
        return lastRejection;
    }
}
