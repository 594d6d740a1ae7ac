package io.reprise.broker.ra.inbound;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.delivery.DurableSubscription;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.model.management.EndpointAdministration;
import io.reprise.broker.model.spi.management.ActivationState;
import io.reprise.broker.model.spi.management.ActivationView;
import io.reprise.broker.model.spi.management.Activations;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.ra.artemis.ArtemisSnapshot;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.EngineAccess;
import io.reprise.broker.ra.fake.ManualAdapterExecutor;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.ObservedVpn;
import io.reprise.broker.ra.fake.TestContainer;
import io.reprise.broker.ra.fake.TestTransactions;
import io.reprise.broker.ra.inbound.destination.DestinationResolver;
import io.reprise.broker.ra.inbound.settings.ActivationSettings;
import io.reprise.broker.ra.jms.ConnectionSettings;
import io.reprise.broker.ra.jms.RepriseConnection;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.naming.NameNotFoundException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Beans configured for Artemis, on the real engine. */
class BeanSettingsTest {
    private static final String DURABLE = " destinationType=Topic subscriptionDurability=Durable subscriptionName=s";

    @RegisterExtension
    private final ObservedBroker broker = new ObservedBroker();

    private final ObservedVpn vpn = broker.vpn("default");
    private final Alarms alarms = broker.shared(Alarms.class, Alarms::new);
    private final ManualAdapterExecutor executor = new ManualAdapterExecutor(broker);
    private final EngineAccess engine = new EngineAccess(executor, () -> broker::spi);
    private final Map<String, Object> jndi = new HashMap<>();
    private final InboundDelivery inbound = new InboundDelivery(
            new AdapterEnvironment(engine, executor, TestTransactions.server(), InstantSource.system()), this::lookup);
    private final TestContainer bean = new TestContainer(TestTransactions.manager(), message -> {});

    @BeforeEach
    void start() {
        jndi.put("java:/orders", (Queue) () -> "orders");
        engine.open();
    }

