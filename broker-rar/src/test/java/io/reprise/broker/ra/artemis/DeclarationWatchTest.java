package io.reprise.broker.ra.artemis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.object.DivertAttributes;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.settings.AttributeValues;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.artemis.ArtemisConfiguration;
import io.reprise.broker.model.spi.artemis.ArtemisConfiguration.Divert;
import io.reprise.broker.model.spi.artemis.ArtemisConfiguration.JmsQueue;
import io.reprise.broker.model.spi.declaration.PausedDestinations;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The way from a server's configuration to the real engine. */
@Tag("no-linked-rerun")
class DeclarationWatchTest {
    private static final String VPN = Broker.DEFAULT_VPN;
    private static final ObjectName COPY = ObjectName.of(ObjectKind.DIVERT, "copy");
    private static final Caller EVE = Caller.client(VPN, new ClientIdentity("eve", ClientIdentity.IN_SERVER, false));

    private final Map<String, String> root =
            new HashMap<>(Map.of("dead-letter-address", "jms.queue.DLQ", "expiry-address", "jms.queue.ExpiryQueue"));
    private final List<Divert> diverts = new ArrayList<>();
    private InMemoryBroker broker = InMemoryBroker.start();
    private boolean running = true;
    private boolean readable = true;
    private int modelVersion;
    private Set<String> paused = Set.of();
    private DeclarationWatch watch = watch(true);

    @AfterEach
    void close() {
        broker.close();
    }

    private DeclarationWatch watch(boolean replaceMode) {
        return new DeclarationWatch(
                broker.broker(),
                () -> Optional.of(List.of(configuration())).filter(any -> running),
                () -> List.of(modelVersion),
                replaceMode,
                InstantSource.system());
    }

    private ArtemisConfiguration configuration() {
        if (!readable) {
            throw new IllegalStateException("no such field");
        }
        return new ArtemisConfiguration(
                Map.of("#", Map.copyOf(root)),
                List.of(new JmsQueue("orders", "", true)),
                List.of("news"),
                List.copyOf(diverts),
                List.of());
    }

    private void configure(String attribute, String value) {
        root.put(attribute, value);
        watch.runOnce(true);
    }

    private AdministrationSpi administration() {
        return broker.broker().administration(VPN);
    }

    private VpnEndpoints endpoints() {
        return broker.broker().routing().endpoints(Caller.management(VPN));
    }

    private EndpointSettings orders() {
        return endpoints().endpoint(EndpointKind.QUEUE, "orders").orElseThrow().settings();
    }

    private List<String> alarms() {
        return broker.broker().shared(Alarms.class, Alarms::new).list(VPN).stream()
                .filter(alarm -> alarm.code() == AlarmCode.SETTING_NOT_HONOURED
                        && alarm.cleared().isEmpty())
                .map(AlarmView::subject)
                .toList();
    }

    @Test
    void declaredQueuesExistAndFollowTheConfiguration() {
        configure("max-delivery-attempts", "3");
        assertThat(orders().maxRedelivery()).isEqualTo(3);
        assertThat(orders().expiryMsgQueue()).contains(EndpointName.of("ExpiryQueue"));
        broker.broker()
                .vpn(VPN)
                .commit(WorkUnit.publishing(
                        Message.to(TopicName.queueTopic("DLQ")).build()))
                .orThrow();
        assertThat(endpoints().endpointStatistics(EndpointKind.QUEUE, "DLQ").spooledMsgCount())
                .isOne();

        root.remove("max-delivery-attempts");
        endpoints().deleteEndpoint(EndpointKind.QUEUE, "ExpiryQueue");
        watch.runOnce(true);

        assertThat(orders().maxRedelivery()).isEqualTo(10);
        assertThat(endpoints().endpoint(EndpointKind.QUEUE, "ExpiryQueue")).isPresent();
        assertThat(alarms()).isEmpty();
    }

