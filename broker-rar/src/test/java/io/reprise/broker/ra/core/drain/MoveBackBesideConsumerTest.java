package io.reprise.broker.ra.core.drain;

import static io.reprise.broker.engine.fixture.Consumers.receiveNow;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.cluster.delivery.RoutedConnection;
import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.LogLines;
import io.reprise.broker.engine.redelivery.ExportedMessages;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.OverflowPolicy;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.Receive;
import io.reprise.broker.model.spi.consumer.RemoteSession;
import io.reprise.broker.model.spi.transfer.ArtemisDrain;
import io.reprise.broker.model.spi.transfer.EndpointKey;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The periodic check of access, which ends the flows of a disabled VPN, does not run during these tests. */
class MoveBackBesideConsumerTest {
    private static final String ORDERS = "jms.queue.orders";
    private static final EndpointKey QUEUE = new EndpointKey(EndpointKind.QUEUE, "orders");
    private static final Caller CLIENT = Caller.application(Broker.DEFAULT_VPN);
    private static final Caller MANAGEMENT = Caller.management(Broker.DEFAULT_VPN);

    private final InMemoryBroker broker = InMemoryBroker.start(
            InstantSource.system(), settings -> settings.withBackgroundTaskInterval(Duration.ofHours(1)));
    private final DefaultVpn vpn = new DefaultVpn(broker.broker());
    private final FakeArtemis artemis = new FakeArtemis();
    private final Drain drain = new Drain(broker.broker(), () -> List.of(artemis), true, InstantSource.system());
    private final LogLines warnings = new LogLines(ExportedMessages.class);

    @BeforeEach
    void createQueues() {
        artemis.create(ORDERS, ORDERS, "");
        vpn.endpoints().createEndpoint(QUEUE.kind(), QUEUE.name(), EndpointSettings.standard(QUEUE.kind()), List.of());
    }

