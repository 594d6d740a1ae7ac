package io.reprise.broker.engine.replay.point;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.ReplayLogAttributes;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.replay.ConsumedPeriod;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.LoggedMessage;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.RestorePoint;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.replay.RestorePoints;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RestorePointTest extends RestorePointFixture {
    @Test
    void selectsExactlyWhatWasAcknowledgedSinceRepeatedlyAndAfterATakeover() {
        publish("q", "0", "1", "2", "3", "waiting");
        try (ConsumerFlow flow = bind("q")) {
            ConsumerSession session = flow.openSession();
            List<Delivery> open =
                    Stream.generate(() -> TestVpn.next(session)).limit(4).toList();
            Stream.of(3, 1).map(open::get).forEach(this::acknowledge);
            create("nightly");
            Stream.of(2, 0).map(open::get).forEach(this::acknowledge);
        }
        List<RestorePoint> listed = points().list();

        assertThat(replay("nightly")).containsExactly("2", "0");
        broker.reopen(VPN);

        assertThat(replay("nightly")).containsExactly("2", "0");
        assertThat(backlog("q")).containsExactly("waiting:0");
        assertThat(points().list()).isEqualTo(listed).singleElement().returns(true, RestorePoint::covered);
    }

    @Test
    void aTrimBreaksThePointsThatNeedItsConsumedOrWaitingMessages() {
        ReplayLog log = broker.administration().replayLog();
        create("monday");
        process("a");
        create("tuesday");
        process("b");
        publish("q", "waiting");
        create("wednesday");
        List<LoggedMessage> logged = log.after(0, 3);

        assertThat(log.restorePointsNeeding(logged.get(0).msgId() - 1)).isEmpty();
        assertThat(logged)
                .map(message -> String.join(" ", log.restorePointsNeeding(message.msgId())))
                .containsExactly("monday", "monday tuesday", "monday tuesday wednesday");

        log.trimBefore(new ReplicationGroupMsgId(
                broker.administration().vpn().origin(), logged.get(1).msgId()));
        consume(1);
        create("thursday");

        assertThat(points().list()).map(RestorePoint::covered).containsExactly(false, true, true, true);
        assertThat(log.restorePointsNeeding(Long.MAX_VALUE)).containsExactly("tuesday", "wednesday");
    }

    @Test
    void timesSelectAsWell() {
        process("before");
        broker.advance(Duration.ofSeconds(5));
        Optional<Instant> during = Optional.of(clock.instant());
        process("during");
        broker.advance(Duration.ofSeconds(5));
        process("after");

        assertThat(replay(ReplayRequest.consumedIn(new ConsumedPeriod(during, during, false))))
                .containsExactly("during");
    }

    @Test
    void aRecoveryFromAnOlderPointAddsNothingToANewerOne() {
        create("monday");
        process("a");
        create("tuesday");
        process("b");

        assertThat(replay("monday")).containsExactly("a", "b");
        process("c");
        broker.reopen(VPN);

        assertThat(replay("tuesday")).containsExactly("b", "c");
    }

    @Test
    void aPointDuringARecoveryLacksTheRestOfItAndMustNotCancelIt() {
        create("old");
        process("a", "b", "c");
        start("old");
        consume(1);
        create("during");

        assertThatThrownBy(() -> start("during")).hasMessageContaining("still running");
        finish(2);
        replay("old");

        assertThat(replay("during")).containsExactly("b", "c");
    }

    @Test
    void aPointDuringARecoveryThatWasBegunAgainMissesNothing() {
        create("old");
        process("a", "b");
        start("old");
        create("during");

        replay("old");

        assertThat(replay("during")).containsExactly("a", "b");
    }

    @Test
    void aReplayOutlivesItsPointAndItsOwner() {
        create("p");
        String[] texts = IntStream.range(0, 1_100).mapToObj(Integer::toString).toArray(String[]::new);
        process(texts);
        start("p");

        points().delete("p");
        broker.reopen(VPN);

        assertThat(finish(texts.length)).containsExactly(texts);
        assertThatThrownBy(() -> start("p")).hasMessageContaining("restore point 'p' does not exist");
    }

    @Test
    void theAlarmComesBeforeTheTrimmingAndANewPointClearsIt() {
        ReplayLogSettings log =
                broker.administration().replayLogView().orElseThrow().settings();
        broker.administration().changeReplayLog(ReplayLogs.NAME, log.with(ReplayLogAttributes.MAX_SPOOL_USAGE, 1L), -1);
        String large = "x".repeat(200_000);
        publish("q", large, large);
        create("p");
        consume(2);
        process(large, large);

        awaitAlarm(true);
        assertThat(points().get("p").covered()).isTrue();

        process(large);
        assertThat(points().get("p").covered()).isFalse();
        assertThatThrownBy(() -> start("p")).hasMessageContaining("lacks 1 of the 5");
        assertThat(replay(acceptingGap("p"))).hasSize(4);

        assertThat(points().create(RestorePointRequest.named("p").replacing()).covered())
                .isTrue();
        awaitAlarm(false);
    }

    @Test
    void theAlarmAlsoComesBeforeTheAgeLimit() {
        ReplayLogSettings log =
                broker.administration().replayLogView().orElseThrow().settings();
        broker.administration().changeReplayLog(ReplayLogs.NAME, log.with(ReplayLogAttributes.MAX_MSG_AGE, 50L), -1);
        create("p");
        process("m");

        broker.advance(Duration.ofSeconds(40));

        awaitAlarm(true);
        assertThat(points().get("p").covered()).isTrue();
    }

    @Test
    void anUnloggedMessageUncoversOnlyThePointsOfItsEndpoint() {
        create("all");
        points().create(RestorePointRequest.named("r").of(EndpointNames.ofQueues("r")));
        ReplayLogSettings log =
                broker.administration().replayLogView().orElseThrow().settings();
        broker.administration()
                .changeReplayLog(ReplayLogs.NAME, log.with(ReplayLogAttributes.INGRESS_ENABLED, false), -1);

        process("unlogged");
        create("later");
        broker.reopen(VPN);

        assertThat(points().list()).map(RestorePoint::covered).containsExactly(false, true, true);
    }

    @Test
    void aNewLogDoesNotCoverThePointsOfADeletedOne() {
        create("p");
        broker.administration().deleteReplayLog(ReplayLogs.NAME, -1);
        assertThatThrownBy(() -> create("other")).hasMessageContaining("needs a replay log");
        process("unrecorded");
        broker.advance(Duration.ofSeconds(1));

        enableTheLog();
        process("recorded");

        assertThat(points().get("p").covered()).isFalse();
        assertThatThrownBy(() -> start("p")).hasMessageContaining("recorded only from");
        assertThat(replay(acceptingGap("p"))).containsExactly("recorded");
    }

    @Test
    @Tag("slow")
    void namesAreUniqueAndTheirNumberIsBounded() {
        IntStream.range(0, RestorePoints.MAX_POINTS).forEach(n -> create("p" + n));

        assertThatThrownBy(() -> create("p0")).hasMessageContaining("already exists");
        assertThatThrownBy(() -> create("more")).hasMessageContaining("has 256 restore points");
    }

    private static ReplayRequest acceptingGap(String point) {
        return ReplayRequest.consumedIn(new ConsumedPeriod(Optional.empty(), Optional.empty(), true, point));
    }

    private void awaitAlarm(boolean active) {
        soon().until(() -> broker.ownerAlarms().isActive(AlarmCode.RESTORE_POINT_AT_RISK, VPN, "") == active);
    }
}
