package io.reprise.broker.ra.inbound;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.Latches;
import io.reprise.broker.engine.fixture.ScriptedBean;
import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.management.ServerCommits.Unfinished;
import io.reprise.broker.model.testing.Seeds;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.inbound.activation.EndpointActivation;
import io.reprise.broker.ra.xa.Branch;
import io.reprise.broker.ra.xa.BranchRegistry;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A bean with random settings runs ahead of its commits [ADR 57] through pauses, slow and refused commits, takeovers and failovers. The
 * adapter's sessions run on real threads, with the real transaction manager, in an in-memory cluster of three. Afterwards:
 *
 * <ul>
 *   <li>The bean has had every message, and never more than {@code maxSession} at once. Without a fault, it has had none twice.
 *   <li>Each transaction's send is stored once.
 *   <li>One session, and each group, has ended in order, however many messages were repeated.
 * </ul>
 *
 * <p>The seed fixes the bean's settings and the faults, but not the timing.
 */
@Tag("slow")
@Tag("no-linked-rerun")
class BeanSimulationTest {
    private static final int MESSAGES = 300;
    private static final int REFUSED_MESSAGES = 6;
    private static final int GROUPS = 3;
    private static final int CALLS_PER_STEP = 25;
    private static final String VPN = Broker.DEFAULT_VPN;

    private final InMemoryCluster cluster = InMemoryCluster.start(3, FullQueue::limitHeap);

    /** The bean's node, which no fault stops. */
    private final InMemoryCluster.Node node = cluster.node(1);

    private final ThreadedAdapter adapter = new ThreadedAdapter(node.broker(), 150, InstantSource.system());
    private final List<Integer> calls = new CopyOnWriteArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicInteger mostRunning = new AtomicInteger();

    /** Spreads the calls over the steps. */
    private final Semaphore allowedCalls = new Semaphore(0);

    private boolean mayRepeat;
    private volatile IntConsumer duringCall = number -> {};

    /** @param bound 0 for the default, with which {@code maxSession} also limits the bean's synchronization */
    private record Bean(boolean transacted, int sessions, int bound, boolean grouped) {
        boolean sendsFor(int number) {
            return transacted && number % 7 == 0;
        }

        Map<String, String> properties() {
            return Map.of(
                    "destinationLookup",
                    "q",
                    "maxSession",
                    String.valueOf(sessions),
                    "maxUnconfirmedMessages",
                    bound == 0 ? "" : String.valueOf(bound));
        }
    }

    /** Eight consecutive seeds cover each kind of bean. */
    static LongStream seeds() {
        return LongStream.range(0, Integer.getInteger("campaign.beans.seeds", 8))
                .map(index -> Seeds.seed() + index);
    }

