package io.reprise.broker.ra.core.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.spi.transfer.ArtemisDrain;
import io.reprise.broker.model.spi.transfer.ArtemisDrain.Mode;
import io.reprise.broker.model.spi.transfer.ArtemisDrain.Progress;
import io.reprise.broker.model.spi.transfer.ArtemisDrain.State;
import io.reprise.broker.model.spi.transfer.EndpointKey;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.ra.artemis.ArtemisQueue;
import io.reprise.broker.ra.jms.ConnectionSettings;
import io.reprise.broker.ra.jms.DeclaredQueues;
import io.reprise.broker.ra.jms.RepriseConnectionFactory;
import jakarta.jms.JMSContext;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.Stream;
import org.apache.activemq.artemis.core.message.impl.CoreMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("no-linked-rerun")
class DrainTest {
    private static final String ORDERS = "jms.queue.orders";
    private static final String DLQ = "jms.queue.DLQ";
    private static final EndpointKey DEAD = new EndpointKey(EndpointKind.QUEUE, "#DEAD_MSG_QUEUE");

    private final InMemoryBroker broker = InMemoryBroker.start();
    private final DefaultVpn vpn = new DefaultVpn(broker.broker());
    private final FakeArtemis artemis = new FakeArtemis();
    private Drain drain = newDrain();

