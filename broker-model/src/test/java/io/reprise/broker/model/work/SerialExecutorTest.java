package io.reprise.broker.model.work;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SerialExecutorTest {
    private final List<Runnable> threadSwitches = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private final SerialExecutor executor = new SerialExecutor(threadSwitches::add, () -> events.add("failure"));

    @Test
    void tasksThatArriveTogetherRunInOrderAfterOneThreadSwitch() {
        executor.execute(() -> events.add("first"));
        executor.execute(() -> events.add("second"));
        assertThat(threadSwitches).hasSize(1);

        threadSwitches.get(0).run();

        assertThat(events).containsExactly("first", "second");
    }

    @Test
    void failedTaskIsReportedBeforeTheNextOneRuns() {
        executor.execute(() -> {
            throw new IllegalStateException("expected");
        });
        executor.execute(() -> events.add("second"));

        threadSwitches.get(0).run();

        assertThat(events).containsExactly("failure", "second");
    }
}
