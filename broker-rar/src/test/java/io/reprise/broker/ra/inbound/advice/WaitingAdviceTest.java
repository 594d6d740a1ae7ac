package io.reprise.broker.ra.inbound.advice;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.Latches;
import io.reprise.broker.engine.fixture.ScriptedBean;
import io.reprise.broker.engine.fixture.SettableClock;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.management.AdviceCode;
import io.reprise.broker.model.spi.management.Checklist;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.fake.ForeignResource;
import io.reprise.broker.ra.fake.TestTransactions;
import io.reprise.broker.ra.inbound.ThreadedAdapter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** On the adapter's clock, each of the broker's commits takes 9 ms. The bean has one session, and stops in its 111th call. */
@Tag("no-linked-rerun")
class WaitingAdviceTest {
    private static final int CALLS = 111;

    private final SettableClock clock = new SettableClock();
    private final InMemoryBroker engine = InMemoryBroker.start(
            InstantSource.system(), settings -> settings.withMarkAges(Duration.ofHours(1), Duration.ofHours(1)));
    private final ThreadedAdapter adapter = new ThreadedAdapter(engine.broker(), 150, clock);
    private final CountDownLatch finish = new CountDownLatch(1);

    @AfterEach
    void close() {
        finish.countDown();
        adapter.close();
        engine.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nothing  |  1 | 1200 | Set maxUnconfirmedMessages.
            plain    |  1 | 1200 | Set acknowledgeMode=Dups-ok-acknowledge or maxUnconfirmedMessages.
            sends    |  1 | 1200 | Set maxMessagesPerTransaction.
            database |  1 | 1200 | Set sharedDataSource or maxMessagesPerTransaction.
            nothing  | 50 | 1200 |
            nothing  |  1 |  200 |
            """)
    void aBeanWithABacklogThatMostlyWaitsGetsTheRemedyForItsWork(
            String work, int workMillis, int messages, String remedy) throws Exception {
        fillQueue(messages);
        engine.store(Broker.DEFAULT_VPN).onAppend(entry -> clock.advance(Duration.ofMillis(9)));
        AtomicInteger calls = new AtomicInteger();
        BeanAdvice.register(engine.broker());
        adapter.deploy(!work.equals("plain"), Map.of("destinationLookup", "q", "maxSession", "1"), message -> {
            clock.advance(Duration.ofMillis(workMillis));
            if (work.equals("sends")) {
                adapter.send("out", "reply");
            } else if (work.equals("database")) {
                TestTransactions.manager().getTransaction().enlistResource(new ForeignResource());
            }
            if (calls.incrementAndGet() == CALLS) {
                Latches.await(finish);
            }
        });
        soon().until(() -> calls.get() == CALLS);

        assertThat(Checklist.of(engine.broker()).runForVpn(Broker.DEFAULT_VPN))
                .filteredOn(advice -> advice.code() == AdviceCode.BEAN_WAITS_FOR_COMMITS)
                .hasSize(remedy == null ? 0 : 1)
                .allSatisfy(advice -> assertThat(advice.detail())
                        .matches("It has a backlog, and spends \\d\\d% of its time waiting for commits. " + remedy));
    }

    /** The second session waits in its first call, so that the clock has only the first one's commits. */
    @Test
    void aBeanThatKeepsItsTurnForASynchronizationLearnsWhatRunningAheadWouldChange() throws Exception {
        fillQueue(1200);
        engine.store(Broker.DEFAULT_VPN).onAppend(entry -> clock.advance(Duration.ofMillis(9)));
        AtomicInteger calls = new AtomicInteger();
        BeanAdvice.register(engine.broker());
        adapter.deploy(true, Map.of("destinationLookup", "q", "maxSession", "2"), message -> {
            ThreadedAdapter.afterTransaction(() -> {});
            int call = calls.incrementAndGet();
            if (call == 1 || call == CALLS) {
                Latches.await(finish);
            }
        });
        soon().until(() -> calls.get() == CALLS);

        assertThat(Checklist.of(engine.broker()).runForVpn(Broker.DEFAULT_VPN))
                .filteredOn(advice -> advice.code() == AdviceCode.BEAN_WAITS_FOR_COMMITS)
                .singleElement()
                .satisfies(advice -> assertThat(advice.detail())
                        .endsWith("Set maxMessagesPerTransaction or maxUnconfirmedMessages, which lets more than"
                                + " maxSession of its observers and synchronizations run at once."));
    }

    private void fillQueue(int messages) {
        for (String queue : List.of("q", "out")) {
            engine.administration().createEndpoint(EndpointKind.QUEUE, queue, ScriptedBean.queue("plain"), List.of());
        }
        WorkUnit unit = new WorkUnit();
        for (int number = 0; number < messages; number++) {
            unit.publish(Message.to(TopicName.queueTopic("q")).text("order").build());
        }
        engine.broker().vpn(Broker.DEFAULT_VPN).commit(unit).orThrow();
    }
}
