package io.reprise.broker.model.testing;

import java.time.Duration;

/** The time limits of tests. A wait that is expected to time out has a short limit of its own. */
public final class Waits {
    /** The limit of a wait for something that must happen, and Awaitility's default. Only a failing test waits this long. */
    public static final Duration SOON = Duration.ofMinutes(1);

    public static final int SOON_SECONDS = (int) SOON.toSeconds();
    public static final int SOON_MILLIS = (int) SOON.toMillis();

    /** A time-out for the code under test, so that it cannot end a wait of {@link #SOON} by giving up. */
    public static final Duration TOO_LATE = SOON.multipliedBy(10);

    private Waits() {}

    /** Returns the time-out of a whole test, which is also the limit of a wait for work that grows with the profile. */
    public static Duration testTimeout() {
        return Duration.parse("PT" + System.getProperty("junit.jupiter.execution.timeout.default", "5m"));
    }
}
