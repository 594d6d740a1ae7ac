package io.reprise.broker.ra.inbound.ahead;

import io.reprise.broker.model.publish.WorkUnit;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Moving averages of how long a bean's sessions wait for commits, and of how long they do anything else. Thread-safe. */
public final class CommitTimes {
    /** The averages cover about this many transactions. */
    private static final int WINDOW = 100;

    private static final long MAX_AGE_MILLIS = 60_000;

    private final InstantSource clock;
    private double waitMillis;
    private double otherMillis;
    private int samples;
    private long latestMillis;
    private Kind latestKind = Kind.ACKNOWLEDGES;

    /** What a transaction commits. */
    public enum Kind {
        ACKNOWLEDGES,
        SENDS,
        /** Also the work of another resource, with XA or in a shared transaction. */
        USES_DATABASE,
        /** Only the broker's work, but the session keeps its turn for the application's synchronizations. */
        CALLS_APPLICATION;

        public static Kind of(WorkUnit work) {
            return work.publishes().isEmpty() ? ACKNOWLEDGES : SENDS;
        }
    }

    /** Measures one session's commits. Used by one thread at a time. */
    public final class Timer {
        private @Nullable Kind committing;
        private long startMillis;
        private long previousEndMillis = clock.millis();

        private Timer() {}

        /** Does nothing if an earlier phase of this commit has started it. */
        public void start(Kind kind) {
            if (committing == null) {
                committing = kind;
                startMillis = clock.millis();
            }
        }

        /** Does nothing if the delivery had no commit. */
        void stop() {
            if (committing != null) {
                long endMillis = clock.millis();
                record(committing, previousEndMillis, startMillis, endMillis);
                previousEndMillis = endMillis;
                committing = null;
            }
        }
    }

    public record Waiting(Kind kind, int percent) {}

    public CommitTimes(InstantSource clock) {
        this.clock = clock;
    }

    public Timer newTimer() {
        return new Timer();
    }

    /** Records a commit that has just ended, and the end of its session's commit before it. */
    private synchronized void record(Kind kind, long previousEndMillis, long startMillis, long endMillis) {
        samples = Math.min(samples + 1, WINDOW);
        waitMillis += (Math.max(0, endMillis - startMillis) - waitMillis) / samples;
        // Limited, so that the idle time before a backlog is soon forgotten.
        otherMillis += (Math.min(Math.max(0, startMillis - previousEndMillis), MAX_AGE_MILLIS) - otherMillis) / samples;
        latestMillis = endMillis;
        latestKind = kind;
    }

    /** Returns nothing unless the sessions have lately spent most of their time waiting. */
    public synchronized Optional<Waiting> mostlyWaiting() {
        return samples == WINDOW && waitMillis > otherMillis && clock.millis() - latestMillis <= MAX_AGE_MILLIS
                ? Optional.of(new Waiting(latestKind, (int) (100 * waitMillis / (waitMillis + otherMillis))))
                : Optional.empty();
    }
}