    @BeforeEach
    void fill() {
        artemis.create(ORDERS, ORDERS, "");
        Stream.of("a", "b", "c").forEach(text -> add(ORDERS, text));
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9})
    void aCrashOnTheWayToRepriseNeitherLosesNorRepeats(int point) {
        crashAt(point, Mode.FORWARD);

        assertThat(run(Mode.FORWARD).movedMsgs()).isEqualTo(3);
        assertThat(inReprise()).containsExactly("a", "b", "c");
        assertThat(inArtemis(ORDERS)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    void aCrashOnTheWayBackNeitherLosesNorRepeats(int point) {
        run(Mode.FORWARD);
        crashAt(point, Mode.BACK);

        assertThat(run(Mode.BACK).movedMsgs()).isEqualTo(3);
        assertThat(inArtemis(ORDERS)).containsExactly("a", "b", "c");
        assertThat(inReprise()).isEmpty();
        assertThat(vpn.isEnabled()).isFalse();
    }

    @Test
    void anInterruptedMoveBackCanBeReversed() {
        run(Mode.FORWARD);
        crashAt(3, Mode.BACK);

        run(Mode.FORWARD);

        assertThat(inReprise()).containsExactly("a", "b", "c");
        assertThat(vpn.isEnabled()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void expiryIsSuspendedFromAMoveBackUntilTheNextMove(boolean enabled) {
        run(Mode.FORWARD);
        VpnSettings before = broker.administration().vpn().settings().with(VpnAttributes.ENABLED, enabled);
        broker.administration().changeVpn(before, -1);

        crashAt(3, Mode.BACK);
        assertThat(broker.administration().vpn().settings().toMap())
                .containsEntry("enabled", false)
                .containsEntry("expireWhileDisabled", false);

        run(Mode.FORWARD);
        assertThat(broker.administration().vpn().settings()).isEqualTo(before);
    }

    @Test
    void aFullQueueTakesWhatFitsAndTheRestWaits() {
        EndpointSettings settings = EndpointSettings.standard(EndpointKind.QUEUE);
        vpn.endpoints()
                .createEndpoint(
                        EndpointKind.QUEUE,
                        "orders",
                        settings.with(EndpointAttributes.MAX_SPOOL_BYTES, 40L),
                        List.of());

        for (int i = 0; i < 5; i++) {
            run(Mode.FORWARD);
        }
        Progress waiting = run(Mode.FORWARD);
        assertThat(waiting.state()).isEqualTo(State.WAITING);
        assertThat(waiting.reason()).contains("maxMsgSpoolBytes");
        assertThat(inArtemis(ORDERS)).containsExactly("c");

        vpn.endpoints().changeEndpoint(EndpointKind.QUEUE, "orders", settings, -1);
        assertThat(run(Mode.FORWARD).state()).isEqualTo(State.DONE);
        assertThat(inReprise()).containsExactly("a", "b", "c");
    }

    @Test
    void aMalformedMessageStaysAndKeepsTheHoldUntilThatIsReleased() {
        artemis.add(ORDERS, CoreMessage.OBJECT_TYPE, new byte[] {0, 0, 1, 0});
        add(ORDERS, "d");

        Progress left = run(Mode.HOLD);
        broker.vpn()
                .commit(WorkUnit.publishing(
                        Message.to(TopicName.queueTopic("orders")).text("new").build()))
                .orThrow();

        assertThat(left.state()).isEqualTo(State.LEFT);
        assertThat(left.reason()).contains("cannot be converted");
        assertThat(inReprise()).containsExactly("a", "b", "c", "d");
        assertThat(alarms()).containsExactlyInAnyOrder("queue 'orders'", "#HOLD/queue/orders");

        run(Mode.RELEASE);
        assertThat(inReprise()).endsWith("d", "new");
    }

    @Test
    void aMessageThatIsSentAfterTheInstallationFollowsArtemissBacklog() {
        drain.arrive();
        new DeclaredQueues(broker.broker(), Caller.management(Broker.DEFAULT_VPN), vpn.connection())
                .resolveOrCreate("orders", true);
        broker.vpn()
                .commit(WorkUnit.publishing(
                        Message.to(TopicName.queueTopic("orders")).text("d").build()))
                .orThrow();

        run(Mode.FORWARD);

        assertThat(inReprise()).containsExactly("a", "b", "c", "d");
    }

    @Test
    void anInstallationInCoexistModeHoldsNothing() {
        new Drain(broker.broker(), () -> List.of(artemis), false, InstantSource.system()).arrive();

        assertThat(vpn.endpoints().endpoints(EndpointKind.QUEUE, "", 10))
                .noneMatch(queue -> queue.name().startsWith(EndpointKey.STAGING_PREFIX));
    }

    @Test
    void aQueueThatIsConsumedOnArtemisIsLeftAlone() {
        artemis.consumed.add(ORDERS);

        assertThat(run(Mode.HOLD).state()).isEqualTo(State.LEFT);
        assertThat(inArtemis(ORDERS)).hasSize(3);
        assertThat(alarms()).isEmpty();
    }

    @Test
    void nothingMovesBackToAQueueThatWouldLoseIt() {
        run(Mode.FORWARD);
        artemis.durable = false;

        assertThat(run(Mode.BACK).reason()).contains("durable=true");
        assertThat(inReprise()).hasSize(3);
        assertThat(alarms()).containsExactly("queue 'orders'");
    }

    @Test
    void aDryRunAndAnUnknownNameChangeNothing() {
        assertThat(drain.step(new ArtemisDrain.Request(Mode.HOLD, Set.of(ORDERS), true)))
                .extracting(Progress::artemisMsgs)
                .containsExactly(3L);
        assertThatThrownBy(() -> drain.step(new ArtemisDrain.Request(Mode.HOLD, Set.of("orders", "typo"), false)))
                .hasMessageContaining("'typo'");

        assertThat(vpn.endpoints().endpoints(EndpointKind.QUEUE, "", 10))
                .extracting(EndpointView::name)
                .containsExactly("#DEAD_MSG_QUEUE");
    }

    @Test
    void aSubscriptionWhoseSelectorAnAdministratorChangedStaysUntilItsSubscriberConnects() {
        artemis.create("shop.audit", "jms.topic.news", "a = 1");
        add("shop.audit", "old");
        run(Mode.FORWARD);
        subscribe("news", "a = 1", false);
        EndpointView view = vpn.endpoints()
                .endpoint(EndpointKind.TOPIC_ENDPOINT, "shop.audit")
                .orElseThrow();
        vpn.endpoints()
                .changeEndpoint(
                        view.kind(),
                        view.name(),
                        view.settings().with(EndpointAttributes.SELECTOR, "JMSPriority > 2"),
                        -1);

        assertThat(audit(Mode.BACK, true).reason()).contains("is not known");
        assertThat(audit(Mode.BACK, false).state()).isEqualTo(State.LEFT);
        assertThat(inArtemis("shop.audit")).isEmpty();

        run(Mode.FORWARD);
        subscribe("news", "JMSPriority > 2", false);
        run(Mode.BACK);

        assertThat(artemis.queues()).extracting(ArtemisQueue::filter).containsExactlyInAnyOrder("", "AMQPriority > 2");
        assertThat(inArtemis("shop.audit")).containsExactly("old");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSubscriptionReturnsAsItsLatestSubscriberWroteIt(boolean noLocal) {
        artemis.create("shop.audit", "jms.topic.news", "AMQPriority > 3");
        subscribe("news", "JMSPriority > 3", noLocal);
        subscribe("news", "\tJMSPriority > 3\r\n", noLocal);

        run(Mode.BACK);

        assertThat(artemis.queues())
                .extracting(ArtemisQueue::filter)
                .contains("\tAMQPriority > 3\r\n" + (noLocal ? " AND __AMQ_CID<>'shop'" : ""));
    }

    @Test
    void aWildcardReturnsAsItsSubscriberWroteIt() {
        subscribe("news.*", "", false);

        run(Mode.BACK);

        assertThat(artemis.queues()).extracting(ArtemisQueue::address).contains("jms.topic.news.*");
    }

    @Test
    void aSubscriptionWithABlankSelectorStays() {
        subscribe("news", " ", false);

        assertThat(audit(Mode.BACK, false).reason()).contains("blank");
    }

    @Test
    void aSpellingThatChangedOnArtemisSurvivesASecondMove() {
        subscribe("news", "a = 1", false);
        run(Mode.BACK);
        artemis.create("shop.audit", "jms.topic.news", "a = 1\n");
        add("shop.audit", "old");

        drain.arrive();
        run(Mode.FORWARD);
        run(Mode.BACK);

        assertThat(artemis.queues()).extracting(ArtemisQueue::filter).contains("a = 1\n");
        assertThat(inArtemis("shop.audit")).containsExactly("old");
    }

    @Test
    void aMessageAboveTheSizeLimitIsNamedAndKeepsItsPlaceUntilTheLimitIsRaised() {
        artemis.create("shop.audit", "jms.topic.news", "");
        run(Mode.FORWARD);
        limitAudit(10_000_000);
        Stream.of("a", "x".repeat(12_000_000), "b").forEach(text -> add("shop.audit", text));
        String[] advice = {
            "Message " + artemis.in("shop.audit").get(1).id(),
            "reprise topic-endpoint update shop.audit --set maxMsgSize=12000014"
        };
        assertThat(audit(Mode.FORWARD, true).reason()).contains(advice);

        run(Mode.FORWARD);
        Progress left = audit(Mode.FORWARD, false);
        assertThat(left.state()).isEqualTo(State.LEFT);
        assertThat(left.reason()).contains(advice);
        assertThat(left.movedMsgs()).isOne();

        limitAudit(12_000_014);
        run(Mode.FORWARD);
        assertThat(vpn.messages(new EndpointKey(EndpointKind.TOPIC_ENDPOINT, "shop.audit"))
                        .after(0, 10))
                .extracting(message -> message.sizeBytes() > 100)
                .containsExactly(false, true, false);
    }

    private void limitAudit(long maxBytes) {
        EndpointView view = vpn.endpoints()
                .endpoint(EndpointKind.TOPIC_ENDPOINT, "shop.audit")
                .orElseThrow();
        vpn.endpoints()
                .changeEndpoint(
                        view.kind(), view.name(), view.settings().with(EndpointAttributes.MAX_MSG_SIZE, maxBytes), -1);
    }

    @Test
    void aDryRunNamesAMessageThatNoSubscriptionCanHold() {
        artemis.create("shop.audit", "jms.topic.news", "");
        artemis.add("shop.audit", CoreMessage.BYTES_TYPE, new byte[LargeBody.MAX_WHOLE_BYTES + 1]);

        assertThat(audit(Mode.FORWARD, true).reason())
                .contains("at most 30000000 bytes")
                .doesNotContain("maxMsgSize");
    }

    @Test
    void halfAnEmojiCrossesBothWaysUnchanged() {
        byte[] text = {1, 0, 0, 0, 4, 'a', 0, 0x3D, (byte) 0xD8};
        artemis.add(ORDERS, CoreMessage.TEXT_TYPE, text, Map.of("cut", "\uDE00"));

        assertThat(run(Mode.HOLD).state()).isEqualTo(State.DONE);
        run(Mode.BACK);

        assertThat(FakeArtemis.body(artemis.in(ORDERS).get(3))).isEqualTo(text);
        assertThat(artemis.in(ORDERS).get(3).properties()).containsEntry("cut", "\uDE00");
    }

    private void subscribe(String topic, String selector, boolean noLocal) {
        try (JMSContext context = new RepriseConnectionFactory(
                        broker::broker, "default", ConnectionSettings.DEFAULTS, ForkJoinPool.commonPool())
                .createContext()) {
            context.setClientID("shop");
            context.createDurableConsumer(context.createTopic("jms.topic." + topic), "audit", selector, noLocal);
        }
    }

    /** Runs one step, and returns the state of the subscription. */
    private Progress audit(Mode mode, boolean dryRun) {
        return drain.step(new ArtemisDrain.Request(mode, Set.of("shop.audit"), dryRun))
                .get(0);
    }

    @Test
    void aBodyInChunksCrossesBothWays() {
        String large = "x".repeat(2 * LargeBody.CHUNK_BYTES + 1);
        add(ORDERS, large);

        run(Mode.FORWARD);
        assertThat(inArtemis(ORDERS)).isEmpty();
        run(Mode.BACK);

        assertThat(inArtemis(ORDERS)).containsExactly("a", "b", "c", large);
    }

    @Test
    void aStreamedDeadLetterMayExceedTheLimitOfItsSourceAndTheDefaultOne() {
        addDeadLetter(EndpointSettings.defaults(EndpointKind.QUEUE).maxMsgSizeBytes() + 1);

        run(Mode.FORWARD);

        assertThat(artemis.in(DLQ)).isEmpty();
        assertThat(vpn.messages(DEAD).after(0, 10))
                .singleElement()
                .satisfies(view -> assertThat(view.deadLetter()).isNotNull());
    }

    @Test
    void aStreamedDeadLetterThatExceedsTheLimitOfItsTargetStays() {
        addDeadLetter(2 * LargeBody.CHUNK_BYTES);
        limitMessages(DEAD.name());

        assertThat(drain.step(new ArtemisDrain.Request(Mode.FORWARD, Set.of(DLQ), false)))
                .singleElement()
                .satisfies(left -> assertThat(left.reason()).contains(DEAD.name(), "maxMsgSize=1000"));
        assertThat(artemis.in(DLQ)).hasSize(1);
    }

    /** Its source, the orders, takes only small messages. */
    private void addDeadLetter(int bytes) {
        run(Mode.FORWARD);
        limitMessages("orders");
        artemis.create(DLQ, DLQ, "");
        artemis.add(
                DLQ,
                CoreMessage.BYTES_TYPE,
                new byte[bytes],
                Map.of("_AMQ_ORIG_ADDRESS", ORDERS, "_AMQ_ORIG_QUEUE", ORDERS));
    }

    private void limitMessages(String queue) {
        EndpointView view = vpn.endpoints().endpoint(EndpointKind.QUEUE, queue).orElseThrow();
        vpn.endpoints()
                .changeEndpoint(view.kind(), queue, view.settings().with(EndpointAttributes.MAX_MSG_SIZE, 1_000L), -1);
    }

    private Drain newDrain() {
        return new Drain(broker.broker(), () -> List.of(artemis), true, InstantSource.system());
    }

    private void crashAt(int point, Mode mode) {
        artemis.pointsUntilCrash = point;
        assertThatThrownBy(() -> run(mode)).isInstanceOf(FakeArtemis.Crash.class);

        drain = newDrain();
    }

    /** Returns the state of the orders once nothing moves any more. */
    private Progress run(Mode mode) {
        while (true) {
            List<Progress> rows = drain.step(new ArtemisDrain.Request(mode, Set.of(), false));
            if (rows.stream().noneMatch(row -> row.state() == State.MOVING)) {
                return rows.get(0);
            }
        }
    }

    private void add(String queue, String text) {
        artemis.add(queue, CoreMessage.BYTES_TYPE, text.getBytes(StandardCharsets.UTF_8));
    }

    private List<String> inArtemis(String queue) {
        return artemis.in(queue).stream()
                .map(message -> new String(FakeArtemis.body(message), StandardCharsets.UTF_8))
                .toList();
    }

    private List<String> inReprise() {
        EndpointMessages messages = vpn.messages(new EndpointKey(EndpointKind.QUEUE, "orders"));
        return messages.after(0, 100).stream()
                .map(view ->
                        new String(messages.content(view.msgId()).orElseThrow().body(), StandardCharsets.UTF_8))
                .toList();
    }

    private List<String> alarms() {
        Alarms alarms = broker.broker().shared(Alarms.class, Alarms::new);
        return alarms.list().stream()
                .map(AlarmView::subject)
                .filter(subject -> alarms.isActive(AlarmCode.MESSAGES_LEFT_BEHIND, Broker.DEFAULT_VPN, subject))
                .toList();
    }
}