    @AfterEach
    void stop() {
        warnings.close();
        broker.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClientTakesNeitherACopiedMessageNorAStagedOne(boolean staged) {
        if (staged) {
            vpn.transfers().hold(QUEUE);
        }
        publish("a", "b", "c");
        List<Delivery> received = new ArrayList<>();
        try (ConsumerFlow flow = bind(CLIENT);
                ConsumerSession session = flow.openSession()) {
            artemis.afterAppend = () -> Optional.ofNullable(receiveNow(session)).ifPresent(received::add);

            moveBack();
        }

        assertThat(received).isEmpty();
        assertThat(inArtemis()).containsExactly("a", "b", "c");
        assertThat(warnings.levels()).isEmpty();
    }

    @Test
    void anIdleConsumerOfManagementCodeStaysAndDoesNotDelayTheMove() {
        publish("a");
        try (ConsumerFlow flow = bind(MANAGEMENT)) {
            moveBack();

            assertThat(inArtemis()).containsExactly("a");
            assertThat(flow.end()).isEmpty();
        }
    }

    @Test
    void managementCodeCannotTakeACopiedMessage() {
        publish("a", "b");
        List<Delivery> received = new ArrayList<>();
        List<Long> purged = new ArrayList<>();
        try (ConsumerFlow flow = bind(MANAGEMENT);
                ConsumerSession session = flow.openSession()) {
            artemis.afterAppend = () -> {
                purged.add(vpn.messages(QUEUE).delete(""));
                Optional.ofNullable(receiveNow(session)).ifPresent(received::add);
            };

            moveBack();
        }

        assertThat(purged).containsExactly(0L);
        assertThat(received).isEmpty();
        assertThat(inArtemis()).containsExactly("a", "b");
        assertThat(warnings.levels()).isEmpty();
    }

    @Test
    void anOverflowDoesNotDeadLetterACopiedMessage() {
        publish("a", "b", "c");
        artemis.afterAppend = () -> {
            EndpointSettings overflowing = EndpointSettings.standard(QUEUE.kind())
                    .with(EndpointAttributes.OVERFLOW_POLICY, OverflowPolicy.DISCARD_OLD)
                    .with(EndpointAttributes.MAX_SPOOL_BYTES, 1L);
            vpn.endpoints().changeEndpoint(QUEUE.kind(), QUEUE.name(), overflowing, -1);
            broker.runBackgroundTasks();
        };

        moveBack();

        assertThat(inArtemis()).containsExactly("a", "b", "c");
        assertThat(vpn.backlogs()).allMatch(backlog -> backlog.allMessages() == 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRemoteConsumerIsNamedAndKeepsWorking(boolean overHttp) {
        publish("a");
        BindRequest request = new BindRequest(QUEUE.kind(), QUEUE.name(), "till-7");
        try (ConsumerFlow flow =
                        broker.broker().redelivery().bindFlow(CLIENT, overHttp ? request.asHttpConsumer() : request);
                ConsumerSession session = overHttp ? flow.openSession() : openRemoteSession(flow)) {

            assertThatThrownBy(this::moveBack).hasMessageContainingAll("'till-7'", "queue 'orders'");

            assertThat(vpn.isEnabled()).isTrue();
            assertThat(inArtemis()).isEmpty();
            if (session instanceof RemoteSession remote) {
                remote.request(1, Receive.PUSH);
            }
            await("the message").until(() -> receiveNow(session), Objects::nonNull);
        }
    }

    @Test
    void theMoveBeginsOnceTheRemoteConsumerHasLeft() {
        publish("a");
        try (ConsumerFlow flow = bind(CLIENT)) {
            openRemoteSession(flow).close();
        }

        moveBack();

        assertThat(inArtemis()).containsExactly("a");
    }

    @Test
    void theMessagesOfAFailedCopyAreDeliveredInOrderAfterTheMoveIsReversed() {
        publish("a", "b");
        artemis.pointsUntilCrash = 2;
        assertThatThrownBy(this::moveBack).isInstanceOf(FakeArtemis.Crash.class);

        drain.step(new ArtemisDrain.Request(ArtemisDrain.Mode.FORWARD, Set.of(), false));

        try (ConsumerFlow flow = bind(CLIENT);
                ConsumerSession session = flow.openSession()) {
            assertThat(Objects.requireNonNull(receiveNow(session)).message().body())
                    .asString()
                    .isEqualTo("a");
        }
    }

    private ConsumerSession openRemoteSession(ConsumerFlow flow) {
        return new RoutedConnection().openSession(flow);
    }

    @Test
    void anOperatorWhoDisablesTheVpnForAMomentEndsNoFlow() {
        try (ConsumerFlow flow = bind(CLIENT)) {
            broker.administration().changeVpn(VpnSettings.DEFAULTS.with(VpnAttributes.ENABLED, false), -1);
            broker.administration().changeVpn(VpnSettings.DEFAULTS, -1);

            assertThat(broker.administration().flows(QUEUE.kind(), QUEUE.name()))
                    .hasSize(1);
            assertThat(flow.end()).isEmpty();
        }
    }

    private ConsumerFlow bind(Caller caller) {
        return broker.broker().redelivery().bindFlow(caller, new BindRequest(QUEUE.kind(), QUEUE.name(), "shop"));
    }

    private void publish(String... texts) {
        Stream.of(texts)
                .map(text -> Message.to(TopicName.queueTopic(QUEUE.name()))
                        .body(BodyKind.BYTES, text.getBytes(StandardCharsets.UTF_8))
                        .build())
                .forEach(message ->
                        broker.vpn().commit(WorkUnit.publishing(message)).orThrow());
    }

    private void moveBack() {
        ArtemisDrain.State state;
        do {
            state = drain.step(new ArtemisDrain.Request(ArtemisDrain.Mode.BACK, Set.of(QUEUE.name()), false))
                    .get(0)
                    .state();
        } while (state == ArtemisDrain.State.MOVING);
        assertThat(state).isEqualTo(ArtemisDrain.State.DONE);
    }

    private List<String> inArtemis() {
        return artemis.in(ORDERS).stream()
                .map(message -> new String(FakeArtemis.body(message), StandardCharsets.UTF_8))
                .toList();
    }
}
