package io.reprise.broker.engine.replay;

import static io.reprise.broker.engine.fixture.ErrorAssertions.assertFails;
import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.Faults;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.replay.ReplayEnd;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the checks of a request to start or cancel a replay, including those that the committer repeats. */
class ReplayStartTest extends ReplayFixture {
    private static final ReplayRequest WHOLE_LOG = ReplayRequest.from(new ReplayStart.Beginning());

    @Test
    void theEndMayEqualTheStartButNotPrecedeIt() {
        broker.publish("t/a", "m").orThrow();
        Instant now = broker.clock.instant();
        ReplayStart from = new ReplayStart.FromTime(now);

        assertFails(
                ErrorCode.INVALID_PARAMETER,
                () -> start(new ReplayRequest(from, new ReplayEnd.AtTime(now.minusMillis(1)), 0)),
                "not before its start");

        start(new ReplayRequest(from, new ReplayEnd.AtTime(now), 0));
        assertThat(drainReplay()).containsExactly("m");
    }

    @Test
    void aReplayIdHasOneTo200Characters() {
        for (String id : List.of("", " ", "x".repeat(201))) {
            assertFails(ErrorCode.INVALID_PARAMETER, () -> startOnce(id), "1–200 characters");
        }

        assertThat(startOnce("x".repeat(200))).isPresent();
        assertThat(status().startCount()).isOne();
    }

    @Test
    void concurrentRequestsWithOneIdStartOneReplay() {
        Faults.race(
                broker,
                () -> assertThat(startOnce("id")).isPresent(),
                () -> assertThat(startOnce("id")).isEmpty());

        assertThat(status().startCount()).isOne();
    }

    @Test
    void aStandbyConsumerMayOnlyRepeatAnAcceptedId() {
        ConsumerFlow active = broker.bind("q");
        ConsumerFlow standby = broker.bind("q");
        assertThat(active.startReplay("id", WHOLE_LOG)).isPresent();

        assertThat(standby.startReplay("id", WHOLE_LOG)).isEmpty();
        assertFails(ErrorCode.REPLAY_NOT_ACTIVE_FLOW, () -> standby.startReplay("new", WHOLE_LOG));
    }

    @Test
    void aStartIsRefusedIfTheEndpointIsDeletedFirst() {
        Faults.race(
                broker,
                () -> broker.administration.deleteEndpoint(QUEUE, "q"),
                () -> assertFails(ErrorCode.NOT_FOUND, () -> start(WHOLE_LOG), "deleted before its replay began"));
    }

    @Test
    void aStartIsRefusedIfTheLogIsDisabledFirst() {
        Faults.race(
                broker,
                () -> ReplayLogs.disableEgress(broker),
                () -> assertFails(ErrorCode.REPLAY_DISABLED, () -> start(WHOLE_LOG)));

        assertThat(status().startCount()).isZero();
    }

    @Test
    void aStartIsRefusedIfItsMessageIsTrimmedFirst() {
        ReplayRequest request = ReplayRequest.from(new ReplayStart.AfterMessage(publish("t/a")));
        publish("t/b");
        ReplicationGroupMsgId next = publish("t/c");

        Faults.race(
                broker,
                () -> broker.administration.replayLog().trimBefore(next),
                () -> assertFails(ErrorCode.REPLAY_START_MESSAGE_UNAVAILABLE, () -> start(request), "no longer"));

        assertThat(broker.spooled("q")).isEqualTo(3);
    }

    @Test
    void aStartIsRefusedIfTheAcknowledgementsCannotBeRead() {
        broker.replay().restorePoints(Caller.management(Broker.DEFAULT_VPN)).create(RestorePointRequest.named("p"));
        broker.acknowledge(broker.publishAndReceive(broker.consume("q"), "t/a", "m"));
        broker.checkpointWholeLog();
        broker = broker.restarted(); // leaves the record only in the database

        Faults.withoutReads(
                broker,
                () -> assertFails(
                        ErrorCode.DATABASE_UNAVAILABLE,
                        () -> start(ReplayRequest.since("p")),
                        "record of acknowledgements"));

        assertThat(status().startCount()).isZero();
    }

    @Test
    void ofTwoConcurrentCancellationsOnlyTheFirstSucceeds() {
        publish("t/a");
        start(WHOLE_LOG);
        await(ReplayState.PENDING_COMPLETE);

        Faults.race(broker, this::cancel, () -> assertFails(ErrorCode.REPLAY_NOT_RUNNING, this::cancel));

        assertThat(broker.spooled("q")).isOne();
    }

    private ReplicationGroupMsgId publish(String topic) {
        return new ReplicationGroupMsgId(
                broker.originBits(), broker.publish(topic, "m").orThrow().firstMsgId());
    }

    private Optional<ReplayRange> startOnce(String replayId) {
        return broker.replay().startOnce(Caller.management(Broker.DEFAULT_VPN), QUEUE, "q", replayId, WHOLE_LOG);
    }
}
