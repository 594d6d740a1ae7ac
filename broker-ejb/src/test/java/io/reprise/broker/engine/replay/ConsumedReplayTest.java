package io.reprise.broker.engine.replay;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.fixture.RetiredFormats;
import io.reprise.broker.engine.log.Consumption;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.ReplayLogAttributes;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ConsumedPeriod;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.model.replay.ReplayPreview;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.testing.Seeds;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replays that select what the queue acknowledged in a period. */
class ConsumedReplayTest extends ReplayFixture {
    private static final BranchId BRANCH = new BranchId(1, new byte[] {1}, new byte[] {1});

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "takeover", "checkpoint"})
    void repeatsExactlyWhatWasConsumedAfterTheBackupInItsOriginalOrder(String meanwhile) {
        broker.createQueue("other", "t/>");
        publish(0, 42);
        List<Delivery> open = receive(40);
        List<Delivery> saved =
                IntStream.range(0, 10).mapToObj(n -> open.get(2 * n)).toList();
        saved.forEach(broker::acknowledge);
        open.removeAll(saved);

        Instant backup = pause();
        Collections.shuffle(open, new Random(Seeds.seed()));
        open.forEach(broker::acknowledge);
        List<String> lost = open.stream().map(TestVpn::text).toList();
        broker.drain(broker.consume("other"));
        broker.administration.removeSubscription(EndpointKind.QUEUE, "q", TopicFilter.of("t/>"));
        broker.change("q", EndpointAttributes.SELECTOR, "n < 0");
        if (!meanwhile.equals("nothing")) {
            restart(meanwhile.equals("checkpoint"));
        }

        assertThat(preview(since(backup)))
                .returns(30L, ReplayPreview::matchingMsgs)
                .returns(2L, ReplayPreview::keptMsgs);
        start(since(backup));

        assertThat(drainReplay())
                .hasSize(32)
                .startsWith(lost.toArray(String[]::new))
                .endsWith("40", "41");
    }

    @Test
    void eachBoundHasAMarginOfOneSecond() {
        publish(0, 4);
        List<Delivery> open = receive(4);
        Instant bound = pause().plusSeconds(10);
        long[] offsets = {-1_001, -1_000, 1_000, 1_001};
        for (int n = 0; n < 4; n++) {
            broker.clock.set(bound.toEpochMilli() + offsets[n]);
            broker.acknowledge(open.get(n));
        }

        start(ReplayRequest.consumedIn(new ConsumedPeriod(Optional.of(bound), Optional.of(bound), false)));

        assertThat(drainReplay()).containsExactly("1", "2");
    }

    @Test
    void aRetriedMessageCountsOnceButADeadOrDeletedOneDoesNot() {
        Instant backup = pause();
        publish(0, 4);
        messages("q").deadLetter("n < 2");
        messages("q").delete("n = 2");
        messages(EndpointName.DEAD_MESSAGE_QUEUE.text()).retry("n = 0");
        consume(2);
        restart(false);

        for (int round = 0; round < 2; round++) {
            start(since(backup));
            assertThat(drainReplay()).containsExactly("3", "0");
        }
    }

    @Test
    void anEditedDeadLetterIsRepeatedWithItsCorrection() {
        Instant backup = pause();
        broker.publish("#P2P/QUE/q", "jiuce").orThrow();
        messages("q").deadLetter("");
        var dead = messages(EndpointName.DEAD_MESSAGE_QUEUE.text());
        dead.editAndRetry(dead.after(0, 1).get(0).msgId(), "juice");
        consume(1);
        restart(true);

        start(since(backup));

        assertThat(drainReplay()).containsExactly("juice");
    }

    @Test
    void aPreparedAcknowledgementCountsWhenItCommits() {
        publish(0, 1);
        broker.vpn.prepare(BRANCH, WorkUnit.acknowledging(receive(1).get(0))).orThrow();
        Instant backup = pause();
        start(since(backup));
        assertThat(drainReplay()).isEmpty();

        broker.vpn.commitPrepared(BRANCH).orThrow();
        start(since(backup));

        assertThat(drainReplay()).containsExactly("0");
    }

    @Test
    void aSelectorAndTheSelectionHoldAcrossARestart() {
        Instant backup = pause();
        publish(0, 1_200);
        consume(1_200);
        ReplayRequest all = since(backup);
        ReplayRequest request = new ReplayRequest(all.from(), all.to(), 0, "n >= 100", true, all.consumed());
        assertThat(preview(request).matchingMsgs()).isEqualTo(1_100);

        start(request);
        restart(true);

        assertThat(drainReplay()).hasSize(1_100).startsWith("100").doesNotHaveDuplicates();
    }

    @Test
    void trimmedAndUnloggedMessagesAreCountedAndRefuseTheStartUnlessAccepted() {
        Instant backup = pause();
        publish(0, 4);
        ReplayLogs.disableIngress(broker);
        publish(4, 5);
        consume(5);
        ReplayLog log = broker.administration.replayLog();
        log.trimBefore(log.after(0, 3).get(2).id());

        assertThat(preview(since(backup)))
                .returns(2L, ReplayPreview::matchingMsgs)
                .returns(3L, ReplayPreview::missingMsgs);
        assertThatThrownBy(() -> start(since(backup))).hasMessageContaining("lacks 3 of the 5");
        start(ReplayRequest.consumedIn(new ConsumedPeriod(Optional.of(backup), Optional.empty(), true)));

        assertThat(drainReplay()).containsExactly("2", "3");
    }

    @Test
    void theRecordBeginsAtTheUpgradeFromLevelOne() {
        broker.close();
        broker = TestVpn.start();
        enableTheLog();
        publish(0, 2);
        Instant early = pause();
        consume(1);

        broker = new RetiredFormats(1).restart(broker);
        Instant late = pause();
        consume(1);
        restart(true);

        assertThatThrownBy(() -> start(since(early))).hasMessageContaining("recorded only from");
        start(since(late));
        assertThat(drainReplay()).containsExactly("1");
    }

    @Test
    void aDamagedRecordFailsItsReplayAndRefusesTheNextButKeepsTheBacklog() {
        Instant backup = pause();
        publish(0, 1_101);
        consume(1_100);
        start(since(backup));
        broker.checkpointWholeLog();

        broker.rows().acks().oldest(1).get(0).content()[9] ^= 1;
        restart(false);
        broker.consume("q");
        broker.backgroundTasks.runAll();

        await(ReplayState.FAILED);
        assertThat(broker.spooled("q")).isOne();
        assertThatThrownBy(() -> start(since(backup))).hasMessageContaining("recorded only from");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void oldBlocksGoWithTheirMessagesOrAboveTheQuota(boolean trims) {
        Instant backup = pause();
        publish(0, 1);
        long msgId = broker.messageIdsOn("q").iterator().next();
        consume(1);
        Effect acks = new Effect.Consumed(
                0, Collections.nCopies(25_000, new Consumption(broker.endpointId("q"), msgId, 2, 0, null)));
        for (int block = 0; block < 13; block++) {
            broker.core().write(draft -> draft.addEffect(acks)).await().orThrow();
        }
        broker.checkpointWholeLog();
        broker.backgroundTasks.runAll();
        assertThat(broker.rows().acks().oldest(20)).hasSize(13);

        if (trims) {
            broker.administration.replayLog().trimOlderThan(pause());
        } else {
            ReplayLogSettings log =
                    broker.administration.replayLogView().orElseThrow().settings();
            broker.administration.changeReplayLog(
                    ReplayLogs.NAME, log.with(ReplayLogAttributes.MAX_SPOOL_USAGE, 1L), -1);
        }
        broker.backgroundTasks.runAll();

        assertThat(broker.rows().acks().oldest(20)).hasSize(trims ? 3 : 10);
        assertThatThrownBy(() -> start(since(backup))).hasMessageContaining("recorded only from");
    }

    /** Lets time pass, and returns a moment that is well apart from everything before and after. */
    private Instant pause() {
        broker.clock.advance(Duration.ofSeconds(4));
        return broker.clock.instant().minusSeconds(2);
    }

    private static ReplayRequest since(Instant time) {
        return ReplayRequest.consumedIn(ConsumedPeriod.since(time));
    }

    private ReplayPreview preview(ReplayRequest request) {
        return broker.replay().preview(MANAGEMENT, EndpointKind.QUEUE, "q", request);
    }

    private EndpointMessages messages(String queue) {
        return broker.administration.messages(EndpointKind.QUEUE, queue);
    }

    private void publish(int from, int to) {
        WorkUnit unit = new WorkUnit();
        IntStream.range(from, to)
                .forEach(n -> unit.publish(Message.to(TopicName.of("t/1"))
                        .property("n", n)
                        .text("" + n)
                        .build()));
        broker.vpn.commit(unit).orThrow();
    }

    /** Its flow stays bound, so the queue is made to share its messages with later ones. */
    private List<Delivery> receive(int count) {
        broker.change("q", EndpointAttributes.ACCESS_TYPE, AccessType.NON_EXCLUSIVE);
        ConsumerSession session = broker.bind(
                        new BindRequest(EndpointKind.QUEUE, "q", "test", "", Prefetch.NONE, RedeliveryOverride.NONE))
                .openSession();
        return new ArrayList<>(
                Stream.generate(() -> TestVpn.next(session)).limit(count).toList());
    }

    private void consume(int count) {
        try (ConsumerFlow flow = broker.bind("q")) {
            ConsumerSession session = flow.openSession();
            WorkUnit unit = new WorkUnit();
            IntStream.range(0, count).forEach(n -> unit.acknowledge(TestVpn.next(session)));
            broker.vpn.commit(unit).orThrow();
        }
    }

    private void restart(boolean fromCheckpoint) {
        if (fromCheckpoint) {
            broker.checkpointWholeLog();
            broker.backgroundTasks.runAll();
        }
        broker.rows().takeOver();
        broker = broker.restarted();
    }
}
