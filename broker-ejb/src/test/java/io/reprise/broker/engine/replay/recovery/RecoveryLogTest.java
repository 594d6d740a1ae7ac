package io.reprise.broker.engine.replay.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.RestorePointRequest;
import java.time.Duration;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes the replay log during a recovery. */
class RecoveryLogTest extends RecoveryFixture {
    private static final String LARGE = "x".repeat(600_000);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noChangeTakesItsMessages(boolean reopens) {
        change("maxSpoolUsage", 10);
        process(LARGE, LARGE);
        broker.advance(Duration.ofSeconds(10));
        long id = stop("p");
        if (reopens) {
            broker.reopen(VPN);
        }

        assertRefused(() -> broker.administration().deleteReplayLog(ReplayLogs.NAME, -1));
        assertRefused(() -> broker.administration().replayLog().trimOlderThan(clock.instant()));
        assertRefused(() -> change("maxSpoolUsage", 1));
        assertRefused(() -> change("maxMsgAge", 5));
        change("maxSpoolUsage", 5);
        change("maxMsgAge", 86_400);

        await(id, RecoveryState.STOPPED);
        recoveries().redo(id, RecoveryOptions.DROP_SENDS);
        assertRefused(() -> broker.administration().deleteReplayLog(ReplayLogs.NAME, -1));
        assertThat(redo(2)).hasSize(2);
        await(id, RecoveryState.COMPLETE);
        broker.administration().deleteReplayLog(ReplayLogs.NAME, -1);
    }

    @Test
    void aRedoKeepsWhatItHasYetToReadButNotOlderMessages() {
        process("old");
        points().create(RestorePointRequest.named("p").of(BOTH).replacing());
        broker.advance(Duration.ofSeconds(10));
        process("a", "b", "c", "d");
        recover(new RecoveryOptions(true, false, false, 1));

        assertRefused(() -> broker.administration()
                .replayLog()
                .trimOlderThan(clock.instant().plusSeconds(1)));
        assertThat(broker.administration()
                        .replayLog()
                        .trimOlderThan(clock.instant().minusSeconds(5)))
                .isEqualTo(1);
    }

    private void change(String attribute, int value) {
        broker.administration()
                .changeReplayLog(
                        ReplayLogs.NAME,
                        broker.administration()
                                .replayLogView()
                                .orElseThrow()
                                .settings()
                                .with(Map.of(attribute, value)),
                        -1);
    }

    private static void assertRefused(ThrowingCallable change) {
        assertThatThrownBy(change).hasMessageContainingAll("recovery 1", "Finish or cancel");
    }
}
