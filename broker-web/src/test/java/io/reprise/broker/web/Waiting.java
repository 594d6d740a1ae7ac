package io.reprise.broker.web;

import static io.reprise.broker.model.testing.Waits.SOON;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Waits for conditions, with frequent polls and a timeout that expires only if a test hangs. */
public final class Waiting {
    private Waiting() {}

    public static ConditionFactory await() {
        return Awaitility.await()
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .atMost(SOON);
    }
}
