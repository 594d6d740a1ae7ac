package io.reprise.broker.engine.change;

import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static io.reprise.broker.model.endpoint.EndpointKind.TOPIC_ENDPOINT;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.DefinitionTexts;
import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.SettableClock;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DurableSubscription;
import io.reprise.broker.model.delivery.DurableSubscription.Sharing;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an endpoint works without a setting, whoever creates it. Each subscribes to the topic {@code t}. */
class NewEndpointTest {
    private static final String VPN = "default";
    private static final Caller APPLICATION = Caller.application(VPN);
    private static final TopicFilter TOPIC = TopicFilter.of("t");

    private final SettableClock clock = new SettableClock();
    private final InMemoryBroker broker = InMemoryBroker.start(clock, settings -> settings);

    enum Origin {
        ADMINISTRATORS_QUEUE,
        ADMINISTRATORS_TOPIC_ENDPOINT,
        DEFINITIONS,
        CLIENTS_QUEUE,
        DECLARED_QUEUE,
        DURABLE_SUBSCRIPTION,
        SUBSCRIPTION_ON_A_DECLARED_TOPIC,
        TEMPORARY_SUBSCRIPTION
    }

    @AfterEach
    void close() {
        broker.close();
    }

    @ParameterizedTest
    @EnumSource
    void storesAndDeliversEveryMessage(Origin origin) {
        ConsumerFlow flow = bind(create(origin));

        for (int i = 0; i < 20; i++) {
            send(message("m" + i)).orThrow();
        }

        assertThat(drain(flow.openSession())).hasSize(20);
    }

    @ParameterizedTest
    @EnumSource
    void deliversNoExpiredMessage(Origin origin) {
        ConsumerFlow flow = bind(create(origin));
        for (int i = 0; i < 20; i++) {
            send(message("expired").ttlMillis(1_000)).orThrow();
        }
        send(message("lasting")).orThrow();

        clock.advance(Duration.ofSeconds(2));

        assertThat(drain(flow.openSession())).containsExactly("lasting");
    }