    @Test
    void administratorsValuesWinAlsoAfterARestart() {
        configure("redelivery-delay", "100");
        endpoints()
                .changeEndpoint(EndpointKind.QUEUE, "orders", orders().with(EndpointAttributes.MAX_REDELIVERY, 7L), -1);
        administration().confirmSettings(EndpointKind.QUEUE, "orders", Set.of("redeliveryDelayInitialInterval"));
        broker = broker.restarted();
        watch = watch(true);

        root.put("redelivery-delay", "200");
        configure("max-delivery-attempts", "3");

        assertThat(orders().toMap())
                .contains(
                        entry("maxRedelivery", 7L),
                        entry("redeliveryDelayInitialInterval", 100L),
                        entry("redeliveryDelayMaxInterval", 2_000L));
        assertThat(administration().settingSources(EndpointKind.QUEUE, "orders"))
                .contains(
                        entry("maxRedelivery", "administrator"),
                        entry("redeliveryDelayMaxInterval", "address-setting #"),
                        entry("accessType", "declaration"),
                        entry("maxTtl", "default"));
        assertThat(alarms()).isEmpty();
    }

    @Test
    void existingQueueKeepsItsSettingsAndRaisesAnAlarmUntilAnAdministratorDecides() {
        EndpointSettings before = broker.broker()
                .routing()
                .endpoints(Caller.application(VPN))
                .createEndpoint(EndpointKind.QUEUE, "orders", EndpointSettings.standard(EndpointKind.QUEUE), List.of())
                .settings();

        configure("max-delivery-attempts", "3");

        assertThat(orders()).isEqualTo(before);
        assertThat(alarms()).containsExactly("address-setting #: maxRedelivery=3");
        administration().confirmSettings(EndpointKind.QUEUE, "orders", Set.of("maxRedelivery"));
        watch.runOnce(true);
        assertThat(alarms()).isEmpty();
    }

    @Test
    void refusedChangeRaisesAnAlarmAndDoesNotHoldUpOthers() {
        watch.runOnce(true);
        endpoints()
                .createEndpoint(
                        EndpointKind.QUEUE,
                        "retry",
                        EndpointSettings.defaults(EndpointKind.QUEUE).with(EndpointAttributes.DEAD_MSG_QUEUE, "orders"),
                        List.of());

        configure("dead-letter-address", "jms.queue.retry");

        assertThat(orders().deadMsgQueue()).contains(EndpointName.DEAD_MESSAGE_QUEUE);
        assertThat(endpoints()
                        .endpoint(EndpointKind.QUEUE, "ExpiryQueue")
                        .orElseThrow()
                        .settings()
                        .deadMsgQueue())
                .contains(EndpointName.of("retry"));
        assertThat(alarms()).containsExactly("address-setting #: deadMsgQueue=retry");
    }

    @Test
    void subscriptionsOnADeclaredTopicFollowIt() {
        root.put("max-delivery-attempts", "3");
        watch.prepareTopic(VPN, "jms.topic.news");
        String name = broker.broker()
                .routing()
                .createTemporary(
                        Caller.application(VPN),
                        new TemporaryRequest.Subscription(TopicFilter.of("jms.topic.news"), "", false))
                .name();
        Supplier<Integer> limit = () -> endpoints()
                .endpoint(EndpointKind.TOPIC_ENDPOINT, name)
                .orElseThrow()
                .settings()
                .maxRedelivery();
        assertThat(limit.get()).isEqualTo(3);

        configure("max-delivery-attempts", "4");

        assertThat(limit.get()).isEqualTo(4);
    }

    @Test
    void divertLastsAsLongAsItsDeclarationUnlessAnAdministratorChangedIt() {
        Divert copy = new Divert("copy", "jms.queue.orders", "jms.queue.audit", "", false, "");
        diverts.add(copy);
        watch.runOnce(false);
        diverts.clear();
        running = false;
        watch.runOnce(true);
        assertThat(administration().objects().find(COPY))
                .as("while Artemis stops")
                .isPresent();
        running = true;
        watch.runOnce(false);
        assertThat(administration().objects().find(COPY)).isEmpty();

        diverts.add(copy);
        watch.runOnce(false);
        AttributeValues declared =
                administration().objects().find(COPY).orElseThrow().values();
        administration().objects().change(COPY, declared.with(DivertAttributes.ENABLED, false), -1);
        configure("max-delivery-attempts", "4");

        assertThat(administration().objects().find(COPY).orElseThrow().values().get(DivertAttributes.ENABLED))
                .isFalse();
    }

    @Test
    void deletedDivertReturnsWhileItIsDeclared() {
        diverts.add(new Divert("copy", "jms.queue.orders", "jms.queue.audit", "", false, ""));
        watch.runOnce(true);
        administration().objects().delete(COPY, -1);

        watch.runOnce(true);

        assertThat(administration().objects().find(COPY)).isPresent();
    }

