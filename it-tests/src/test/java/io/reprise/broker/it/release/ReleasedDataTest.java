package io.reprise.broker.it.release;

import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.store.UpgradePolicy;
import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.management.EndpointStatistics;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.replay.ReplayStatus;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.SynchronousReceiver;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Replay;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The current broker opens a database that an earlier release wrote with {@link SampleData}, and continues its work. */
@ParameterizedClass
@ValueSource(strings = {Broker.DEFAULT_VPN, SampleData.SECOND_VPN})
abstract class ReleasedDataTest {
    private static @Nullable SampleBroker broker;

    final VpnSpi vpn;
    final Caller caller;
    final Replay replay;
    final AdministrationSpi administration;

    ReleasedDataTest(String vpnName) {
        BrokerSpi opened = Objects.requireNonNull(broker).broker();
        vpn = opened.vpn(vpnName);
        caller = Caller.management(vpnName);
        replay = opened.replay();
        administration = opened.administration(vpnName);
    }

    static void open(String release) throws IOException {
        broker = SampleBroker.on(Baseline.DATABASE.lines(release), UpgradePolicy.AUTOMATIC);
        assertThat(broker.level()).isEqualTo(FormatLevel.LATEST);
    }

    static void openHeld(String releaseName) throws IOException {
        broker = SampleBroker.on(
                Baseline.HELD_DATABASE.lines(Release.named(releaseName).folder()), UpgradePolicy.HOLD);
        assertThat(broker.level()).isEqualTo(FormatLevel.MINIMUM);
    }

    static BrokerSpi spi() {
        return Objects.requireNonNull(broker).broker();
    }

    ConsumerFlow bind(String queue) {
        return SampleData.bind(spi(), vpn.name(), queue);
    }

    @AfterAll
    static void stop() {
        Objects.requireNonNull(broker).close();
    }

    @Test
    void keepsSettingsAndSubscriptions() {
        EndpointView queue = administration.endpoint(QUEUE, "poison").orElseThrow();

        assertThat(queue.settings().get(EndpointAttributes.MAX_REDELIVERY)).isEqualTo(2L);
        assertThat(queue.subscriptions()).containsExactly(TopicFilter.of("poison/>"));
        assertThat(administration.replayLogView().orElseThrow().name()).isEqualTo("log");
    }

    @Test
    void deliversTheBacklogAndStillDropsADuplicate() {
        Message detailed = SampleData.detailedMessage(vpn.name());
        vpn.commit(WorkUnit.publishing(detailed)).orThrow();

        List<Delivery> backlog = drain("backlog", 2);

        assertThat(backlog.get(0).message()).usingRecursiveComparison().isEqualTo(detailed);
        assertThat(text(backlog.get(1).message())).isEqualTo(SampleData.LARGE_TEXT);
        assertThat(backlog).extracting(Delivery::deliveryCount).containsOnly(1);
    }

    @Test
    void continuesTheDeliveryCount() {
        assertThat(drain("counted", 1).get(0).deliveryCount()).isEqualTo(3);
    }

    @Test
    void keepsTheDeadMessageWithItsSource() {
        Delivery dead = drain("#DEAD_MSG_QUEUE", 1).get(0);

        assertThat(text(dead.message())).isEqualTo("failed twice");
        assertThat(dead.deadLetter().orElseThrow())
                .returns("poison", DeadLetter::endpointName)
                .returns(2, DeadLetter::deliveryCount);
        assertThat(statistics("poison").spooledMsgCount()).isZero();
    }

    @Test
    void withholdsTheDelayedMessage() {
        try (ConsumerFlow flow = bind("delayed")) {
            assertThat(new SynchronousReceiver(flow.openSession()).receiveNow()).isNull();
        }
        assertThat(statistics("delayed").delayedMsgCount()).isEqualTo(1);
    }

    @Test
    void commitsThePreparedBranch() {
        assertThat(vpn.preparedBranches())
                .map(BranchId::of)
                .filteredOn(not(SampleData.HEURISTIC_BRANCH::equals))
                .filteredOn(not(SchemaV18Data.LONG_BRANCH::equals))
                .containsExactly(SampleData.BRANCH);
        assertThat(statistics("xa").inDoubtMsgCount()).isEqualTo(1);

        vpn.commitPrepared(SampleData.BRANCH).orThrow();

        assertThat(text(drain("xa", 1).get(0).message())).isEqualTo("reply");
    }

    @Test
    void finishesTheRunningReplay() {
        List<String> remaining = IntStream.rangeClosed(SampleData.REPLAYED, SampleData.LOGGED)
                .mapToObj(i -> "event " + i)
                .toList();
        assertThat(replay.status(caller, QUEUE, "replay"))
                .returns(ReplayState.ACTIVE, ReplayStatus::state)
                .returns(1L, ReplayStatus::heldBackMsgs)
                .returns(false, ReplayStatus::caughtUp);

        List<Delivery> replayed = drain("replay", remaining.size());

        assertThat(replayed).map(each -> text(each.message())).isEqualTo(remaining);
        await().until(() -> replay.status(caller, QUEUE, "replay").state() == ReplayState.COMPLETE);
        assertThat(replay.status(caller, QUEUE, "replay"))
                .returns(true, ReplayStatus::caughtUp)
                .returns(0L, ReplayStatus::discardedWaitingMsgs);
    }

    @Test
    void servesTheLatestSnapshot() {
        LiveMessage snapshot = vpn.live().snapshot(TopicName.of("prices/acme")).orElseThrow();

        assertThat(text(snapshot.message())).isEqualTo("price in " + vpn.name());
        assertThat(snapshot.position().seq()).isEqualTo(2);
    }

    /** Receives and acknowledges the expected number of messages, and checks that none is left. */
    List<Delivery> drain(String queue, int expected) {
        List<Delivery> deliveries = new ArrayList<>();
        List<PendingOutcome> acknowledgements = new ArrayList<>();
        try (ConsumerFlow flow = bind(queue)) {
            ConsumerSession session = flow.openSession();
            while (deliveries.size() < expected) {
                Delivery delivery = SampleData.next(session);
                acknowledgements.add(vpn.submit(WorkUnit.acknowledging(delivery)));
                deliveries.add(delivery);
            }
            acknowledgements.forEach(outcome -> outcome.await().orThrow());
        }
        assertThat(statistics(queue).spooledMsgCount()).isZero();
        return deliveries;
    }

    EndpointStatistics statistics(String queue) {
        return administration.endpointStatistics(QUEUE, queue);
    }

    static String text(Message message) {
        return new String(message.body(), StandardCharsets.UTF_8);
    }
}
