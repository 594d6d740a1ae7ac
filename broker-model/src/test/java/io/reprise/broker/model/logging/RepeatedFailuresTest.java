package io.reprise.broker.model.logging;

import static java.lang.System.Logger.Level.DEBUG;
import static java.lang.System.Logger.Level.WARNING;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RepeatedFailuresTest {
    private final RepeatedFailures failures = new RepeatedFailures();
    private final long startNanos = System.nanoTime();

    @Test
    void showsEachRootCauseOnceAMinuteWhateverItsText() {
        assertThat(levelAt(0, unreadable(1))).isEqualTo(WARNING);
        assertThat(levelAt(1, unreadable(2))).isEqualTo(DEBUG);
        assertThat(levelAt(2, new IllegalStateException("message 3", new IOException("elsewhere"))))
                .isEqualTo(WARNING);
        assertThat(levelAt(59, unreadable(4))).isEqualTo(DEBUG);
        assertThat(levelAt(60, unreadable(5))).isEqualTo(WARNING);
    }

    private System.Logger.Level levelAt(int seconds, Throwable failure) {
        return failures.levelFor(WARNING, failure, startNanos + TimeUnit.SECONDS.toNanos(seconds));
    }

    private static Throwable unreadable(int id) {
        return new IllegalStateException("message " + id, new IOException("connection " + id));
    }
}