    @ParameterizedTest
    @CsvSource({
        "subscriptionDurability=Durable, the destination is a queue",
        "subscriptionDurability=Non-Durable, treated as",
        "shareSubscriptions=true, subscriptionName is not set",
        "shareSubscriptions=true subscriptionName=s, the destination is a queue",
        "destination=other, destinationLookup is set",
        "useJNDI=false, treated as",
        "maxSession=0, treated as",
        "useDLQ=false dLQMaxResent=3, useDLQ is false",
        "dLQPassword=secret, ***"
    })
    void settingsThatArtemisToleratesCauseOnlyAWarning(String properties, String warning) throws Exception {
        ActivationSettings settings =
                deploy("destinationLookup=java:/orders " + properties).settings();

        assertThat(states()).containsExactly(ActivationState.RUNNING);
        assertThat(requireNonNull(vpn.queue("orders")).openFlows()).isEqualTo(1);
        assertThat(new DestinationResolver(this::lookup).resolve(settings).warnings(settings))
                .singleElement()
                .asString()
                .contains(warning);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "maxSession=many",
                "messageSelector=(",
                "destinationType=Topic",
                "accessType=any",
                "dLQMaxResent=x"
            })
    void reportsInvalidSettingsWithoutFailingTheDeployment(String property) throws Exception {
        RepriseActivationSpec spec = deploy("destination=java:/orders " + property);

        assertThat(states()).containsExactly(ActivationState.GIVEN_UP);
        assertThat(broker.health("adapter").up()).isFalse();
        assertThat(details(AlarmCode.ACTIVATION_INVALID)).contains(property.substring(0, property.indexOf('=')));

        inbound.deactivate(bean, spec);
        assertThat(states()).isEmpty();
        assertThat(broker.health("adapter").up()).isTrue();
        assertThat(details(AlarmCode.ACTIVATION_INVALID)).isEmpty();
    }

    @Test
    void secondBeanStandsByUntilTheQueueBecomesNonExclusive() throws Exception {
        deploy("destination=java:/orders autoCreate=true messageSelector=k='a'");
        deploy("destination=java:/orders messageSelector=k='b'");
        assertThat(states()).containsExactly(ActivationState.RUNNING, ActivationState.STANDBY);
        assertThat(lastReason()).contains("another consumer", "accessType").doesNotContain("partition", "egress");

        deploy("destination=java:/orders accessType=non-exclusive");

        assertThat(states()).hasSize(3).containsOnly(ActivationState.RUNNING);
    }

    @Test
    void aBeanOnStandbyNamesTheCurrentCause() throws Exception {
        EndpointAdministration endpoints = broker.spi().routing().endpoints(Caller.management("default"));
        EndpointSettings settings = EndpointSettings.clientCreated(EndpointKind.QUEUE)
                .with(Map.of("accessType", "non-exclusive", "partitionCount", 1));
        endpoints.createEndpoint(EndpointKind.QUEUE, "orders", settings, List.of());
        deploy("destination=java:/orders");
        deploy("destination=java:/orders");
        assertThat(states()).containsExactly(ActivationState.RUNNING, ActivationState.STANDBY);
        assertThat(lastReason()).contains("partitions").doesNotContain("exclusive", "egress");

        endpoints.changeEndpoint(EndpointKind.QUEUE, "orders", settings.with(Map.of("egressEnabled", false)), -1);

        assertThat(states()).containsOnly(ActivationState.STANDBY);
        assertThat(lastReason()).contains("egressEnabled").doesNotContain("consumer");
    }

    private String lastReason() {
        List<ActivationView> all =
                broker.shared(Activations.class, Activations::new).list();
        return all.get(all.size() - 1).reason();
    }

    @ParameterizedTest
    @CsvSource({
        "useDLQ=true, 0, 10, #DEAD_MSG_QUEUE",
        "useDLQ=true, 3, 3, #DEAD_MSG_QUEUE",
        "dLQMaxResent=1 dLQJNDIName=queue/DLQ, 3, 2, #DEAD_MSG_QUEUE",
        "dLQJNDIName=java:/orders, 0, 10, orders"
    })
    void appliesTheDeadLetterProperties(String properties, int endpointLimit, int limit, String target)
            throws Exception {
        vpn.createQueue("q").set("maxRedelivery", endpointLimit);

        deploy("destination=q " + properties);

        EndpointSettings settings = requireNonNull(vpn.queue("q")).view().settings();
        assertThat(requireNonNull(vpn.queue("q"))
                        .binds()
                        .get(0)
                        .redelivery()
                        .maxRedelivery()
                        .orElse(settings.maxRedelivery()))
                .isEqualTo(limit);
        assertThat(settings.deadMsgQueue()).contains(EndpointName.of(target));
    }

    @ParameterizedTest
    @CsvSource({
        "destination=news, news, 1, RUNNING",
        "destination=sport, sport, 0, RUNNING",
        "destination=news messageSelector=k=1, news, 0, RUNNING",
        "destination=java:/topic/NotBoundYet, news, 0, WAITING"
    })
    void recreatesADurableSubscriptionOnlyIfItChanged(
            String properties, String topic, int delivered, ActivationState state) throws Exception {
        inbound.deactivate(bean, deploy("destination=news" + DURABLE));
        publish("news");

        deploy(properties + DURABLE);

        assertThat(states()).containsExactly(state);
        assertThat(requireNonNull(vpn.topicEndpoint("s")).view().subscriptions())
                .containsExactly(TopicFilter.of(topic));
        assertThat(bean.calls()).filteredOn("onMessage"::equals).hasSize(delivered);
    }

    @ParameterizedTest
    @CsvSource({"sport, ''", "news, JMSPriority > 0"})
    void aBeanThatBindsAgainKeepsASubscriptionThatWasChangedMeanwhile(String topic, String selector) throws Exception {
        deploy("destination=news" + DURABLE);
        vpn.reopen();
        broker.spi()
                .routing()
                .subscribe(
                        Caller.management("default"),
                        new DurableSubscription(
                                "s", TopicFilter.of(topic), selector, DurableSubscription.Sharing.ANY, true));
        publish(topic);

        executor.elapseDelays();
        executor.runAll();

        assertThat(requireNonNull(vpn.topicEndpoint("s")).readyCount()).isEqualTo(1);
        assertThat(states()).containsExactly(ActivationState.WAITING);
        assertThat(alarms.list("default")).anyMatch(alarm -> alarm.detail().contains("was changed"));

        broker.spi().routing().unsubscribe(Caller.management("default"), "s");
        executor.elapseDelays();
        executor.runAll();
        assertThat(states()).containsExactly(ActivationState.RUNNING);
    }

    @Test
    void holdsNewConnectionsBackUntilATopicBeanHasSubscribed() throws Exception {
        executor.runAll();
        RepriseActivationSpec spec = new RepriseActivationSpec();
        spec.setDestination("news");
        spec.setDestinationType("Topic");

        inbound.activate(bean, spec);
        assertThat(engine.sharedState().pendingSubscriptions().isEmpty()).isFalse();

        executor.runAll();
        assertThat(engine.sharedState().pendingSubscriptions().isEmpty()).isTrue();
    }

    @Test
    void switchesToATopicThatIsBoundInJndiAfterTheBeanStarted() throws Exception {
        deploy("destination=java:/topic/Late destinationType=Topic");

        jndi.put("java:/topic/Late", (Topic) () -> "news");
        check(Map.of());
        publish("news");

        assertThat(bean.calls()).containsOnlyOnce("onMessage");
        assertThat(vpn.temporaries()).hasSize(1);
    }

    @Test
    void reportsMessagesInArtemisUntilABridgeForwardsThem() throws Exception {
        deploy("destination=java:/orders");

        check(Map.of("orders", new ArtemisSnapshot.Destination(false, 3, false)));
        assertThat(details(AlarmCode.DESTINATION_SPLIT)).contains("Artemis: 3", "reprise-bridge.cli");

        check(Map.of("orders", new ArtemisSnapshot.Destination(false, 3, true)));
        assertThat(details(AlarmCode.DESTINATION_SPLIT)).isEmpty();
    }

    @Test
    void inReplaceModeAFactoryOnArtemisRaisesOneAlarmThatNamesNoBean() throws Exception {
        deploy("destination=java:/orders");
        deploy("destination=java:/orders");
        var queues = Map.of("orders", new ArtemisSnapshot.Destination(false, 0, false));
        var split = new ArtemisSnapshot(queues, Map.of(), List.of("java:/Own"), List.of("shop.war"), true);
        FactoryAlarms factories = new FactoryAlarms();

        inbound.activations().forEach(activation -> activation.check(split));
        factories.update(split, alarms, Instant.EPOCH);

        assertThat(alarms.list("default")).map(AlarmView::subject).containsExactlyInAnyOrder("java:/Own", "shop.war");
        assertThat(details(AlarmCode.DESTINATION_SPLIT)).doesNotContain("reprise.mode");

        factories.update(new ArtemisSnapshot(queues, Map.of(), List.of(), List.of(), true), alarms, Instant.EPOCH);
        assertThat(details(AlarmCode.DESTINATION_SPLIT)).isEmpty();
    }

    @Test
    void reportsARemoteConnectorUntilTheBeanIsUndeployed() throws Exception {
        deploy("destination=java:/orders connectorClassName=InVMConnectorFactory");
        RepriseActivationSpec remote = deploy("destination=java:/orders connectorClassName=NettyConnectorFactory");

        check(Map.of());
        assertThat(details(AlarmCode.DESTINATION_SPLIT)).containsOnlyOnce("connectorClassName");

        inbound.deactivate(bean, remote);
        assertThat(details(AlarmCode.DESTINATION_SPLIT)).isEmpty();
    }

    private RepriseActivationSpec deploy(String properties) throws Exception {
        RepriseActivationSpec spec = new RepriseActivationSpec();
        for (String property : properties.split(" ", -1)) {
            String[] parts = property.split("=", 2);
            spec.putProperty(parts[0], parts[1]);
        }
        spec.validate();
        inbound.activateOrReport(bean, spec);
        executor.runAll();
        return spec;
    }

    private Object lookup(String name) throws NameNotFoundException {
        return Optional.ofNullable(jndi.get(name)).orElseThrow(() -> new NameNotFoundException(name));
    }

    private void publish(String topic) throws JMSException {
        try (var connection = RepriseConnection.open(
                broker.spi(), Caller.management("default"), ConnectionSettings.DEFAULTS, Runnable::run)) {
            Session session = connection.createSession();
            session.createProducer(session.createTopic(topic)).send(session.createTextMessage("text"));
        }
        executor.runAll();
    }

    private void check(Map<String, ArtemisSnapshot.Destination> queues) {
        ArtemisSnapshot artemis = new ArtemisSnapshot(queues, Map.of(), List.of(), List.of(), true);
        inbound.activations().forEach(activation -> activation.check(artemis));
        executor.runAll();
    }

    private List<ActivationState> states() {
        return broker.shared(Activations.class, Activations::new).list().stream()
                .map(ActivationView::state)
                .toList();
    }

    private String details(AlarmCode code) {
        return alarms.list("default").stream()
                .filter(alarm -> alarm.code() == code && alarm.cleared().isEmpty())
                .map(AlarmView::detail)
                .collect(Collectors.joining("\n"));
    }
}
