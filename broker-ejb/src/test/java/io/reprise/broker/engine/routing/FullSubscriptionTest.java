package io.reprise.broker.engine.routing;

import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static io.reprise.broker.model.endpoint.EndpointKind.TOPIC_ENDPOINT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.OverLink;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DurableSubscription;
import io.reprise.broker.model.delivery.DurableSubscription.Sharing;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.RoutingSpi;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.artemis.ArtemisConfiguration;
import io.reprise.broker.model.spi.artemis.ConfigurationMapping;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Caller;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A confirmed message reaches every subscription, or the MQTT session that misses it ends. The queue {@code other} subscribes too. */
class FullSubscriptionTest {
    private static final String VPN = "default";
    private static final String SESSION = EndpointName.ofMqttSession("device").text();
    private static final TopicFilter TOPIC = TopicFilter.of("news");
    private static final Map<String, ?> ROOM_FOR_ONE = Map.of("maxMsgSpoolBytes", 1_000);
    private static final BranchId BRANCH = new BranchId(1, new byte[1], new byte[1]);

    enum Origin {
        DURABLE,
        SHARED_DURABLE,
        TEMPORARY,
        SHARED_TEMPORARY,
        BEAN,
        ADMINISTRATOR
    }

    enum Commit {
        PLAIN,
        XA,
        SHARED
    }

    @Nested
    class OnTheOwner extends Rules {}

    @Nested
    @OverLink
    class OnAnotherNode extends Rules {}

    abstract static class Rules {
        private final InMemoryBroker broker = InMemoryBroker.start();

        Rules() {
            createQueue("other", Map.of());
        }

        @AfterEach
        void close() {
            broker.close();
        }

        @ParameterizedTest
        @EnumSource
        void aSubscriptionWithoutRoomFailsTheSendWhoeverCreatedIt(Origin origin) {
            limitTheVpn();
            String name = subscribe(origin);
            send(Commit.PLAIN, TOPIC.text(), 600_000);

            assertThatThrownBy(() -> send(Commit.PLAIN, TOPIC.text(), 600_000))
                    .hasMessageContainingAll(
                            "topic endpoint '" + name + "' refused", "consume or delete its 1 waiting message");
        }

        @ParameterizedTest
        @EnumSource
        void aFullSubscriptionFailsEachKindOfTransaction(Commit commit) {
            change(subscribe(Origin.DURABLE), ROOM_FOR_ONE);
            send(commit);

            assertThatThrownBy(() -> send(commit))
                    .hasMessageContainingAll(
                            "topic endpoint 's' refused",
                            "consume or delete its messages, or raise maxMsgSpoolBytes",
                            "rejectMsgToSenderOnDiscardBehavior=never");

            assertThat(spooled(QUEUE, "other")).isOne();
            administration().purge(TOPIC_ENDPOINT, "s");
            send(commit);
            assertThat(spooled(TOPIC_ENDPOINT, "s")).isOne();
        }

        @ParameterizedTest
        @CsvSource({"maxMsgSize, 10, maxMsgSize=10", "ingressEnabled, false, ingressEnabled=true"})
        void anyOtherReasonFailsTheSendToo(String attribute, String value, String allowed) {
            Map<String, ?> refusing = Map.of(attribute, value.equals("false") ? false : Long.valueOf(value));
            change(subscribe(Origin.DURABLE), refusing);
            assertThatThrownBy(() -> send(Commit.PLAIN)).hasMessageContainingAll("'s' refused", allowed);

            administration().deleteEndpoint(TOPIC_ENDPOINT, "s", -1);
            createQueue("subscribed", refusing);
            assertThatThrownBy(() -> send(Commit.PLAIN)).hasMessageContainingAll("'subscribed' refused", allowed);
        }

        @Test
        void aConsumerThatPublishesToItsOwnFullSubscriptionCanWorkItOff() {
            change(subscribe(Origin.DURABLE), ROOM_FOR_ONE);
            send(Commit.PLAIN);
            VpnSpi vpn = broker.broker().vpn(VPN);
            ConsumerSession session = broker.broker()
                    .redelivery()
                    .bindFlow(Caller.management(VPN), new BindRequest(TOPIC_ENDPOINT, "s", "bean"))
                    .openSession();
            Delivery input = Objects.requireNonNull(session.take(TestVpn.SOON));

            assertThat(vpn.commit(WorkUnit.acknowledging(input).publish(TestVpn.message("news", "x".repeat(2_100)))))
                    .isInstanceOf(CommitOutcome.Rejected.class);
            vpn.commit(WorkUnit.acknowledging(input).publish(TestVpn.message("news", "x".repeat(1_100))))
                    .orThrow();

            assertThat(spooled(TOPIC_ENDPOINT, "s")).isOne();
        }

        @ParameterizedTest
        @CsvSource({"DURABLE, raise maxMsgSpoolBytes", "BEAN, let its consumers catch up"})
        void aDeclaredTopicSkipsItsSubscriptionOnlyWithDrop(Origin origin, String remedy) {
            declare("FAIL");
            String name = subscribe(origin);
            send(Commit.PLAIN);
            assertThatThrownBy(() -> send(Commit.PLAIN)).hasMessageContainingAll(name, remedy);

            declare("DROP");
            send(Commit.PLAIN);

            assertThat(spooled(TOPIC_ENDPOINT, name)).isOne();
            assertThat(spooled(QUEUE, "other")).isEqualTo(2);
        }