    @ParameterizedTest
    @EnumSource
    void aCancellationWaitsForTheOrderOfItsGroup(Origin origin) {
        ConsumerFlow flow = bind(create(origin));
        ConsumerSession first = flow.openSession();
        ConsumerSession second = flow.openSession();
        send(message("order 1").property("JMSXGroupID", "1")).orThrow();
        Delivery order = TestVpn.next(first);
        send(message("cancel 1").property("JMSXGroupID", "1")).orThrow();
        send(message("order 2").property("JMSXGroupID", "2")).orThrow();

        assertThat(drain(second)).containsExactly("order 2");

        acknowledge(order);
        assertThat(drain(second)).containsExactly("cancel 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"never", "when-queue-enabled", "always"})
    void aSendToAQueueWithoutIngressFails(String policy) {
        create(
                APPLICATION,
                EndpointSettings.defaults(QUEUE)
                        .with(Map.of("ingressEnabled", false, "rejectMsgToSenderOnDiscardBehavior", policy)));

        assertThat(send(Message.to(TopicName.queueTopic("e"))))
                .isInstanceOfSatisfying(CommitOutcome.Rejected.class, rejected -> {
                    assertThat(rejected.code()).isEqualTo(ErrorCode.INGRESS_DISABLED);
                    assertThat(rejected.toString()).contains("queue 'e'", "ingressEnabled=false");
                });
    }

    @Test
    void aDeclaredQueueDiffersOnlyInFiveSettings() {
        Map<String, Object> declared = EndpointSettings.standard(QUEUE).values().toMap();

        declared.entrySet()
                .removeAll(EndpointSettings.defaults(QUEUE).values().toMap().entrySet());

        assertThat(declared)
                .containsOnlyKeys(
                        "accessType", "permission", "respectMsgPriorityEnabled", "maxMsgSize", "maxRedelivery");
    }

    @Test
    void aDocumentOfVersionOneLeavesTheChangedDefaultsOfAnExistingEndpointAlone() {
        EndpointSettings old = EndpointSettings.defaults(QUEUE)
                .with(EndpointAttributes.RESPECT_TTL_ENABLED, false)
                .with(EndpointAttributes.EGRESS_ENABLED, false);
        create(Caller.management(VPN), old);
        String document =
                "{'definitionsVersion':%d,'msgVpns':[{'msgVpnName':'default','queues':[{'queueName':'e'%s}]}]}";

        assertThat(broker.broker()
                        .definitions()
                        .importDocument(DefinitionTexts.document(document.formatted(1, "")), DefinitionTexts.FAIL)
                        .problems())
                .isEmpty();
        assertThat(replace(document.formatted(1, ",'egressEnabled':true")))
                .isEqualTo(old.with(EndpointAttributes.EGRESS_ENABLED, true));
        assertThat(replace(document.formatted(2, ""))).isEqualTo(EndpointSettings.defaults(QUEUE));
    }

    private EndpointSettings replace(String document) {
        broker.broker().definitions().importDocument(DefinitionTexts.document(document), DefinitionTexts.REPLACE);
        return find(QUEUE, "e").settings();
    }

    private EndpointView create(Origin origin) {
        return switch (origin) {
            case ADMINISTRATORS_QUEUE -> create(Caller.management(VPN), EndpointSettings.defaults(QUEUE));
            case ADMINISTRATORS_TOPIC_ENDPOINT ->
                create(Caller.management(VPN), EndpointSettings.defaults(TOPIC_ENDPOINT));
            case DEFINITIONS -> {
                String queues = ",'queues':[{'queueName':'e','subscriptions':[{'subscriptionTopic':'t'}]}]";
                broker.broker().definitions().importDocument(DefinitionTexts.ofDefault(queues), DefinitionTexts.FAIL);
                yield find(QUEUE, "e");
            }
            case CLIENTS_QUEUE -> create(APPLICATION, EndpointSettings.clientCreated(QUEUE));
            case DECLARED_QUEUE -> create(APPLICATION, EndpointSettings.standard(QUEUE));
            case DURABLE_SUBSCRIPTION, SUBSCRIPTION_ON_A_DECLARED_TOPIC -> {
                boolean declared = origin != Origin.DURABLE_SUBSCRIPTION;
                broker.broker()
                        .routing()
                        .subscribe(APPLICATION, new DurableSubscription("e", TOPIC, "", Sharing.ANY, declared));
                yield find(TOPIC_ENDPOINT, "e");
            }
            case TEMPORARY_SUBSCRIPTION ->
                find(
                        TOPIC_ENDPOINT,
                        broker.broker()
                                .routing()
                                .createTemporary(APPLICATION, new TemporaryRequest.Subscription(TOPIC, "", false))
                                .name());
        };
    }

    private EndpointView create(Caller caller, EndpointSettings settings) {
        return endpoints(caller).createEndpoint(settings.kind(), "e", settings, List.of(TOPIC));
    }

    private EndpointView find(EndpointKind kind, String name) {
        return endpoints(Caller.management(VPN)).endpoint(kind, name).orElseThrow();
    }

    private VpnEndpoints endpoints(Caller caller) {
        return broker.broker().routing().endpoints(caller);
    }

    private ConsumerFlow bind(EndpointView endpoint) {
        return broker.broker()
                .redelivery()
                .bindFlow(APPLICATION, new BindRequest(endpoint.kind(), endpoint.name(), "consumer"));
    }

    private static MessageBuilder message(String text) {
        return Message.to(TopicName.of("t")).text(text);
    }

    private CommitOutcome send(MessageBuilder message) {
        return broker.broker().vpn(VPN).commit(WorkUnit.publishing(message.build()));
    }

    private List<String> drain(ConsumerSession session) {
        List<String> texts = new ArrayList<>();
        for (Delivery next = session.take(Duration.ZERO); next != null; next = session.take(Duration.ZERO)) {
            texts.add(new String(next.message().body(), StandardCharsets.UTF_8));
            session.present(next);
            acknowledge(next);
        }
        return texts;
    }

    private void acknowledge(Delivery delivery) {
        broker.broker().vpn(VPN).commit(WorkUnit.acknowledging(delivery)).orThrow();
    }
}
