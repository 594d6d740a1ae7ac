package io.reprise.broker.ra.inbound;

import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.SettableClock;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.spi.artemis.ArtemisConfiguration;
import io.reprise.broker.model.spi.artemis.ArtemisConfiguration.JmsQueue;
import io.reprise.broker.model.spi.artemis.ConfigurationMapping;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.EngineAccess;
import io.reprise.broker.ra.fake.ManualAdapterExecutor;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.TestContainer;
import io.reprise.broker.ra.fake.TestTransactions;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import javax.naming.NameNotFoundException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A bean with {@code maxSession=1} gets 20 messages, and fails once at the fourth. */
class BeanOrderTest {
    private static final String VPN = Broker.DEFAULT_VPN;
    private static final List<Integer> SENT =
            IntStream.rangeClosed(1, 20).boxed().toList();
    private static final int FAILING = 4;

    private final SettableClock clock = new SettableClock();
    private final InMemoryBroker engine = InMemoryBroker.start(clock, settings -> settings);

    @RegisterExtension
    private final ObservedBroker broker = new ObservedBroker(engine);

    private final ManualAdapterExecutor executor = new ManualAdapterExecutor(broker);
    private final EngineAccess access = new EngineAccess(executor, () -> broker::spi);
    private final RepriseActivationSpec spec = new RepriseActivationSpec();
    private final List<Integer> processed = new ArrayList<>();
    private boolean hasFailed;

    @Test
    void keepsTheOrderThroughADelayOnItsOwnQueue() throws Exception {
        spec.setAutoCreate("true");
        spec.setRedeliveryDelayEnabled("true");

        run();

        assertThat(processed).containsExactly(1, 2, 3);
        passDelay();
        assertThat(processed).isEqualTo(SENT);
    }

    @Test
    void keepsTheOrderThroughADelayOnADeclaredQueue() throws Exception {
        declare(Map.of());
        spec.setRedeliveryDelayEnabled("true");

        run();

        assertThat(processed).containsExactly(1, 2, 3);
        passDelay();
        assertThat(processed).isEqualTo(SENT);
    }

    @Test
    void goesOnOnceItSharesTheQueueWithAnotherConsumer() throws Exception {
        declare(Map.of());
        spec.setRedeliveryDelayEnabled("true");
        run();
        assertThat(processed).containsExactly(1, 2, 3);

        engine.broker()
                .redelivery()
                .bindFlow(
                        Caller.application(VPN),
                        new BindRequest(QUEUE, "q", "other", "", Prefetch.INHERIT, RedeliveryOverride.NONE));
        runAll();

        assertThat(processed).hasSize(19).doesNotContain(FAILING);
    }

    @Test
    void aDelayFromAnAddressSettingLetsLaterMessagesOvertakeAsOnArtemis() throws Exception {
        declare(Map.of("redelivery-delay", "1000"));

        run();

        assertThat(processed).hasSize(19).doesNotContain(FAILING);
        passDelay();
        assertThat(processed).endsWith(FAILING);
    }

    private void declare(Map<String, String> addressSetting) {
        ArtemisConfiguration configuration = new ArtemisConfiguration(
                Map.of("#", addressSetting), List.of(new JmsQueue("q", "", true)), List.of(), List.of(), List.of());
        engine.broker()
                .administration(VPN)
                .declare(
                        new ConfigurationMapping(List.of(configuration), topic -> topic).declarations(""), Set.of("q"));
    }

    private void run() throws Exception {
        spec.setDestination("q");
        spec.setMaxSession("1");
        access.open();
        new InboundDelivery(new AdapterEnvironment(access, executor, TestTransactions.server(), clock), name -> {
                    throw new NameNotFoundException(name);
                })
                .activate(new TestContainer(TestTransactions.manager(), this::onMessage), spec);
        executor.runAll();
        SENT.forEach(number -> broker.vpn(VPN).put("q", number.toString()));
        runAll();
    }

    private void passDelay() {
        engine.advance(Duration.ofSeconds(2));
        executor.elapseDelays();
        runAll();
    }

    private void runAll() {
        engine.awaitWakeUps();
        executor.runAll();
        engine.flush(VPN);
    }

    private void onMessage(Message message) {
        try {
            int number = Integer.parseInt(message.getBody(String.class));
            if (number == FAILING && !hasFailed) {
                hasFailed = true;
                throw new IllegalStateException("once");
            }
            processed.add(number);
        } catch (JMSException e) {
            throw new IllegalStateException(e);
        }
    }
}
