package io.reprise.broker.engine.deliver.redo;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.deliver.state.Submission;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class TransactionTimesTest {

    private final TransactionTimes times = new TransactionTimes();

    @Test
    void aBatchSharesTheCommitButNotTheWork() {
        assertThat(times.perMessage(0)).isEmpty();

        times.committed(new Submission(0, 30, 1), 430);
        times.committed(new Submission(1_000, 1_090, 3), 1_490);

        assertThat(times.perMessage(0)).contains(Duration.ofNanos(30 + 200));
        assertThat(times.perMessage(100)).contains(Duration.ofNanos(30 + 4));
    }
}
