package io.reprise.broker.model.testing;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Makes Awaitility test a condition at once, and then at growing intervals. Its own default spends 100 ms on every wait,
 * and gives up after 10 seconds, which is too soon on a busy machine.
 * Registered as a service, so it applies in every module that depends on this test jar.
 */
public final class PollingDefaults implements LauncherSessionListener {
    private static final long STEP_MILLIS = 3;
    private static final long MAX_INTERVAL_MILLIS = 100;

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        Awaitility.setDefaultTimeout(Waits.SOON);
        Awaitility.setDefaultPollInterval(
                (polls, previous) -> Duration.ofMillis(Math.min(polls * STEP_MILLIS, MAX_INTERVAL_MILLIS)));
    }
}