    @AfterEach
    void close() {
        allowedCalls.release(1_000_000);
        adapter.close();
        cluster.close();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noMessageIsLostOrOvertakenAndNoTransactionTakesEffectTwice(long seed) throws Exception {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        Bean bean = new Bean((seed & 1) == 0, (seed & 2) == 0 ? 1 : 3, 1 + random.nextInt(40), (seed & 4) == 0);
        drainThroughFaults(bean, random);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void maxSessionLimitsSynchronizationsThroughFaults(boolean grouped) throws Exception {
        drainThroughFaults(new Bean(true, 2, 0, grouped), new Random(Seeds.seed()));
    }

    private void drainThroughFaults(Bean bean, Random random) throws Exception {
        boolean onlyCleanSteps = random.nextInt(3) == 0;
        fillQueue(bean);
        EndpointActivation activation = deploy(bean);

        for (int step = 0; step < MESSAGES / CALLS_PER_STEP - 1; step++) {
            int target = calls.size() + CALLS_PER_STEP / 2;
            allowedCalls.release(CALLS_PER_STEP);
            soon().until(() -> calls.size() >= Math.min(target, MESSAGES));
            act(random.nextInt(onlyCleanSteps ? 3 : 6), activation, random);
        }
        allowedCalls.release(1_000_000);
        awaitEmptyQueue();

        audit(bean, bean + " after " + steps);
    }

    @ParameterizedTest
    @CsvSource({"false, 1, 1", "false, 3, 2", "true, 1, 2", "true, 3, 1"})
    void aHandoverWaitsForWhatIsUnconfirmedAndRepeatsNothing(boolean transacted, int sessions, int newOwner)
            throws Exception {
        Bean bean = new Bean(transacted, sessions, 256, false);
        fillQueue(bean);
        deploy(bean);
        soon().until(allowedCalls::hasQueuedThreads);
        // Each entry admits a few more calls, so that some are unconfirmed whenever the handover begins.
        cluster.catalog().store(VPN).onAppend(entry -> allowedCalls.release(10));
        allowedCalls.release(10);

        cluster.handOver(VPN, cluster.node(newOwner));
        allowedCalls.release(1_000_000);
        awaitEmptyQueue();

        audit(bean, bean + " after a handover");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aStopThatTimesOutInAnOutageLosesNothing(long seed) throws Exception {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        Bean bean = new Bean((seed & 1) == 0, (seed & 2) == 0 ? 1 : 3, 1 + random.nextInt(40), (seed & 4) == 0);
        fillQueue(bean);
        mayRepeat = true;
        allowedCalls.release(1_000_000);

        for (int stop = 0; stop < 3; stop++) {
            AtomicInteger callsLeft = new AtomicInteger(1 + random.nextInt(CALLS_PER_STEP));
            CountDownLatch outage = new CountDownLatch(1);
            duringCall = number -> {
                if (callsLeft.decrementAndGet() == 0) {
                    cluster.catalog().store(VPN).beginOutage();
                    outage.countDown();
                }
            };
            deploy(bean, Map.of("stopTimeout", String.valueOf(1 + random.nextInt(20))));
            Latches.await(outage);
            adapter.undeployAll();
            cluster.catalog().store(VPN).endOutage();
            soon().until(() -> adapter.threadsInSessions() == 0);
        }
        deploy(bean);
        awaitEmptyQueue();

        audit(bean, bean + " after three stops");
    }

    /** A group's call is in the transaction log until a step recovers it. The other groups must go on meanwhile. */
    @ParameterizedTest
    @ValueSource(ints = {0, 20})
    void onlyItsOwnGroupWaitsForAnUnfinishedCommit(int bound) throws Exception {
        Random random = new Random(Seeds.seed() + bound);
        Bean bean = new Bean(true, 3, bound, true);
        fillQueue(bean);
        List<Unfinished> log = new CopyOnWriteArrayList<>();
        ThreadLocal<Branch> branch = new ThreadLocal<>();
        BranchRegistry.of(node.broker()).setDecisionsIfAbsent(new ScriptedLog(log, branch::set));
        AtomicInteger toInterrupt = new AtomicInteger(-1);
        List<Integer> overtaking = new CopyOnWriteArrayList<>();
        duringCall = number -> {
            if (log.stream().anyMatch(commit -> Integer.parseInt(commit.id()) % GROUPS == number % GROUPS)) {
                overtaking.add(number);
            }
            if (toInterrupt.compareAndSet(number % GROUPS, -1)) {
                branch.get().markCommitUnfinished(String.valueOf(number));
                log.add(new Unfinished(String.valueOf(number), VPN, "Shop", "q"));
            }
        };
        EndpointActivation activation = deploy(bean);

        for (int step = 0; step < 4; step++) {
            toInterrupt.set(random.nextInt(GROUPS));
            while (log.isEmpty()) {
                allowCalls(1);
            }
            act(random.nextInt(3), activation, random);
            allowCalls(1 + random.nextInt(8));
            log.clear();
        }
        allowedCalls.release(1_000_000);
        awaitEmptyQueue();

        assertThat(overtaking).as("after %s", steps).isEmpty();
        audit(bean, bean + " after " + steps);
    }

    private void allowCalls(int count) {
        int target = calls.size() + count;
        allowedCalls.release(count);
        soon().until(() -> calls.size() >= target);
    }

    /** The queue allows one attempt, so any counted failure makes a dead letter. */
    @ParameterizedTest
    @MethodSource("seeds")
    void aBeanWhoseSendsHaveNoRoomLosesNoMessageAndGoesOnOnceThereIsRoom(long seed) throws Exception {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        String limit = (seed & 1) == 0 ? "backlogMemory" : "spoolReservePercent";
        Bean bean = new Bean(true, (seed & 2) == 0 ? 1 : 3, 1 + random.nextInt(40), (seed & 4) == 0);
        fillQueue(bean, REFUSED_MESSAGES, 1);
        FullQueue.fill(node.vpn(), node.administration(), "out", limit);
        Map<String, String> properties = new HashMap<>(bean.properties());
        // Short intervals between probes need some outage exception. This one is never thrown.
        properties.putAll(Map.of("failurePauseInterval", "10", "outageExceptions", "java.net.SocketException"));
        EndpointActivation activation = adapter.deploy(true, properties, message -> {
            int number = Integer.parseInt(message.getBody(String.class));
            calls.add(number);
            // More and larger messages than it consumes, which neither limit admits.
            adapter.send("out", number + " ".repeat(10_000));
            adapter.send("out", number + " ".repeat(10_000));
        });

        for (int step = 0; step < 4; step++) {
            int target = calls.size() + 1 + random.nextInt(REFUSED_MESSAGES);
            soon().until(() -> calls.size() >= target || count("q") < REFUSED_MESSAGES);
            act(random.nextInt(2), activation, random);
        }
        String run = bean + " at " + limit + " after " + steps;
        assertThat(count("q")).as(run).isEqualTo(REFUSED_MESSAGES);

        node.administration().messages(EndpointKind.QUEUE, "out").delete("");
        awaitEmptyQueue();
        assertThat(count(EndpointName.DEAD_MESSAGE_QUEUE.text())).as(run).isZero();
    }

    private long count(String queue) {
        return node.administration().messages(EndpointKind.QUEUE, queue).count();
    }

    private void awaitEmptyQueue() {
        soon().ignoreExceptions()
                .until(() -> node.administration()
                                .endpointStatistics(EndpointKind.QUEUE, "q")
                                .spooledMsgCount()
                        == 0);
    }

    private void act(int choice, EndpointActivation activation, Random random) {
        switch (choice) {
            case 0 -> {
                steps.add("pause");
                activation.pause();
                activation.resume();
            }
            case 1 -> {
                steps.add("reconnect");
                activation.reconnect();
            }
            case 2 -> {
                steps.add("slow commit");
                cluster.catalog().store(VPN).beginOutage();
                soon().until(() -> allowedCalls.hasQueuedThreads() || adapter.threadsInCommit() > 0 || isIdle());
                cluster.catalog().store(VPN).endOutage();
            }
            case 3, 4 -> {
                steps.add("refused commit");
                mayRepeat = true;
                cluster.catalog().store(VPN).refuseNextAppend("a test");
            }
            default -> replaceOwner(random);
        }
    }

    private boolean isIdle() {
        return running.get() == 0;
    }

    /** A new owner fences the old one in the middle of its commits. */
    private void replaceOwner(Random random) {
        mayRepeat = true;
        InMemoryCluster.Node owner = cluster.owner(VPN);
        if (owner != node && random.nextBoolean()) {
            steps.add("failover");
            owner.kill();
            owner.restart();
        } else {
            steps.add("takeover");
            cluster.catalog().store(VPN).takeOver();
        }
    }

    private void audit(Bean bean, String run) {
        List<Integer> all = IntStream.range(0, MESSAGES).boxed().toList();
        assertThat(calls).as(run).containsAll(all);
        assertThat(mostRunning).as(run).hasValueLessThanOrEqualTo(bean.sessions());
        assertThat(sent())
                .as(run)
                .containsExactlyInAnyOrderElementsOf(
                        all.stream().filter(bean::sendsFor).toList());
        if (!mayRepeat) {
            assertThat(calls).as(run).hasSize(MESSAGES);
        }
        if (bean.sessions() == 1 || bean.grouped()) {
            assertLastCallsAreInOrder(bean.sessions() == 1 ? 1 : GROUPS, run);
        }
    }

    /** A repeat may go back, but then all its successors must come again too. */
    private void assertLastCallsAreInOrder(int lanes, String run) {
        Map<Integer, Integer> lastCall = new HashMap<>();
        for (int index = 0; index < calls.size(); index++) {
            lastCall.put(calls.get(index), index);
        }
        for (int number = lanes; number < MESSAGES; number++) {
            assertThat(lastCall.get(number))
                    .as("the last call for %d of %s, in %s", number, calls, run)
                    .isGreaterThan(lastCall.get(number - lanes));
        }
    }

    private void fillQueue(Bean bean) {
        fillQueue(bean, MESSAGES, 0);
    }

    private void fillQueue(Bean bean, int messages, int maxRedelivery) {
        String type = bean.grouped() ? "grouped" : "exclusive";
        node.administration()
                .createEndpoint(
                        EndpointKind.QUEUE,
                        "q",
                        ScriptedBean.queue(type).with(Map.of("maxRedelivery", maxRedelivery)),
                        List.of());
        node.administration().createEndpoint(EndpointKind.QUEUE, "out", ScriptedBean.queue("plain"), List.of());
        WorkUnit unit = new WorkUnit();
        for (int number = 0; number < messages; number++) {
            MessageBuilder message = Message.to(TopicName.queueTopic("q")).text(String.valueOf(number));
            unit.publish((bean.grouped() ? message.property("JMSXGroupID", "g" + number % GROUPS) : message).build());
        }
        node.vpn().commit(unit).orThrow();
    }

    private EndpointActivation deploy(Bean bean) throws Exception {
        return deploy(bean, Map.of());
    }

    private EndpointActivation deploy(Bean bean, Map<String, String> moreProperties) throws Exception {
        Map<String, String> properties = new HashMap<>(bean.properties());
        properties.putAll(moreProperties);
        return adapter.deploy(bean.transacted(), properties, message -> {
            mostRunning.accumulateAndGet(running.incrementAndGet(), Math::max);
            try {
                allowedCalls.acquire();
                int number = Integer.parseInt(message.getBody(String.class));
                duringCall.accept(number);
                calls.add(number);
                if (bean.sendsFor(number)) {
                    adapter.send("out", String.valueOf(number));
                }
            } finally {
                if (bean.bound() == 0) {
                    ThreadedAdapter.afterTransaction(running::decrementAndGet);
                } else {
                    running.decrementAndGet();
                }
            }
        });
    }

    private List<Integer> sent() {
        List<Integer> numbers = new ArrayList<>();
        Browse browse = node.browse(EndpointKind.QUEUE, "out", "");
        for (StoredMessage next = browse.next(); next != null; next = browse.next()) {
            numbers.add(Integer.valueOf(new String(next.message().body(), StandardCharsets.UTF_8)));
        }
        return numbers;
    }
}
