package io.reprise.broker.engine.replay;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.replay.ModelEndpoint.Item;
import io.reprise.broker.engine.replay.ModelEndpoint.Logged;
import io.reprise.broker.engine.replay.ModelEndpoint.ModelDelivery;
import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.store.AppendResult;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayFailure;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.replay.ReplayStatus;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicFilter;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The state of a random run of {@link ReplayModelTest}: the engine, its model, endpoints, consumers and injected
 * faults. Used by one thread, which waits for the engine's background work after each step.
 */
abstract class ReplayModelFixture implements AutoCloseable {
    private static final int EVENTS_SHOWN = 60;

    final Random random;
    /**
     * If true, every delivery is recorded in the database at once. Otherwise only those that must be recorded in advance are,
     * such as redeliveries.
     */
    final boolean marksEveryDelivery;

    TestVpn broker;
    final List<Logged> log = new ArrayList<>();
    final List<ModelEndpoint> endpoints = new ArrayList<>();
    final List<Consumer> consumers = new ArrayList<>();
    final List<ModelDelivery> deliveries = new ArrayList<>();
    final Map<BranchId, List<ModelDelivery>> branches = new LinkedHashMap<>();
    private final Deque<String> recentEvents = new ArrayDeque<>();
    long createdMillis;
    long trimmedThroughMsgId;
    InjectedFault fault = InjectedFault.NORMAL;

    /** The fault to inject: none, or a crash before or after a commit is stored. */
    enum InjectedFault {
        NORMAL,
        CRASH_BEFORE_APPEND,
        CRASH_AFTER_APPEND;

        boolean storesEntry() {
            return this != CRASH_BEFORE_APPEND;
        }
    }

    /** A consumer with one flow and one session. */
    final class Consumer {
        final ModelEndpoint endpoint;
        ConsumerFlow flow;
        ConsumerSession session;

        Consumer(ModelEndpoint endpoint) {
            this.endpoint = endpoint;
            bind();
        }

        void bind() {
            flow = broker.bind(new BindRequest(endpoint.kind, endpoint.name, "c"));
            session = flow.openSession();
        }

        boolean mayReceive() {
            boolean active = !endpoint.exclusive
                    || consumers.stream()
                                    .filter(each -> each.endpoint == endpoint)
                                    .findFirst()
                                    .orElseThrow()
                            == this;
            long inFlight = deliveries.stream()
                    .filter(delivered -> delivered.flow == flow && delivered.isCurrent())
                    .count();
            return active
                    && inFlight < endpoint.maxUnacked
                    && !(endpoint.exclusive && endpoint.isRunningElsewhere(flow));
        }
    }

    ReplayModelFixture(long seed) {
        random = new Random(seed);
        marksEveryDelivery = random.nextBoolean();
        Duration age = marksEveryDelivery ? Duration.ZERO : Duration.ofDays(1);
        broker = TestVpn.start(settings -> settings.withCacheBytes(200_000).withMarkAges(age, age));
        createdMillis = now();
        ReplayLogs.enable(broker);
        add(
                new ModelEndpoint(
                        EndpointKind.QUEUE, "x", true, random.nextBoolean(), false, randomMaxUnacked(), false),
                "a/>");
        add(
                new ModelEndpoint(
                        EndpointKind.QUEUE, "n", false, false, false, randomMaxUnacked(), random.nextBoolean()),
                "*/1",
                "b/>");
        add(new ModelEndpoint(EndpointKind.TOPIC_ENDPOINT, "t", true, false, false, randomMaxUnacked(), true), "a/>");
        boolean hasLastValueQueue = random.nextInt(3) == 0;
        if (hasLastValueQueue) {
            add(new ModelEndpoint(EndpointKind.QUEUE, "v", true, false, true, 1, true), "b/1");
        }
    }

    private int randomMaxUnacked() {
        return random.nextBoolean() ? 1 + random.nextInt(4) : 10_000;
    }

    private void add(ModelEndpoint endpoint, String... filters) {
        EndpointSettings settings = EndpointSettings.clientCreated(endpoint.kind)
                .with(
                        EndpointAttributes.ACCESS_TYPE,
                        endpoint.exclusive ? AccessType.EXCLUSIVE : AccessType.NON_EXCLUSIVE)
                .with(EndpointAttributes.RESPECT_MSG_PRIORITY_ENABLED, endpoint.byPriority)
                .with(EndpointAttributes.MAX_DELIVERED_UNACKED_MSGS_PER_FLOW, (long) endpoint.maxUnacked)
                .with(EndpointAttributes.MAX_BIND_COUNT, 10L)
                .with(EndpointAttributes.DEAD_MSG_QUEUE, "")
                .with(EndpointAttributes.PREFETCH, endpoint.onDemand ? Prefetch.NONE : new Prefetch(3));
        if (endpoint.lastValue) {
            settings = settings.with(EndpointAttributes.MAX_SPOOL_USAGE, 0L);
        }
        broker.administration.createEndpoint(endpoint.kind, endpoint.name, settings, TestVpn.filters(filters));
        endpoint.filters.addAll(List.of(filters));
        endpoint.endpointId = Objects.requireNonNull(broker.core().directory().byName(endpoint.kind, endpoint.name))
                .id();
        endpoints.add(endpoint);
        consumers.add(new Consumer(endpoint));
        consumers.add(new Consumer(endpoint));
    }

