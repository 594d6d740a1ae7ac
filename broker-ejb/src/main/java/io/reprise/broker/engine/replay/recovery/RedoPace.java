package io.reprise.broker.engine.replay.recovery;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Estimates a redo's remaining time from its progress in the last 30 to 60 seconds, so that an earlier wait does not distort it. Thread-safe. */
final class RedoPace {

    private static final long PERIOD_MILLIS = 30_000;

    private record Sample(long timeMillis, long leftMsgs) {}

    private @Nullable Sample older;
    private @Nullable Sample newer;

    /** Takes a sample. Returns no estimate while the redo makes no progress. */
    synchronized Optional<Duration> observe(long nowMillis, long leftMsgs) {
        Sample now = new Sample(nowMillis, leftMsgs);
        if (newer != null && nowMillis - newer.timeMillis() >= PERIOD_MILLIS) {
            older = newer;
            newer = now;
        }
        if (older == null || older.leftMsgs() <= leftMsgs || nowMillis < older.timeMillis()) {
            older = now;
            newer = now;
            return Optional.empty();
        }
        return Optional.of(Duration.ofMillis(nowMillis - older.timeMillis())
                .multipliedBy(leftMsgs)
                .dividedBy(older.leftMsgs() - leftMsgs));
    }
}
