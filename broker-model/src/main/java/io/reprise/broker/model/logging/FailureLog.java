package io.reprise.broker.model.logging;

import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;

/** Logs one consumer's first failure of each kind, and then at most one summary a minute. Thread-safe. */
public final class FailureLog {
    private static final int MAX_KINDS = 1_000;
    private static final long SUMMARY_MILLIS = 60_000;

    private final Consumer<String> log;
    private final InstantSource clock;
    private final Set<String> logged = new LinkedHashSet<>();
    private long repeats;
    private long lastLineMillis;

    public FailureLog(Consumer<String> log, InstantSource clock) {
        this.log = log;
        this.clock = clock;
    }

    /** @param kind equal for failures that repeat each other */
    public synchronized void failed(String kind, long msgId, int attempt, String cause) {
        String failure = "message " + msgId + " failed in attempt " + attempt + ": " + cause;
        if (logged.add(kind)) {
            log.accept(failure + ". Repeats are summarized once a minute");
            lastLineMillis = repeats == 0 ? clock.millis() : lastLineMillis;
            if (logged.size() > MAX_KINDS) {
                logged.remove(logged.iterator().next());
            }
            return;
        }
        repeats++;
        if (Math.abs(clock.millis() - lastLineMillis) >= SUMMARY_MILLIS) {
            log.accept("repeated failures since the last report: " + repeats + ". Most recently, " + failure);
            repeats = 0;
            lastLineMillis = clock.millis();
        }
    }
}