    @Override
    public void close() {
        broker.close();
    }

    String describeRecentEvents() {
        return String.join("\n  ", recentEvents);
    }

    void trace(String event) {
        recentEvents.addLast(event);
        if (recentEvents.size() > EVENTS_SHOWN) {
            recentEvents.removeFirst();
        }
    }

    <T> T pickRandom(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }

    long now() {
        return broker.clock.millis();
    }

    void subscribe(ModelEndpoint endpoint, String filter, boolean add) {
        TopicFilter topicFilter = TopicFilter.of(filter);
        if (add && endpoint.filters.add(filter)) {
            broker.administration.addSubscription(endpoint.kind, endpoint.name, topicFilter);
        } else if (!add && endpoint.filters.remove(filter)) {
            broker.administration.removeSubscription(endpoint.kind, endpoint.name, topicFilter);
        }
    }

    // ---- fault injection ----

    /**
     * Runs a step with the current {@link #fault}.
     *
     * @param before the number of commits that are stored normally before the fault
     */
    void runWithFault(int before, Supplier<CommitOutcome> step) {
        int[] entriesLeft = {before};
        if (fault != InjectedFault.NORMAL) {
            broker.script.interceptAppends((entry, realAppend) -> {
                if (entriesLeft[0]-- > 0) {
                    return realAppend.get();
                }
                broker.script.stopIntercepting();
                return AppendResult.of(
                        AppendResult.Kind.ABANDONED,
                        fault == InjectedFault.CRASH_AFTER_APPEND
                                ? "cut off after " + realAppend.get().kind()
                                : "cut off before");
            });
        }
        CommitOutcome outcome;
        try {
            outcome = step.get();
        } catch (BrokerException e) {
            outcome = new CommitOutcome.Unknown(String.valueOf(e.getMessage()));
        }
        if (fault == InjectedFault.NORMAL) {
            broker.awaitIdle();
        } else {
            awaitIdleUnlessCrashed();
        }
        trace("done under " + fault + ": " + outcome);
        if (fault != InjectedFault.NORMAL && !broker.script.hasNoInterceptor()) {
            // The step made too few commits to trigger the fault.
            broker.script.stopIntercepting();
            fault = InjectedFault.NORMAL;
        }
        if (fault == InjectedFault.NORMAL) {
            assertThat(outcome).isInstanceOf(CommitOutcome.Stored.class);
        }
    }

    private void awaitIdleUnlessCrashed() {
        try {
            broker.awaitIdle();
        } catch (BrokerException e) {
            trace("cut off meanwhile: " + e.getMessage());
        }
    }

    void awaitRecovery() {
        if (fault != InjectedFault.NORMAL) {
            broker.awaitServing();
        }
    }

    /** Applies an injected crash to the model. Call it after the model has recorded the stored changes. */
    void crashModelIfFaulted() {
        if (fault != InjectedFault.NORMAL) {
            crashModel();
        }
    }

    void crashModel() {
        endpoints.forEach(endpoint -> endpoint.crash(marksEveryDelivery));
        endpoints.forEach(endpoint -> endpoint.prepared.clear());
        deliveries.clear();
        consumers.forEach(Consumer::bind);
        broker.awaitIdle();
        broker.backgroundTasks.runAll();
        broker.awaitIdle();
    }

    // ---- engine state ----

    /** A snapshot of an endpoint in the engine's state. */
    private record EngineEndpointState(
            EndpointReplay replay,
            Set<Long> live,
            Set<Long> setAside,
            Set<Long> postponed,
            long liveBytes,
            long heldBytes) {
        static EngineEndpointState of(EndpointState endpoint) {
            Set<Long> live = new TreeSet<>();
            Set<Long> setAside = new TreeSet<>();
            Set<Long> postponed = new TreeSet<>();
            endpoint.forEach((lane, msgId) -> live.add(msgId));
            for (int generation : endpoint.publishedGenerations()) {
                endpoint.forEach(generation, (lane, msgId) -> {
                    if (endpoint.isSetAside(generation, msgId)) {
                        setAside.add(msgId);
                    }
                });
            }
            if (endpoint.replay().state().holdsBack()) {
                endpoint.forEach(endpoint.lastGeneration(), (lane, msgId) -> postponed.add(msgId));
            }
            return new EngineEndpointState(
                    endpoint.replay(), live, setAside, postponed, endpoint.sizeBytes(), endpoint.postponedBytes());
        }
    }

