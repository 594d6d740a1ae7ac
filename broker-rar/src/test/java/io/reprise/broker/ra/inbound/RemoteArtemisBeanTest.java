package io.reprise.broker.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.model.spi.management.Activations;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.ra.artemis.ArtemisSnapshot;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.EngineAccess;
import io.reprise.broker.ra.fake.ManualAdapterExecutor;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.TestContainer;
import io.reprise.broker.ra.fake.TestTransactions;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.UnavailableException;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.naming.NameNotFoundException;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which beans Reprise leaves to Artemis's adapter while it serves that adapter's name. */
class RemoteArtemisBeanTest {
    @RegisterExtension
    private final ObservedBroker broker = new ObservedBroker();

    private final ManualAdapterExecutor executor = new ManualAdapterExecutor(broker);
    private final EngineAccess engine = new EngineAccess(executor, () -> broker::spi);
    private final InboundDelivery inbound = new InboundDelivery(
            new AdapterEnvironment(engine, executor, TestTransactions.server(), InstantSource.system()),
            RemoteArtemisBeanTest::lookup,
            this::activateOnArtemis);
    private final TestContainer bean = new TestContainer(TestTransactions.manager(), message -> {});
    private final List<Map<String, String>> onArtemis = new ArrayList<>();
    private boolean artemisStarted = true;

    @BeforeEach
    void start() {
        broker.vpn("default");
        engine.open();
    }

    @ParameterizedTest
    @CsvSource({
        "connectorClassName, org.example.NettyConnectorFactory, true",
        "connectorClassName, org.example.InVMConnectorFactory, false",
        "connectorClassName, ' ', false",
        "connectionParameters, host=far, false",
        "discoveryAddress, 231.7.7.7, true",
        "connectionFactoryLookup, java:/jms/foreign, true",
        "connectionFactoryLookup, java:/ArtemisConnectionFactory, true",
        "connectionFactoryLookup, java:app/foreign, false",
        "connectionFactoryLookup, java:jboss/exported/foreign, false",
        "connectionFactoryLookup, java:/JmsXA, false",
        "connectionFactoryLookup, java:/typo, false",
        "consumerWindowSize, 0, false",
    })
    void aBeanIsActiveOnExactlyOneBroker(String property, String value, boolean remote) throws Exception {
        RepriseActivationSpec spec = deploy(property, value);

        assertThat(onArtemis).hasSize(remote ? 1 : 0);
        assertThat(broker.shared(Activations.class, Activations::new).list()).hasSize(remote ? 0 : 1);

        inbound.deactivate(bean, spec);
        assertThat(onArtemis).isEmpty();
    }

    @Test
    void retriesWithAnAlarmUntilTheAdapterOfArtemisHasStarted() throws Exception {
        artemisStarted = false;
        deploy("connectorClassName", "Netty");
        assertThat(activeAlarms()).singleElement().asString().contains("not started");

        artemisStarted = true;
        check();
        check();

        assertThat(onArtemis).containsExactly(Map.of("destination", "orders", "connectorClassName", "Netty"));
        assertThat(activeAlarms()).isEmpty();
    }

    @Test
    void undeployingAWaitingBeanClearsItsAlarm() throws Exception {
        artemisStarted = false;

        inbound.deactivate(bean, deploy("connectorClassName", "Netty"));

        assertThat(activeAlarms()).isEmpty();
    }

    @Test
    void aPropertyOfArtemisCausesAWarningOnReprise() throws Exception {
        RepriseActivationSpec spec = new RepriseActivationSpec();
        spec.setDestination("orders");
        spec.setConsumerWindowSize("0");

        assertThat(spec.settings().remarks()).containsExactly("consumerWindowSize has no effect on Reprise");
    }

    private RepriseActivationSpec deploy(String property, String value) throws ResourceException {
        RepriseActivationSpec spec = new RepriseActivationSpec();
        spec.setDestination("orders");
        spec.putProperty(property, value);
        inbound.activateOrReport(bean, spec);
        executor.runAll();
        return spec;
    }

    private AutoCloseable activateOnArtemis(MessageEndpointFactory factory, Map<String, String> properties)
            throws ResourceException {
        if (!artemisStarted) {
            throw new UnavailableException("not started");
        }
        onArtemis.add(properties);
        return () -> onArtemis.remove(properties);
    }

    private static Object lookup(String name) throws NameNotFoundException {
        if (name.endsWith("/foreign")) {
            return new JmsConnectionFactory();
        }
        throw new NameNotFoundException(name);
    }

    private void check() {
        ArtemisSnapshot artemis = new ArtemisSnapshot(Map.of(), Map.of(), List.of(), List.of(), true);
        inbound.activations().forEach(activation -> activation.check(artemis));
    }

    private List<String> activeAlarms() {
        return broker.shared(Alarms.class, Alarms::new).list("default").stream()
                .filter(alarm -> alarm.cleared().isEmpty())
                .map(AlarmView::detail)
                .toList();
    }
}
