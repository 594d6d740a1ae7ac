package io.reprise.broker.ra.inbound;

import static io.reprise.broker.model.testing.Waits.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.model.spi.management.Activations;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.EngineAccess;
import io.reprise.broker.ra.fake.ManualAdapterExecutor;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.TestContainer;
import io.reprise.broker.ra.fake.TestTransactions;
import io.reprise.broker.ra.inbound.activation.EndpointActivation;
import io.reprise.broker.ra.live.MirroredPrices;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Topic;
import jakarta.resource.spi.UnavailableException;
import jakarta.transaction.SystemException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import javax.naming.NameNotFoundException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the table of a mirror bean whose deliveries fail. */
class MirrorBeanTest {
    private final InMemoryBroker owner = InMemoryBroker.start();

    @RegisterExtension
    private final ObservedBroker broker = new ObservedBroker(owner);

    private final MirroredPrices prices = new MirroredPrices(owner);
    private final ManualAdapterExecutor executor = new ManualAdapterExecutor(broker);
    private final TestContainer bean = new TestContainer(TestTransactions.manager(), this::onMessage);
    private final EngineAccess engine = new EngineAccess(executor, () -> broker::spi);
    private final InboundDelivery inbound = new InboundDelivery(
            new AdapterEnvironment(engine, executor, TestTransactions.server(), InstantSource.system()), name -> {
                throw new NameNotFoundException(name);
            });
    private final RepriseActivationSpec spec = new RepriseActivationSpec();
    private final Map<String, String> table = new HashMap<>();
    private final List<Map<String, String>> tablesAtLive = new ArrayList<>();
    private final List<String> attempts = new ArrayList<>();
    private Predicate<String> fails = change -> false;
    private boolean rollsBackQuietly;

    private void onMessage(Message message) {
        try {
            String subject =
                    ((Topic) message.getJMSDestination()).getTopicName().substring("prices/".length());
            String type = message.getStringProperty("JMS_Reprise_MessageType");
            attempts.add(type + " " + subject);
            if (!fails.test(type + " " + subject)) {
                apply(type, subject, message.getBody(String.class));
            } else if (rollsBackQuietly) {
                TestTransactions.manager().setRollbackOnly();
            } else {
                throw new IllegalStateException("the table is locked");
            }
        } catch (JMSException | SystemException e) {
            throw new AssertionError(e);
        }
    }

    private void apply(String type, String subject, String price) {
        switch (type) {
            case "RESET" -> table.clear();
            case "DELETED" -> table.remove(subject);
            case "LIVE" -> tablesAtLive.add(Map.copyOf(table));
            default -> table.put(subject, price);
        }
    }

    @BeforeEach
    void configure() {
        spec.setDestination("prices/*");
        spec.setDestinationType("jakarta.jms.Topic");
        spec.setMirror("true");
        engine.open();
        prices.set("tea", "1", 4);
        prices.set("rice", "1", 4);
    }

    private void runUntil(Runnable assertion) {
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .atMost(SOON)
                .untilAsserted(() -> {
                    executor.elapseDelays();
                    executor.runAll();
                    assertion.run();
                });
    }

    private void awaitTable(Map<String, String> expected) {
        runUntil(() -> assertThat(table).isEqualTo(expected));
    }

    private void start() throws Exception {
        inbound.activate(bean, spec);
        awaitTable(Map.of("tea", "1", "rice", "1"));
    }

