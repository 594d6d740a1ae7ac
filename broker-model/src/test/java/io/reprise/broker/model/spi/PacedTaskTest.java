package io.reprise.broker.model.spi;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PacedTaskTest {

    private static final long PERIOD = 100;

    private long now;

    @Test
    void aQuickTaskRunsInEveryPeriod() {
        assertThat(startsOfRunsThatTake(50, 0, 10, 0, 0)).containsExactly(0L, 100L, 200L, 300L, 400L);
    }

    @Test
    void aSlowRunIsFollowedByARestAndNotByTheMissedRuns() {
        assertThat(startsOfRunsThatTake(260, 0, 0)).containsExactly(0L, 400L, 500L);
    }

    /** Calls the task as an executor does: when it is due, or as soon as the previous call has ended. */
    private List<Long> startsOfRunsThatTake(long... durations) {
        List<Long> starts = new ArrayList<>();
        Runnable work = () -> {
            starts.add(now);
            now += durations[starts.size() - 1];
        };
        PacedTask task = new PacedTask(work, PERIOD, () -> now);
        for (long due = 0; starts.size() < durations.length; due += PERIOD) {
            now = Math.max(now, due);
            task.run();
        }
        return starts;
    }
}
