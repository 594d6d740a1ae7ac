package io.reprise.broker.engine.store;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.BrokerNode;
import io.reprise.broker.engine.fixture.Consumers;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.fixture.TestBroker;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.it.process.FaultyProxy;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.ReplayLogAttributes;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.LoggedMessage;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.model.replay.ReplayPreview;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.search.MessageSearch;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.testing.NeedsOwnDatabase;
import io.reprise.broker.model.testing.Seeds;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Counts the round trips and bytes between a broker with empty caches and MariaDB. Most commits hold one order of about 1 KiB. Some hold many,
 * some also or only a message that is not logged, and one a large body.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@NeedsOwnDatabase
class LogReadCostTest {
    private static final int ORDERS = 6_000;
    private static final int ORDERS_PER_RARE_ONE = 1_000;
    private static final int SESSIONS = 15;
    private static final ReplayRequest WHOLE_LOG = ReplayRequest.from(new ReplayStart.Beginning());

    private final FaultyProxy network;
    private final PingingPool pool;
    private final TestBroker broker;
    private long earlierRoundTrips;
    private long earlierBytes;

    LogReadCostTest() throws IOException {
        MariaDbServer server = MariaDbServer.shared();
        network = new FaultyProxy(server.port(), TestEntries.MARKER);
        String url = server.url(BrokerNode.newSchema(server), network.port());
        pool = new PingingPool(url, 6);
        broker = TestBroker.withoutPeriodicWork(url, options -> Database.fromDataSource(pool, options));
    }

    @BeforeAll
    void fill() {
        ReplayLogs.enable(broker.administration);
        broker.administration.addReplayLogFilter(ReplayLogs.NAME, TopicFilter.of("orders/>"));
        ReplayLogSettings log =
                broker.administration.replayLogView().orElseThrow().settings();
        broker.administration.changeReplayLog(
                ReplayLogs.NAME, log.with(ReplayLogAttributes.TOPIC_FILTER_ENABLED, true), -1);
        broker.createQueue("backlog", "orders/>");
        broker.createQueue("unlogged", "unlogged");
        Random random = new Random(Seeds.seed());
        Message unlogged = TestVpn.message("unlogged", "x");
        for (int next = 0; next < ORDERS; ) {
            WorkUnit unit = new WorkUnit();
            int end = Math.min(ORDERS, next + (random.nextInt(200) == 0 ? 30 : 1));
            while (next < end) {
                unit.publish(order(next++, random));
            }
            switch (random.nextInt(10)) {
                case 0 -> unit.publish(unlogged);
                case 1 -> broker.vpn.commit(WorkUnit.publishing(unlogged)).orThrow();
                default -> {}
            }
            broker.vpn.commit(unit).orThrow();
        }
        broker.createQueue("all", "orders/>");
        broker.createQueue("rare", "orders/rare");
        broker.createQueue("previewed", "orders/rare");
    }

    private static Message order(int number, Random random) {
        return Message.to(TopicName.of(
                        number % ORDERS_PER_RARE_ONE == 500 ? "orders/rare" : "orders/" + random.nextInt(50)))
                .correlationId("c" + number)
                .bytes(new byte[number == ORDERS / 2 ? 300_000 : random.nextInt(2_048)])
                .build();
    }

    @BeforeEach
    void beginCold() {
        broker.core().reader().clear();
        earlierRoundTrips = network.roundTrips();
        earlierBytes = network.answerBytes();
    }

    @AfterAll
    void close() throws IOException {
        broker.close();
        pool.close();
        network.close();
    }

    @Test
    void aSparseReplayReadsHeadsInLargePages() throws Exception {
        broker.replay().start(MANAGEMENT, EndpointKind.QUEUE, "rare", WHOLE_LOG);

        assertThat(receive("rare", 1, ORDERS / ORDERS_PER_RARE_ONE))
                .containsExactly("c500", "c1500", "c2500", "c3500", "c4500", "c5500");
        assertCostBelow(80, 250);
    }

    @Test
    void aDenseReplayToManySessionsReadsEachMessageOnce() throws Exception {
        broker.replay().start(MANAGEMENT, EndpointKind.QUEUE, "all", WHOLE_LOG);

        assertThat(receive("all", SESSIONS, ORDERS)).doesNotHaveDuplicates();
        assertCostBelow(600, 1_800);
    }

    @Test
    void manySessionsReadAColdBacklogOnce() throws Exception {
        assertThat(receive("backlog", SESSIONS, ORDERS)).doesNotHaveDuplicates();
        assertCostBelow(600, 1_600);
    }

    @Test
    void aDryRunReadsHeadsInLargePages() {
        ReplayPreview preview = broker.replay().preview(MANAGEMENT, EndpointKind.QUEUE, "previewed", WHOLE_LOG);

        assertThat(preview.matchingMsgs()).isEqualTo(ORDERS / ORDERS_PER_RARE_ONE);
        assertCostBelow(50, 250);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSearchReadsAheadInItsDirection(boolean descending) {
        MessageSearch search =
                new MessageSearch("JMSCorrelationID = 'c77'", descending ? Long.MAX_VALUE : 0, 10, Duration.ofHours(1));

        assertThat(broker.administration.replayLog().search(search, descending).messages())
                .hasSize(1);
        assertCostBelow(100, 1_800);
    }

    @Test
    void readingEveryMessageAsAnExportDoesNeedsNoStatementPerMessage() {
        ReplayLog log = broker.administration.replayLog();
        long lastMsgId = 0;

        for (int pages = 0; pages < ORDERS / 1_000; pages++) {
            for (LoggedMessage logged : log.after(lastMsgId, 1_000)) {
                lastMsgId = logged.msgId();
                assertThat(log.message(lastMsgId)).isPresent();
            }
        }

        assertThat(lastMsgId).isEqualTo(log.status().newestMsgId());
        assertCostBelow(100, 1_800);
    }

    /** Returns the correlation ids. Nothing is acknowledged, because that would add commits to the count. */
    private List<String> receive(String queue, int sessions, int messages) throws Exception {
        ConsumerFlow flow = broker.bind(new BindRequest(EndpointKind.QUEUE, queue, "test"));
        List<String> received = Collections.synchronizedList(new ArrayList<>());
        Callable<Boolean> consumer = () -> {
            ConsumerSession session = flow.openSession();
            while (received.size() < messages && !Thread.currentThread().isInterrupted()) {
                Delivery delivery = Consumers.receive(session, Duration.ofMillis(50));
                if (delivery != null) {
                    received.add(String.valueOf(delivery.message().correlationId()));
                }
            }
            return true;
        };
        ExecutorService threads = Executors.newFixedThreadPool(sessions);
        try {
            for (Future<Boolean> done : threads.invokeAll(Collections.nCopies(sessions, consumer))) {
                done.get();
            }
        } finally {
            threads.shutdownNow();
        }
        return received;
    }

    private void assertCostBelow(long maxRoundTrips, long maxBytesPerOrder) {
        long roundTrips = network.roundTrips() - earlierRoundTrips;
        long bytesPerOrder = (network.answerBytes() - earlierBytes) / ORDERS;
        String cost = roundTrips + " round trips, and " + bytesPerOrder + " bytes for each logged message";
        assertThat(roundTrips).as(cost).isLessThan(maxRoundTrips);
        assertThat(bytesPerOrder).as(cost).isLessThan(maxBytesPerOrder);
    }
}