    private List<String> alarms() {
        broker.shared(Activations.class, Activations::new).list();
        return broker.shared(Alarms.class, Alarms::new).list().stream()
                .filter(alarm -> alarm.code() == AlarmCode.ACTIVATION_UNBOUND
                        && alarm.cleared().isEmpty())
                .map(AlarmView::detail)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void tableIsRightOnceALockHasEnded(boolean quietly) throws Exception {
        start();
        rollsBackQuietly = quietly;
        fails = change -> true;
        prices.set("tea", "2", 4);
        prices.delete("rice");
        runUntil(() -> assertThat(attempts).contains("UPDATE tea", "DELETED rice"));

        fails = change -> false;

        awaitTable(Map.of("tea", "2"));
        assertThat(attempts).containsOnlyOnce("RESET *").doesNotContain("LIVE *");
    }

    @Test
    void aRecoveryCanTellThatTheBeanIsAMirror() throws Exception {
        start();

        assertThat(broker.shared(Activations.class, Activations::new).ofType(EndpointActivation.class))
                .map(activation -> activation.profile().describe().mirror())
                .containsExactly(true);
    }

    @Test
    void priceThatAlwaysFailsRaisesAnAlarmAndHoldsBackNoOther() throws Exception {
        start();
        fails = "UPDATE tea"::equals;
        prices.set("tea", "n/a", 4);
        prices.set("rice", "2", 4);

        awaitTable(Map.of("tea", "1", "rice", "2"));
        runUntil(() -> assertThat(alarms()).singleElement().asString().contains("prices/tea", "the table is locked"));

        prices.delete("tea");

        awaitTable(Map.of("rice", "2"));
        runUntil(() -> assertThat(alarms()).isEmpty());
        fails = change -> false;
        prices.set("rice", "3", 4);
        awaitTable(Map.of("rice", "3"));
    }

    @Test
    void failedChangeIsRepeatedAfterDeliveryWasStopped() throws Exception {
        start();
        fails = change -> true;
        prices.set("tea", "2", 4);
        runUntil(() -> assertThat(attempts).contains("UPDATE tea"));
        inbound.deactivate(bean, spec);
        executor.elapseDelays();
        fails = change -> false;

        inbound.activate(bean, spec);

        awaitTable(Map.of("tea", "2", "rice", "1"));
    }

    @Test
    void failedResetHoldsBackNoPriceAndIsRepeatedWithAllSnapshots() throws Exception {
        table.put("delisted", "1");
        fails = "RESET *"::equals;
        inbound.activate(bean, spec);
        awaitTable(Map.of("tea", "1", "rice", "1", "delisted", "1"));
        runUntil(() -> assertThat(alarms()).hasSize(1));

        fails = change -> false;

        awaitTable(Map.of("tea", "1", "rice", "1"));
        runUntil(() -> assertThat(alarms()).isEmpty());
    }

    @Test
    void mirrorStartsAgainIfItsFailedChangesAreTooLarge() throws Exception {
        start();
        String large = "x".repeat(900_000);
        fails = change -> change.startsWith("UPDATE");

        IntStream.range(0, 5).forEach(i -> {
            prices.set("large" + i, large, 4);
            runUntil(() -> assertThat(attempts).contains("UPDATE large" + i));
        });

        runUntil(() -> assertThat(table.keySet()).hasSize(7));
    }

    @Test
    void refusedResetIsDeliveredOnceAndInOrder() throws Exception {
        bean.failBeforeDelivery(new UnavailableException("suspended"));
        inbound.activate(bean, spec);
        runUntil(() -> assertThat(bean.calls()).contains("before"));

        bean.failBeforeDelivery(null);

        awaitTable(Map.of("tea", "1", "rice", "1"));
        prices.set("tea", "2", 4);
        awaitTable(Map.of("tea", "2", "rice", "1"));
        assertThat(attempts).startsWith("RESET *").containsOnlyOnce("RESET *");
    }

    @Test
    void liveComesOnlyWhenTheTableIsCompleteAndAgainAfterAHandover() throws Exception {
        spec.setNotifyLive("true");
        fails = change -> !change.startsWith("RESET") && Collections.frequency(attempts, change) < 3;
        start();
        runUntil(() -> assertThat(tablesAtLive).hasSize(1));

        owner.reopen("default");

        runUntil(() -> assertThat(tablesAtLive).hasSize(2).containsOnly(Map.of("tea", "1", "rice", "1")));
    }
}
