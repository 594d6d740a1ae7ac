package io.reprise.broker.engine.replay;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.fixture.SteadyState;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.replay.ConsumedPeriod;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.LoggedMessage;
import io.reprise.broker.model.replay.Recoveries;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.ReplayBacklog;
import io.reprise.broker.model.replay.ReplayEnd;
import io.reprise.broker.model.replay.ReplayFailure;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.model.replay.ReplayPreview;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.search.MessageSearch;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Forces trims into the moments at which something reads the oldest messages. The log holds 4,500 messages, and its quota 5,000. */
class FullLogTest extends ReplayFixture {
    private static final ReplayRequest BEGINNING = ReplayRequest.from(new ReplayStart.Beginning());
    private static final Caller ADMINISTRATOR = Caller.management(Broker.DEFAULT_VPN);

    private final SteadyState week = SteadyState.small(broker);

    @BeforeEach
    @Override
    void enableTheLog() {
        broker.createQueue("q", SteadyState.ALL_TOPICS);
    }

    @AfterEach
    void stopSender() {
        week.close();
    }

    @Test
    void theLogGrowsForAReplayAndShrinksAfterwards() {
        startWithSendsBeforeTheFirstBatch(BEGINNING, 400);

        assertThat(usageBytes()).isEqualTo(980_000);
        assertReplaysFrom(501);
        week.send(1);
        assertThat(usageBytes()).isEqualTo(900_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {600, 2_000})
    void theBeginningMovesIfTheQuotaIsReachedBeforeTheFirstBatch(int sends) {
        startWithSendsBeforeTheFirstBatch(BEGINNING, sends);

        assertThat(usageBytes()).isEqualTo(1_000_000);
        assertReplaysFrom(sends + 1);
    }

    @Test
    void aTrimmedTimeMovesIfItAcceptsAGap() {
        startWithSendsBeforeTheFirstBatch(
                ReplayRequest.from(new ReplayStart.FromTime(broker.clock.instant(), true)), 600);

        assertReplaysFrom(601);
    }

    @Test
    void aWholeRangeFailsRatherThanMove() {
        broker.clock.advance(Duration.ofSeconds(1));
        week.send(4_500);

        startWithSendsBeforeTheFirstBatch(ReplayRequest.from(new ReplayStart.FromTime(broker.clock.instant())), 600);

        assertThat(status().lastFailure()).isEqualTo(ReplayFailure.MESSAGE_UNAVAILABLE);
    }

    @Test
    void aTimeThatTheQuotaHasTrimmedIsRefusedBesideASender() {
        ReplayRequest request = ReplayRequest.from(new ReplayStart.FromTime(broker.clock.instant()));
        week.sendLive(300);

        assertThatThrownBy(() -> start(request)).hasMessageContaining("reaches back only to");
        assertThat(status().startCount()).isZero();
    }

    @Test
    void aBatchThatIsTrimmedAfterItWasReadLosesOnlyItsOldestMessages() {
        AtomicBoolean trimmed = new AtomicBoolean();
        broker.script.onRead(() -> {
            if (trimmed.compareAndSet(false, true)) {
                week.send(600);
            }
        });
        broker.core().reader().clear();

        start(new ReplayRequest(new ReplayStart.Beginning(), new ReplayEnd.WholeLog(), 0, "JMSType IS NULL", false));
        broker.awaitIdle();

        assertReplaysFrom(601);
    }

    @Test
    void aStartAfterAMessageNeverMoves() {
        startWithSendsBeforeTheFirstBatch(
                ReplayRequest.from(
                        new ReplayStart.AfterMessage(log().after(0, 1).get(0).id())),
                600);

        assertThat(status().lastFailure()).isEqualTo(ReplayFailure.MESSAGE_UNAVAILABLE);
    }

    @Test
    void aReplayWhoseWholeRangeIsTrimmedKeepsTheBacklog() {
        week.send(3);

        startWithSendsBeforeTheFirstBatch(BEGINNING, 5_000);

        assertThat(status().lastFailure()).isEqualTo(ReplayFailure.MESSAGE_UNAVAILABLE);
        assertThat(broker.spooled("q")).isEqualTo(5_003);
    }

    @Test
    void aReplayThatIsTooSlowFailsAfterAnAlarm() {
        start(BEGINNING);
        broker.awaitIdle();
        week.send(1_200);
        assertThat(fallingBehind()).isEmpty();

        week.send(300);
        assertThat(fallingBehind()).containsExactly("queue 'q'");
        assertThat(status().state()).isEqualTo(ReplayState.ACTIVE);

        week.send(2);
        broker.bind("q");
        await(ReplayState.FAILED);
        assertThat(status().lastFailure()).isEqualTo(ReplayFailure.MESSAGE_UNAVAILABLE);
        assertThat(usageBytes()).isEqualTo(900_000);
        assertThat(broker.spooled("q")).isEqualTo(1_502);
        assertThat(fallingBehind()).isEmpty();
    }

    private void limitAge(Duration age) {
        ReplayLogSettings settings =
                broker.administration.replayLogView().orElseThrow().settings();
        broker.administration.changeReplayLog(ReplayLogs.NAME, settings.with(Map.of("maxMsgAge", age.toSeconds())), -1);
    }

    private List<String> fallingBehindAfter(Duration time) {
        broker.clock.advance(time);
        broker.backgroundTasks.runAll();
        return fallingBehind();
    }

    @Test
    void aReplayNearTheAgeLimitRaisesTheAlarmInTimeToSaveIt() {
        limitAge(Duration.ofMinutes(100));
        start(BEGINNING);
        broker.awaitIdle();

        assertThat(fallingBehindAfter(Duration.ofMinutes(94))).isEmpty();
        assertThat(fallingBehindAfter(Duration.ofMinutes(2))).containsExactly("queue 'q'");

        limitAge(Duration.ofDays(1));
        assertThat(fallingBehindAfter(Duration.ofMinutes(10))).isEmpty();
        assertReplaysFrom(501);
    }

    @Test
    void aReplayThatStartsNearTheAgeLimitGetsTimeToMoveAway() {
        limitAge(Duration.ofMinutes(100));
        broker.clock.advance(Duration.ofMinutes(96));
        start(BEGINNING);
        broker.awaitIdle();

        assertThat(fallingBehindAfter(Duration.ofMinutes(1))).isEmpty();
        assertThat(fallingBehindAfter(Duration.ofMinutes(2))).containsExactly("queue 'q'");
    }

    @Test
    void aRecoveryNearTheAgeLimitRaisesTheAlarm() {
        limitAge(Duration.ofMinutes(100));
        consumeNew(10);
        broker.replay()
                .recoveries(ADMINISTRATOR)
                .begin(new RecoveryRequest(SteadyState.POINT, EndpointNames.ofQueues("q"), RecoveryOptions.DROP_SENDS));

        assertThat(fallingBehindAfter(Duration.ofMinutes(94))).isEmpty();
        assertThat(fallingBehindAfter(Duration.ofMinutes(2)))
                .singleElement()
                .asString()
                .startsWith("recovery 1");
    }

    @Test
    void aReplayKeepsItsMessagesThroughAChangeOfSettingsAndARestart() {
        start(BEGINNING);
        broker.awaitIdle();
        week.send(1_400);
        ReplayLogSettings settings =
                broker.administration.replayLogView().orElseThrow().settings();

        broker.administration.changeReplayLog(ReplayLogs.NAME, settings.with(Map.of("maxMsgAge", 86_400)), -1);
        broker = broker.restarted();
        broker.publish("other", "x").orThrow();

        assertReplaysFrom(501);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void batchesAreSmallerBesideASender(boolean hasSender) {
        long firstCommitNo = broker.lastCommitNo();
        startWithSendsBeforeTheFirstBatch(BEGINNING, hasSender ? 1 : 0);

        assertReplaysFrom(501);

        assertThat(broker.entriesFrom(firstCommitNo).stream()
                        .flatMap(entry -> entry.effects().stream())
                        .mapToInt(effect -> effect instanceof Effect.ReplayFed fed ? fed.msgIds().length : 0)
                        .max())
                .hasValue(hasSender ? 1_000 : 3_500);
    }

    @Test
    void deletingTheEndpointReleasesItsMessages() {
        start(BEGINNING);
        broker.awaitIdle();
        week.send(1_400);

        broker.administration.deleteEndpoint(EndpointKind.QUEUE, "q");
        week.send(1);

        assertThat(usageBytes()).isEqualTo(900_000);
    }

    @Test
    void aRecoveryKeepsItsMessagesWhileTheDatabaseIsRestored() {
        consumeNew(10);
        week.send(4_400);
        Recoveries recoveries = broker.replay().recoveries(ADMINISTRATOR);
        long id = recoveries
                .begin(new RecoveryRequest(SteadyState.POINT, EndpointNames.ofQueues("q"), RecoveryOptions.DROP_SENDS))
                .id();
        broker.backgroundTasks.runAll();

        week.send(500);
        assertThat(week.oldest()).isEqualTo(5_001);
        assertThat(fallingBehind()).singleElement().asString().startsWith("recovery 1");
        recoveries.redo(id, RecoveryOptions.DROP_SENDS);

        assertThat(take(broker.consume("q"), 10))
                .map(String::strip)
                .startsWith("5001")
                .endsWith("5010");
        InMemoryCluster.soon().until(() -> recoveries.get(id).state() == RecoveryState.COMPLETE);
        week.send(1);
        assertThat(usageBytes()).isEqualTo(900_000);
    }

    @Test
    void aConsumedPeriodThatReachesBeyondTheLogReplaysTheRest() {
        consumeNew(200);
        week.send(4_400);

        startWithSendsBeforeTheFirstBatch(
                ReplayRequest.consumedIn(new ConsumedPeriod(Optional.empty(), Optional.empty(), true)), 50);

        assertReplaysFrom(5_101);
    }

    @Test
    void dryRunsPagesAndSearchesContinueAtTheOldestRemainingMessage() {
        sendAndReclaimAtTheNextRead();
        assertThat(broker.replay()
                        .preview(MANAGEMENT, EndpointKind.QUEUE, "q", BEGINNING)
                        .matchingMsgs())
                .isEqualTo(4_400);

        sendAndReclaimAtTheNextRead();
        assertThat(log().after(0, 3)).map(LoggedMessage::msgId).containsExactly(701L, 702L, 703L);

        sendAndReclaimAtTheNextRead();
        assertThat(log().before(803, 5)).map(LoggedMessage::msgId).containsExactly(802L, 801L);

        sendAndReclaimAtTheNextRead();
        assertThat(log().search(new MessageSearch("JMSType IS NULL", 0, 2, Duration.ofHours(1)), false)
                        .messages())
                .map(LoggedMessage::msgId)
                .containsExactly(901L, 902L);
    }

    @Test
    void aDryRunReadsOnlyItsRangeAndStillCountsTheBacklogOutsideIt() {
        week.send(4_600);
        ReplayRequest lastTen = ReplayRequest.from(new ReplayStart.AfterMessage(
                log().before(Long.MAX_VALUE, 11).get(10).id()));
        AtomicInteger reads = new AtomicInteger();
        broker.script.onHeadRead(reads::incrementAndGet);

        ReplayPreview preview =
                broker.replay().preview(MANAGEMENT, EndpointKind.QUEUE, "q", lastTen.with(ReplayBacklog.DISCARD));

        assertThat(preview.matchingMsgs()).isEqualTo(10);
        assertThat(preview.discardedMsgs()).isEqualTo(4_590);
        assertThat(preview.removedNotLoggedMsgs()).isEqualTo(100);
        assertThat(reads).as("the two ends of the range, and the range").hasValue(3);
    }

    private void sendAndReclaimAtTheNextRead() {
        broker.script.onHeadRead(() -> {
            broker.script.onHeadRead(() -> {});
            week.send(100);
            broker.backgroundTasks.runAll();
            broker.backgroundTasks.runAll();
        });
    }

    private void startWithSendsBeforeTheFirstBatch(ReplayRequest request, int sends) {
        Thread caller = Thread.currentThread();
        AtomicBoolean sent = new AtomicBoolean();
        broker.script.onHeadRead(() -> {
            if (Thread.currentThread() != caller && sent.compareAndSet(false, true)) {
                week.send(sends);
            }
        });
        start(request);
        broker.awaitIdle();
        assertThat(sent).isTrue();
    }

    private void consumeNew(int count) {
        week.send(count);
        try (ConsumerFlow flow = broker.bind("q")) {
            take(flow.openSession(), count);
        }
    }

    private void assertReplaysFrom(long first) {
        assertThat(status().lastFailure()).isEqualTo(ReplayFailure.NONE);
        List<Long> expected =
                LongStream.rangeClosed(first, week.awaitSent()).boxed().toList();
        assertThat(take(broker.consume("q"), expected.size()))
                .map(text -> Long.valueOf(text.strip()))
                .isEqualTo(expected);
        await(ReplayState.COMPLETE);
        assertThat(broker.spooled("q")).isZero();
    }

    private List<String> fallingBehind() {
        return broker.checkAlarms().stream()
                .filter(alarm -> alarm.code().slug().equals("replay-falling-behind"))
                .map(AlarmView::subject)
                .toList();
    }

    private ReplayLog log() {
        return broker.administration.replayLog();
    }

    private long usageBytes() {
        return log().status().usageBytes();
    }
}