    @Test
    void administratorsQuotaWinsOverALaterSizeLimit() {
        watch.runOnce(true);
        endpoints().changeEndpoint(EndpointKind.QUEUE, "orders", orders().with(Map.of("maxMsgSpoolUsage", 7)), -1);
        root.put("address-full-policy", "FAIL");

        configure("max-size-bytes", "1000");

        assertThat(orders().maxSpoolBytes()).isEqualTo(7_000_000);
        assertThat(alarms()).isEmpty();
    }

    /** A PUT of the queue DLQ must create that queue, not replace the settings of the dead message queue. */
    @Test
    void onlyClientsFindTheDeadMessageQueueUnderItsAlias() {
        watch.runOnce(true);

        assertThat(broker.broker().routing().endpoints(Caller.application(VPN)).endpoint(EndpointKind.QUEUE, "DLQ"))
                .isPresent();
        assertThat(endpoints().endpoint(EndpointKind.QUEUE, "DLQ")).isEmpty();
    }

    @Test
    void aliasDoesNotBypassARuleForTheDeadMessageQueue() {
        watch.runOnce(true);
        ObjectKind exception = ObjectKind.PUBLISH_TOPIC_EXCEPTION;
        administration()
                .objects()
                .create(
                        new ObjectName(exception, "default", "#P2P/QUE/#DEAD_MSG_QUEUE"),
                        exception.attributes().defaults());
        WorkUnit send =
                WorkUnit.publishing(Message.to(TopicName.queueTopic("DLQ")).build());

        assertThatThrownBy(() ->
                        broker.broker().routing().connect(EVE).commit(send).orThrow())
                .hasMessageContaining("ACL profile");
    }

    /** Both collect the messages of destinations that the user may not read. */
    @ParameterizedTest
    @ValueSource(strings = {"DLQ", "ExpiryQueue"})
    void stockQueuesAreOpenOnlyToTheServersApplications(String queue) {
        watch.runOnce(true);

        assertThat(broker.broker()
                        .redelivery()
                        .browse(Caller.application(VPN), EndpointKind.QUEUE, queue, "")
                        .next())
                .isNull();
        assertThatThrownBy(() -> broker.broker()
                        .redelivery()
                        .browse(EVE, EndpointKind.QUEUE, queue, "")
                        .next())
                .hasMessageContaining("no-access");
    }

    @Test
    void nodesWithDifferentConfigurationsDoNotUndoEachOther() {
        configure("max-delivery-attempts", "3");
        ArtemisConfiguration other =
                new ArtemisConfiguration(Map.of(), configuration().queues(), List.of(), List.of(), List.of());
        new DeclarationWatch(broker.broker(), () -> Optional.of(List.of(other)), List::of, true, InstantSource.system())
                .runOnce(true);

        watch.runOnce(true);

        assertThat(orders().maxRedelivery()).isEqualTo(10);
        assertThat(alarms()).contains("address-setting #: maxRedelivery=3");
    }

    @Test
    void besideArtemisOnlyAUsedQueueIsCreatedAndReported() {
        watch = watch(false);
        configure("slow-consumer-threshold", "5");
        assertThat(endpoints().endpoint(EndpointKind.QUEUE, "orders")).isEmpty();
        assertThat(alarms()).isEmpty();
        root.put("max-delivery-attempts", "3");

        watch.createQueue(VPN, "orders");
        watch.runOnce(true);

        assertThat(orders().maxRedelivery()).isEqualTo(3);
        assertThat(alarms()).containsExactly("address-setting #: slow-consumer-threshold=5");
    }

    @Test
    void besideArtemisAQuickCheckReadsOnlyAfterTheModelHasChanged() {
        watch = watch(false);
        watch.createQueue(VPN, "orders");
        watch.runOnce(false);
        root.put("max-delivery-attempts", "3");

        watch.runOnce(false);
        assertThat(orders().maxRedelivery()).isEqualTo(10);

        modelVersion++;
        watch.runOnce(false);
        assertThat(orders().maxRedelivery()).isEqualTo(3);
    }

