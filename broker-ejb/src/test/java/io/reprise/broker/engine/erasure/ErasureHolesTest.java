package io.reprise.broker.engine.erasure;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.TableClient;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.live.MirrorRequest;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.LoggedMessage;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryPreview;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.ReplayEnd;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.testing.SubscriberTable;
import io.reprise.broker.model.testing.SubscriberTable.Rules;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Replay;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What replays and live subscribers see of an erased message. */
class ErasureHolesTest extends ErasureFixture {
    private static final ReplayRequest WHOLE_LOG = ReplayRequest.from(new ReplayStart.Beginning());

    private Replay replays() {
        return broker.replay();
    }

    private void assertReplays(ReplayRequest request, int kept, int skipped) {
        assertThat(replays()
                        .preview(MANAGEMENT, EndpointKind.QUEUE, "q", request)
                        .matchingMsgs())
                .isEqualTo(kept);
        replays().start(MANAGEMENT, EndpointKind.QUEUE, "q", request);
        ConsumerSession session = broker.consume("q");
        for (int i = 0; i < kept; i++) {
            Delivery delivery = TestVpn.next(session);
            assertThat(TestVpn.text(delivery)).isEqualTo(KEPT);
            broker.acknowledge(delivery);
        }
        await().until(() ->
                replays().status(MANAGEMENT, EndpointKind.QUEUE, "q").state() == ReplayState.COMPLETE);
        assertThat(replays().status(MANAGEMENT, EndpointKind.QUEUE, "q").skippedMsgs())
                .isEqualTo(skipped);
    }

    @Test
    void replayToAFullQueueCountsEachHoleOfItsTopicsOnce() {
        List.of("t", "other", "t", "t").forEach(this::publishBoth);
        drain("q");
        erase(CUSTOMER);
        broker = broker.restarted();
        broker.change(
                "q", EndpointAttributes.MAX_SPOOL_BYTES, of(KEPT, "t").build().sizeBytes() + 1L);

        assertReplays(WHOLE_LOG, 3, 3);
    }

    @Test
    void restorePointStaysUsableButCountsTheHole() {
        broker.replay().restorePoints(ADMINISTRATOR).create(RestorePointRequest.named("nightly"));
        publishBoth("t");
        drain("q");

        assertThat(broker.replay().restorePoints(ADMINISTRATOR).get("nightly").covered())
                .isTrue();
        erase(CUSTOMER);

        assertReplays(ReplayRequest.since("nightly"), 1, 1);
        assertThat(broker.replay().restorePoints(ADMINISTRATOR).get("nightly").covered())
                .isFalse();
        assertThat(broker.replay()
                        .recoveries(ADMINISTRATOR)
                        .preview(
                                new RecoveryRequest("nightly", EndpointNames.ofQueues("q"), RecoveryOptions.DROP_SENDS))
                        .endpoints())
                .containsExactly(new RecoveryPreview.Part(EndpointKind.QUEUE, "q", 1, 0, 1, ""));
    }

    @Test
    void runningReplayLosesItsCopiesAndWhatItSetAsideOrHoldsBack() {
        publishBoth("t");
        publishBoth("t");
        replays()
                .start(
                        MANAGEMENT,
                        EndpointKind.QUEUE,
                        "q",
                        new ReplayRequest(new ReplayStart.Beginning(), new ReplayEnd.WholeLog(), 1));
        awaitIdle();
        publishBoth("t");

        assertThat(places(erase(CUSTOMER))).containsEntry("setAside", 2L);

        assertGone();
        replays().cancel(MANAGEMENT, EndpointKind.QUEUE, "q");
        assertThat(drain("q")).containsExactly(KEPT, KEPT, KEPT);
        assertThat(broker.queueStatistics("q").spooledBytes()).isZero();
    }

    @Test
    void holeIsNeitherListedNorCopiedButIsTrimmed() {
        long msgId = publishBoth("t");
        erase(CUSTOMER);
        ReplayLog log = broker.administration.replayLog();

        assertThat(log.after(0, 1)).map(LoggedMessage::msgId).containsExactly(msgId + 1);
        assertThatThrownBy(() -> broker.replay()
                        .copy(
                                ADMINISTRATOR,
                                new ReplicationGroupMsgId(broker.originBits(), msgId),
                                EndpointKind.QUEUE,
                                "q"))
                .hasMessageContaining("no longer in the replay log");
        log.trimOlderThan(broker.clock.instant());
        assertThat(log.status().usageBytes()).isZero();
        assertThat(broker.core().<Boolean>callOnCommitter(state -> state.keys().isErased(msgId)))
                .isFalse();
    }

    @Test
    void mirrorRemovesAnErasedSnapshot() {
        publish(of(GONE, "t").retained(true));
        TableClient mirror = TableClient.mirror(
                new SubscriberTable(Rules.MIRROR),
                (after, ready) -> broker.vpn
                        .live()
                        .mirror(MirrorRequest.of(List.of(TopicFilter.of("t")), after, Duration.ZERO, "c"), ready));
        await().until(() -> mirror.drain().contains("SNAPSHOT t"));

        erase(CUSTOMER);

        await().until(() -> mirror.drain().contains("DELETED t"));
        mirror.table.check(Map.of());
    }

    @Test
    void liveSubscribersSkipTheHoleWithoutAGap() {
        long first = publish(of(KEPT, "t"));
        LiveSubscription buffering = subscribe(new LiveStart.AfterMessage(first));
        publishBoth("t");
        publish(of(GONE, "t"));
        LiveSubscription recovering = subscribe(new LiveStart.AfterMessage(first));

        erase(CUSTOMER);

        assertRecoversOnlyTheKept(buffering);
        assertRecoversOnlyTheKept(recovering);
        assertRecoversOnlyTheKept(subscribe(new LiveStart.AfterMessage(first)));
        broker = broker.restarted();
        assertRecoversOnlyTheKept(subscribe(new LiveStart.AfterPosition(new SubjectPosition(first, 1))));
        assertThat(read(subscribe(new LiveStart.History(1)))).containsExactly(KEPT);
    }

    private LiveSubscription subscribe(LiveStart start) {
        return broker.vpn.live().subscribe(LiveRequest.of(TestVpn.filters("t"), start, "test"), () -> {});
    }

    private void assertRecoversOnlyTheKept(LiveSubscription subscription) {
        assertThat(read(subscription)).containsExactlyInAnyOrder(KEPT, new LiveEvent.Recovered(true));
        assertThat(subscription.isEnded()).isFalse();
    }

    private List<Object> read(LiveSubscription subscription) {
        awaitIdle();
        return Stream.generate(subscription::poll)
                .takeWhile(Objects::nonNull)
                .filter(event -> !(event instanceof LiveEvent.Begun))
                .<Object>map(event -> event instanceof LiveEvent.Received received
                        ? new String(received.message().message().body(), StandardCharsets.UTF_8)
                        : event)
                .toList();
    }
}
