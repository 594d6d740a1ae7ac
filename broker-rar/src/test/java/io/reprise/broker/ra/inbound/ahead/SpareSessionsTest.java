package io.reprise.broker.ra.inbound.ahead;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.ScriptedBean;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.FlowView;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.inbound.ThreadedAdapter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A transacted bean has a backlog, and finishes one call for each step of the test. So it is slow, and its commits are fast. */
class SpareSessionsTest {
    private static final int MAX_SESSION = 2;
    private static final int SPARES = 10;
    private static final int URGENT_MESSAGES = 5;

    private final InMemoryBroker engine = InMemoryBroker.start(
            InstantSource.system(), settings -> settings.withMarkAges(Duration.ofHours(1), Duration.ofHours(1)));
    private final ThreadedAdapter adapter = new ThreadedAdapter(engine.broker(), 150, InstantSource.system());
    private final Map<String, String> properties =
            new HashMap<>(Map.of("destinationLookup", "q", "maxSession", String.valueOf(MAX_SESSION)));
    private final List<String> received = new CopyOnWriteArrayList<>();
    private final Semaphore steps = new Semaphore(0);

    @AfterEach
    void close() {
        steps.release(1_000_000);
        engine.store(Broker.DEFAULT_VPN).endOutage();
        adapter.close();
        engine.close();
    }

    /** A queue prefetches 5 messages by default, and a topic endpoint 64. */
    @ParameterizedTest
    @ValueSource(ints = {5, 64})
    void afterAStallUrgentMessagesDoNotWaitInTheBuffersOfSpareSessions(int prefetch) throws Exception {
        properties.put("prefetch", String.valueOf(prefetch));
        openSpares();
        received.clear();

        put(URGENT_MESSAGES, "urgent", 9);
        while (received.stream().filter("urgent"::equals).count() < URGENT_MESSAGES) {
            step();
        }

        // A session may prefetch some, and the other turn goes on during its call.
        assertThat(received).hasSizeLessThanOrEqualTo(URGENT_MESSAGES * MAX_SESSION);
    }

    @Test
    void onlySessionsWithATurnKeepMessagesFromOtherConsumers() throws Exception {
        openSpares();

        step();

        assertThat(flow().bufferedMsgCount()).isLessThanOrEqualTo(MAX_SESSION * flow().prefetch());
    }

    @Test
    void sparesThatGainNothingRetireUnderABacklog() throws Exception {
        openSpares();

        soon().until(() -> {
            put(1, "ordinary", 4);
            step();
            return flow().sessions() <= MAX_SESSION + 1;
        });
    }

    @Test
    void aSessionKeepsItsTurnUntilTheApplicationsSynchronizationHasRun() throws Exception {
        AtomicInteger unfinished = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        createQueue(200);

        adapter.deploy(true, properties, message -> {
            most.accumulateAndGet(unfinished.incrementAndGet(), Math::max);
            ThreadedAdapter.afterTransaction(unfinished::decrementAndGet);
        });

        soon().until(() -> flow().acknowledgedMsgs() == 200);
        assertThat(most).hasValueLessThanOrEqualTo(MAX_SESSION);
    }

    private void openSpares() throws Exception {
        createQueue(1_000);
        adapter.deploy(true, properties, message -> {
            received.add(message.getBody(String.class));
            steps.acquire();
        });
        awaitRest();
        engine.flush(Broker.DEFAULT_VPN);
        engine.store(Broker.DEFAULT_VPN).beginOutage();
        steps.release(SPARES);
        soon().until(() -> adapter.threadsInCommit() == SPARES);
        engine.store(Broker.DEFAULT_VPN).endOutage();
        awaitRest();
    }

    private void step() {
        int calls = received.size();
        steps.release();
        soon().until(() -> received.size() > calls);
        awaitRest();
    }

    /** Waits until each turn is in a call, and no other session has a thread. */
    private void awaitRest() {
        soon().until(() -> steps.getQueueLength() == MAX_SESSION && adapter.threadsInSessions() == MAX_SESSION);
    }

    private void createQueue(int backlog) {
        engine.administration()
                .createEndpoint(
                        EndpointKind.QUEUE,
                        "q",
                        ScriptedBean.queue("plain").with(Map.of("respectMsgPriorityEnabled", true)),
                        List.of());
        put(backlog, "ordinary", 4);
    }

    private void put(int count, String text, int priority) {
        WorkUnit unit = new WorkUnit();
        for (int i = 0; i < count; i++) {
            unit.publish(Message.to(TopicName.queueTopic("q"))
                    .text(text)
                    .priority(priority)
                    .build());
        }
        engine.broker().vpn(Broker.DEFAULT_VPN).commit(unit).orThrow();
    }

    private FlowView flow() {
        return engine.administration().flows(EndpointKind.QUEUE, "q").get(0);
    }
}
