package io.reprise.broker.engine.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ClosedIntakeTest {
    private static final CommitOutcome RESTARTING = new CommitOutcome.Rejected(ErrorCode.VPN_DOWN, "restarting");

    private final Intake intake = new Intake(
            1_024,
            64,
            new DeliveryMarkQueue(Duration.ZERO, Duration.ofSeconds(1)),
            new OperationTimeouts((delay, task) -> {}),
            new MemoryBudget(0, task -> {}));

    @Test
    void drainingCommitterSeesOnlyWhatWasOfferedBeforeTheClose() {
        Operation early = new CommitterTask(() -> {}, 1_000);
        Operation late = new CommitterTask(() -> {}, 1_000);

        intake.offer(early, 0);
        intake.close(RESTARTING);
        intake.offer(late, 0);

        assertThat(intake.poll()).isSameAs(early);
        assertThat(intake.isDrained()).isTrue();
        assertThat(late.await()).isEqualTo(RESTARTING);
    }
}
