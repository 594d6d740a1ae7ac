package io.reprise.broker.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.SettableClock;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.EngineAccess;
import io.reprise.broker.ra.fake.ManualAdapterExecutor;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.TestContainer;
import io.reprise.broker.ra.fake.TestTransactions;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.naming.NameNotFoundException;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsumerRateTest {
    private static final int MESSAGES = 30;

    @RegisterExtension
    private final ObservedBroker broker = new ObservedBroker();

    private final ManualAdapterExecutor executor = new ManualAdapterExecutor(broker);
    private final SettableClock clock = new SettableClock();
    private final AtomicInteger calls = new AtomicInteger();

    @ParameterizedTest
    @CsvSource({"2, 1, 1, 2", "2, 3, 1, 6", "7, 1, 5, 7", "-1, 1, 1, 30", "0, 1, 1, 30", "fast, 1, 1, 30"})
    void eachSessionGetsItsRateInEverySecond(String rate, String sessions, String batch, int perSecond)
            throws Exception {
        RepriseActivationSpec spec = new RepriseActivationSpec();
        spec.setConsumerMaxRate(rate);
        spec.setMaxSession(sessions);
        spec.setMaxMessagesPerTransaction(batch);
        deploy(spec);

        for (int allowed = perSecond; allowed < MESSAGES; allowed += perSecond) {
            pass(999);
            assertThat(calls).hasValue(allowed);
            pass(1);
        }

        assertThat(calls).hasValue(MESSAGES);
    }

    private void deploy(RepriseActivationSpec spec) throws Exception {
        IntStream.range(0, MESSAGES).forEach(i -> broker.vpn("default").put("q", "m"));
        spec.setDestination("q");
        EngineAccess access = new EngineAccess(executor, () -> broker::spi);
        access.open();
        new InboundDelivery(new AdapterEnvironment(access, executor, TestTransactions.server(), clock), name -> {
                    throw new NameNotFoundException(name);
                })
                .activate(new TestContainer(TestTransactions.manager(), message -> calls.incrementAndGet()), spec);
        executor.runAll();
    }

    private void pass(long millis) {
        clock.advance(Duration.ofMillis(millis));
        executor.elapseDelays();
        executor.runAll();
    }
}