    /** Advances the model's replays to the engine's progress, then compares model and engine. */
    void observe() {
        broker.awaitIdle();
        VpnCore core = broker.core();
        Map<Long, EngineEndpointState> observed = new TreeMap<>();
        long[] sums = core.callOnCommitter(state -> {
            state.endpoints().forEach(endpoint -> observed.put(endpoint.id(), EngineEndpointState.of(endpoint)));
            return new long[] {state.spooledMessages(), state.spooledBytes()};
        });
        for (ModelEndpoint endpoint : endpoints) {
            observe(endpoint, Objects.requireNonNull(observed.get(endpoint.endpointId)));
        }
        assertThat(sums[0])
                .as("messages of the VPN")
                .isEqualTo(endpoints.stream()
                        .mapToLong(endpoint -> endpoint.live.size() + endpoint.postponed.size())
                        .sum());
        assertThat(sums[1])
                .as("bytes of the VPN")
                .isEqualTo(endpoints.stream()
                        .mapToLong(endpoint -> bytes(endpoint.live) + bytes(endpoint.postponed))
                        .sum());
    }

    private void observe(ModelEndpoint endpoint, EngineEndpointState observed) {
        EndpointReplay replay = observed.replay();
        String before = endpoint.toString();
        if (endpoint.state.holdsBack()) {
            assertThat(replay.cursorMsgId())
                    .as("cursor of %s", endpoint)
                    .isBetween(endpoint.cursorMsgId, endpoint.throughMsgId);
            endpoint.advanceCursor(replay.cursorMsgId(), log, now());
            if (replay.state() == ReplayState.ACTIVE) {
                endpoint.state = ReplayState.ACTIVE;
            } else if (replay.state() == ReplayState.FAILED) {
                assertThat(replay.failure()).isEqualTo(ReplayFailure.MESSAGE_UNAVAILABLE);
                assertThat(trimmedThroughMsgId).as("failed: %s", endpoint).isGreaterThan(endpoint.cursorMsgId);
                endpoint.fail();
            } else if (!replay.state().holdsBack()) {
                assertThat(replay.cursorMsgId()).as("joined: %s", endpoint).isEqualTo(endpoint.throughMsgId);
                endpoint.join();
            }
        }
        endpoint.live.values().stream()
                .filter(item -> item.isExpired(now())
                        && item.claim == null
                        && item.branch == null
                        && !observed.live().contains(item.message.msgId()))
                .toList()
                .forEach(endpoint::remove);
        endpoint.completeIfDone();
        try {
            compare(endpoint, observed);
        } catch (AssertionError e) {
            throw new AssertionError(
                    "%s%n%s,%n before %s,%n seen %s".formatted(e.getMessage(), endpoint, before, observed), e);
        }
    }

    private void compare(ModelEndpoint endpoint, EngineEndpointState observed) {
        assertThat(observed.live()).as("live").isEqualTo(endpoint.live.keySet());
        assertThat(observed.setAside()).as("set aside").isEqualTo(endpoint.setAside.keySet());
        assertThat(observed.postponed()).as("held back").isEqualTo(endpoint.postponed.keySet());
        assertThat(observed.liveBytes()).as("bytes").isEqualTo(bytes(endpoint.live));
        assertThat(observed.heldBytes()).as("bytes held back").isEqualTo(bytes(endpoint.postponed));
        ReplayStatus status = broker.replay().status(MANAGEMENT, endpoint.kind, endpoint.name);
        assertThat(status.state()).as("state").isEqualTo(endpoint.state);
        assertThat(List.of(status.startCount(), status.successCount(), status.failureCount()))
                .as("counts")
                .containsExactly(endpoint.starts, endpoint.successes, endpoint.failures);
        if (!endpoint.lastValue) {
            assertThat(status.replayedTxMsgs()).as("replayed").isEqualTo(endpoint.fedCount);
        }
        assertThat(status.heldBackMsgs()).isEqualTo(endpoint.postponed.size());
        assertThat(status.setAsideMsgs()).isEqualTo(endpoint.setAside.size());
    }

    private static long bytes(Map<Long, Item> items) {
        return items.values().stream()
                .mapToLong(item -> item.message.sizeBytes())
                .sum();
    }

    static CommitOutcome storedOutcome() {
        return new CommitOutcome.Stored(0, 0);
    }

    static WorkUnit acknowledging(List<ModelDelivery> taken) {
        WorkUnit unit = new WorkUnit();
        taken.forEach(delivered -> unit.acknowledge(delivered.delivery));
        return unit;
    }
}
