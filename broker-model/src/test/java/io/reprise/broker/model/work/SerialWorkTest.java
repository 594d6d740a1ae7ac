package io.reprise.broker.model.work;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class SerialWorkTest {
    private final Deque<Runnable> submittedTasks = new ArrayDeque<>();
    private int runs;
    private int rejections;

    @Test
    void runsOnTheExecutorNotOnTheCallersThread() {
        SerialWork work = new SerialWork(submittedTasks::add, () -> runs++, () -> rejections++);

        work.signal();

        assertThat(runs).isZero();
        submittedTasks.remove().run();
        assertThat(runs).isEqualTo(1);
        assertThat(submittedTasks).isEmpty();
    }

    @Test
    void signalsDuringARunCauseExactlyOneMoreRun() {
        SerialWork[] work = new SerialWork[1];
        work[0] = new SerialWork(
                submittedTasks::add,
                () -> {
                    if (runs++ == 0) {
                        work[0].signal();
                        work[0].signal();
                        assertThat(submittedTasks).isEmpty();
                    }
                },
                () -> rejections++);

        work[0].signal();
        submittedTasks.remove().run();

        assertThat(submittedTasks).hasSize(1);
        submittedTasks.remove().run();
        assertThat(runs).isEqualTo(2);
        assertThat(submittedTasks).isEmpty();
        work[0].signal();
        assertThat(submittedTasks).hasSize(1);
    }

    @Test
    void callsRejectionHandlerWhenTheExecutorRejects() {
        SerialWork work = new SerialWork(
                task -> {
                    throw new RejectedExecutionException();
                },
                () -> runs++,
                () -> rejections++);

        work.signal();
        work.signal();

        assertThat(runs).isZero();
        assertThat(rejections).isEqualTo(2);
    }
}
