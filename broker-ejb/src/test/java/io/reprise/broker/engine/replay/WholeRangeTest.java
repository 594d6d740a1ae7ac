package io.reprise.broker.engine.replay;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.replay.LoggedMessage;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.model.replay.ReplayPreview;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The messages a, b and c were logged an hour apart and consumed. The first two have been trimmed. */
class WholeRangeTest extends ReplayFixture {
    private List<ReplicationGroupMsgId> ids = List.of();
    private Instant timeOfB = Instant.EPOCH;

    @BeforeEach
    void logAndTrim() {
        for (String text : List.of("a", "b", "c")) {
            broker.clock.advance(Duration.ofHours(1));
            broker.publish("t/1", text).orThrow();
        }
        try (var flow = broker.bind("q")) {
            broker.drain(flow.openSession());
        }
        timeOfB = broker.clock.instant().minus(Duration.ofHours(1));
        ids = log().after(0, 3).stream().map(LoggedMessage::id).toList();
        log().trimBefore(ids.get(2));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theGapEndsWithTheLastTrimmedMessageAlsoAfterARestart(boolean fromCheckpoint) {
        if (fromCheckpoint) {
            broker.checkpointWholeLog();
            broker.backgroundTasks.runAll();
        } else {
            broker.rows().takeOver();
        }
        broker = broker.restarted();

        assertRefused(new ReplayStart.FromTime(timeOfB));
        assertRefused(new ReplayStart.FromTime(Instant.EPOCH));
        assertRefused(new ReplayStart.AfterMessage(ids.get(0)));
        assertWhole(new ReplayStart.FromTime(timeOfB.plusMillis(1)));
        assertWhole(new ReplayStart.AfterMessage(ids.get(1)));
    }

    @Test
    void anEmptyLogStillKnowsItsReach() {
        log().trimOlderThan(broker.clock.instant().plusMillis(1));
        broker.clock.advance(Duration.ofHours(1));

        assertThat(preview(new ReplayStart.FromTime(timeOfB.plusSeconds(3_600))).hasGap())
                .isTrue();
        assertThat(preview(new ReplayStart.FromTime(timeOfB.plusSeconds(3_601))).hasGap())
                .isFalse();
    }

    @Test
    void anAcceptedGapReplaysTheRest() {
        for (ReplayStart from : List.of(
                new ReplayStart.FromTime(Instant.EPOCH, true), new ReplayStart.AfterMessage(ids.get(0), true))) {
            assertThat(start(ReplayRequest.from(from)).hasGap()).isTrue();
            assertThat(drainReplay()).containsExactly("c");
        }
    }

    @Test
    void theBeginningReportsTheTrim() {
        ReplayRange range = start(ReplayRequest.from(new ReplayStart.Beginning()));

        assertThat(range.hasGap()).isFalse();
        assertThat(range.trimmedBeforeMillis()).isEqualTo(timeOfB.toEpochMilli() + 1);
    }

    @Test
    void aNewLogIsNotTrimmed() {
        broker.administration.deleteReplayLog(ReplayLogs.NAME, -1);
        broker.clock.advance(Duration.ofSeconds(1));
        ReplayLogs.enable(broker);

        assertThat(preview(new ReplayStart.Beginning()).range().trimmedBeforeMillis())
                .isZero();
    }

    private void assertRefused(ReplayStart from) {
        assertThatThrownBy(() -> start(ReplayRequest.from(from)))
                .hasMessageContaining("reaches back only to " + timeOfB.plusMillis(1));
        assertThat(preview(from).hasGap()).isTrue();
    }

    private void assertWhole(ReplayStart from) {
        assertThat(preview(from).hasGap()).isFalse();
        assertThat(start(ReplayRequest.from(from)).trimmedBeforeMillis()).isZero();
        assertThat(drainReplay()).containsExactly("c");
    }

    private ReplayPreview preview(ReplayStart from) {
        return broker.replay().preview(MANAGEMENT, EndpointKind.QUEUE, "q", ReplayRequest.from(from));
    }

    private ReplayLog log() {
        return broker.administration.replayLog();
    }
}