        @ParameterizedTest
        @EnumSource
        void aFullMqttSessionIsEndedBeforeTheSendIsConfirmed(Commit commit) {
            createQueue(SESSION, ROOM_FOR_ONE);
            send(commit);
            assertThat(endedQueues()).isEmpty();

            send(commit);
            broker.reopen(VPN);

            assertThat(spooled(QUEUE, "other")).isEqualTo(2);
            assertThat(endedQueues()).containsExactly(SESSION);
            assertThat(administration().sessionRecords().ids()).isEmpty();
        }

        @Test
        void anEndedMqttSessionGetsNothingAfterItsGap() {
            createQueue(SESSION, ROOM_FOR_ONE);
            send(Commit.PLAIN);
            send(Commit.PLAIN);
            administration().purge(QUEUE, SESSION);

            send(Commit.PLAIN);

            assertThat(spooled(QUEUE, SESSION)).isZero();
        }

        @Test
        void aSendThatFailsAnywayOrNamesTheQueueEndsNoMqttSession() {
            createQueue(SESSION, ROOM_FOR_ONE);
            change(subscribe(Origin.DURABLE), ROOM_FOR_ONE);
            send(Commit.PLAIN);

            assertThatThrownBy(() -> send(Commit.PLAIN)).hasMessageContaining("'s' refused");
            assertThatThrownBy(() -> send(Commit.PLAIN, "#P2P/QUE/" + SESSION, 600))
                    .hasMessageContaining(SESSION + "' refused");

            assertThat(endedQueues()).isEmpty();
        }

        @ParameterizedTest
        @CsvSource({"true", "false"})
        void atTheQuotaOfTheVpnOnlyTheSessionThatTakesTheMostEnds(boolean takesTheMost) {
            limitTheVpn();
            administration().createEndpoint(QUEUE, "stalled", TestVpn.queue(), TestVpn.filters("stalled"));
            createQueue(SESSION, Map.of());
            send(Commit.PLAIN);
            send(Commit.PLAIN, takesTheMost ? TOPIC.text() : "stalled", 999_000);

            if (takesTheMost) {
                send(Commit.PLAIN);
            } else {
                assertThatThrownBy(() -> send(Commit.PLAIN)).hasMessageContaining("'stalled' takes the most");
            }

            assertThat(endedQueues()).hasSize(takesTheMost ? 1 : 0);
        }

        private void limitTheVpn() {
            administration().deleteEndpoint(QUEUE, "other", -1);
            administration().changeVpn(VpnSettings.DEFAULTS.with(Map.of("maxMsgSpoolUsage", 1)), -1);
        }

        private String subscribe(Origin origin) {
            RoutingSpi routing = broker.broker().routing();
            Caller caller = Caller.application(VPN);
            return switch (origin) {
                case DURABLE, SHARED_DURABLE -> {
                    Sharing sharing = origin == Origin.DURABLE ? Sharing.UNSHARED : Sharing.SHARED;
                    routing.subscribe(caller, new DurableSubscription("s", TOPIC, "", sharing, true));
                    yield "s";
                }
                case TEMPORARY, BEAN ->
                    routing.createTemporary(caller, new TemporaryRequest.Subscription(TOPIC, "", origin == Origin.BEAN))
                            .name();
                case SHARED_TEMPORARY ->
                    routing.createTemporary(caller, new TemporaryRequest.SharedSubscription("s", TOPIC, ""))
                            .name();
                case ADMINISTRATOR -> {
                    EndpointSettings settings =
                            EndpointSettings.defaults(TOPIC_ENDPOINT).with(Map.of("ingressEnabled", true));
                    yield administration()
                            .createEndpoint(TOPIC_ENDPOINT, "s", settings, List.of(TOPIC))
                            .name();
                }
            };
        }

        private void declare(String policy) {
            var artemis = new ArtemisConfiguration(
                    Map.of("#", Map.of("max-size-bytes", "1000", "address-full-policy", policy)),
                    List.of(),
                    List.of(TOPIC.text()),
                    List.of(),
                    List.of());
            administration()
                    .declare(
                            new ConfigurationMapping(List.of(artemis), address -> TOPIC.text()).declarations(policy),
                            Set.of());
        }

        private void send(Commit commit) {
            send(commit, TOPIC.text(), 600);
        }

        private void send(Commit commit, String topic, int bytes) {
            VpnSpi vpn = broker.broker().vpn(VPN);
            WorkUnit unit = WorkUnit.publishing(TestVpn.message(topic, "x".repeat(bytes)));
            switch (commit) {
                case PLAIN -> vpn.commit(unit).orThrow();
                case XA -> {
                    vpn.prepare(BRANCH, unit).orThrow();
                    vpn.commitPrepared(BRANCH).orThrow();
                }
                case SHARED -> {
                    SlotLease lease = vpn.leaseSlot(unit);
                    assertThat(broker.store(VPN).slotTable().write(lease)).isTrue();
                    broker.store(VPN).slotTable().commit(lease);
                    vpn.completeSlot(lease.id(), true).await().orThrow();
                }
            }
        }

        private void createQueue(String name, Map<String, ?> attributes) {
            administration().createEndpoint(QUEUE, name, TestVpn.queue().with(attributes), List.of(TOPIC));
        }

        private void change(String subscription, Map<String, ?> attributes) {
            EndpointSettings before = administration()
                    .endpoint(TOPIC_ENDPOINT, subscription)
                    .orElseThrow()
                    .settings();
            administration().changeEndpoint(TOPIC_ENDPOINT, subscription, before.with(attributes), -1);
        }

        private long spooled(EndpointKind kind, String name) {
            return administration().endpointStatistics(kind, name).spooledMsgCount();
        }

        private List<String> endedQueues() {
            return administration().sessionRecords().endedQueues();
        }

        private AdministrationSpi administration() {
            return broker.administration();
        }
    }
}