    @Test
    void besideArtemisAFailedReadIsRepeatedAtEveryCheck() {
        watch = watch(false);
        watch.runOnce(false);
        readable = false;
        modelVersion++;

        IntStream.range(0, 10).forEach(check -> watch.runOnce(false));
        assertThat(alarms()).containsExactly("configuration");

        readable = true;
        watch.runOnce(true);
        assertThat(alarms()).isEmpty();
    }

    @Test
    void configurationThatStaysUnreadableRaisesAnAlarm() {
        readable = false;

        IntStream.range(0, 10).forEach(check -> watch.runOnce(false));

        assertThat(alarms()).containsExactly("configuration");
    }

    private void pauseInArtemis(PauseWatch pauses, String... addresses) {
        paused = Set.of(addresses);
        pauses.runOnce();
    }

    private PauseWatch pauseWatch() {
        return new PauseWatch(broker.broker(), () -> Optional.of(paused));
    }

    private void setEgress(boolean enabled) {
        endpoints()
                .changeEndpoint(
                        EndpointKind.QUEUE, "orders", orders().with(EndpointAttributes.EGRESS_ENABLED, enabled), -1);
    }

    @Test
    void aPauseOutlastsAChangeOfSettingsAndEndsWhenArtemisRestartsWithoutIt() {
        watch.runOnce(true);

        pauseInArtemis(pauseWatch(), "jms.queue.orders");
        configure("max-delivery-attempts", "3");
        broker = broker.restarted();
        assertThat(orders().egressEnabled()).isFalse();

        pauseInArtemis(pauseWatch());
        assertThat(orders().egressEnabled()).isTrue();
    }

    @Test
    void artemisDoesNotUndoAnAdministratorsPauseOrResume() {
        watch.runOnce(true);
        PauseWatch pauses = pauseWatch();
        setEgress(false);
        pauseInArtemis(pauses, "jms.queue.orders");
        pauseInArtemis(pauses);
        assertThat(orders().egressEnabled()).isFalse();

        setEgress(true);
        pauseInArtemis(pauses, "jms.queue.orders");
        administration().followPauses("another", PausedDestinations.NONE, PausedDestinations.NONE);
        assertThat(orders().egressEnabled()).isFalse();

        setEgress(true);
        pauseInArtemis(pauses, "jms.queue.orders", "jms.queue.DLQ");
        assertThat(orders().egressEnabled()).isTrue();
    }

    private void pauseThroughTheManagementAddress(boolean pause) {
        administration().setPaused(Caller.management(VPN), EndpointKind.QUEUE, "orders", pause);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPauseThroughTheManagementAddressOutlastsARestart(boolean artemisPausedFirst) {
        watch.runOnce(true);
        if (artemisPausedFirst) {
            pauseInArtemis(pauseWatch(), "jms.queue.orders");
        }
        pauseThroughTheManagementAddress(true);

        broker = broker.restarted();
        watch(true).runOnce(true);
        pauseInArtemis(pauseWatch());
        assertThat(orders().egressEnabled()).isFalse();

        pauseThroughTheManagementAddress(false);
        assertThat(orders().egressEnabled()).isTrue();
    }

    @Test
    void aRedeploymentPausesAQueueAgainThatIsStillPausedInArtemis() {
        watch.runOnce(true);
        pauseInArtemis(pauseWatch(), "jms.queue.orders");
        pauseThroughTheManagementAddress(false);
        assertThat(orders().egressEnabled()).isTrue();

        broker = broker.restarted();
        watch(true).runOnce(true);
        pauseInArtemis(pauseWatch(), "jms.queue.orders");

        assertThat(orders().egressEnabled()).isFalse();
    }

    @Test
    void theManagementAddressEndsAPauseOfArtemisButNotTheReverse() {
        watch.runOnce(true);
        PauseWatch pauses = pauseWatch();
        pauseThroughTheManagementAddress(true);
        pauseInArtemis(pauses, "jms.queue.orders");
        pauseInArtemis(pauses);
        assertThat(orders().egressEnabled()).isFalse();

        pauseThroughTheManagementAddress(false);
        pauseInArtemis(pauses, "jms.queue.orders");
        assertThat(orders().egressEnabled()).isFalse();

        pauseThroughTheManagementAddress(false);
        pauseInArtemis(pauses, "jms.queue.orders", "jms.queue.DLQ");
        assertThat(orders().egressEnabled()).isTrue();
    }
}
