package io.reprise.broker.engine.vpn;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.commit.CommitCounters;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.feature.FeatureHost;
import io.reprise.broker.engine.fixture.BrokerThreads;
import io.reprise.broker.engine.fixture.Consumers;
import io.reprise.broker.engine.fixture.ManualScheduler;
import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.fixture.SettableClock;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.fixture.TestSettings;
import io.reprise.broker.engine.history.HistoryWriter;
import io.reprise.broker.engine.live.LiveStore;
import io.reprise.broker.engine.log.CommitBlock;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.maintenance.Checkpointer;
import io.reprise.broker.engine.owner.OwnerDirectory;
import io.reprise.broker.engine.routing.Publishing;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.engine.state.index.StorageUsage;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.definition.BrokerDefinitions;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointAttribute;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.model.management.EndpointStatistics;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.management.VpnView;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.RoutingSpi;
import io.reprise.broker.model.spi.Singletons;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.spi.management.Events;
import io.reprise.broker.model.spi.transfer.Transfers;
import io.reprise.broker.model.testing.Waits;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * A complete VPN on a scripted in-memory store. The test drives its clock and background tasks. It steps down and recovers like a
 * real VPN. Its one commit thread, the committer, writes each batch of operations as one log entry.
 *
 * <p>By default, a delivery that stays unsettled is not recorded (marked) in the log. That entry is written after a few
 * milliseconds of real time, so it could consume a fault that a test scripted for another entry.
 *
 * <p>Unlike the fixtures in {@code engine.fixture}, this one assembles package-private classes, so it has to stay in their
 * package.
 */
public final class TestVpn implements TestClient, AutoCloseable {
    public static final Duration SOON = Waits.SOON;
    public static final Duration NOW = Duration.ZERO;
    private static final BranchId RESERVATION = new BranchId(99, new byte[] {9}, new byte[] {9});
    private static final Duration NEVER = Duration.ofDays(1);

    public final SettableClock clock;
    public final ScriptedStore.Script script;
    public final Events events = new Events();
    private final BrokerThreads factory = new BrokerThreads("background");
    public final ManualScheduler backgroundTasks = new ManualScheduler(factory);
    final VpnSupervisor supervisor;
    public final VpnSpi vpn;
    public final AdministrationSpi administration;
    private final EngineSettings settings;
    private volatile InMemoryVpnStore rows;
    private volatile String openingRefusal = "";
    private long knownEpoch;
    private volatile @Nullable Thread committer;
    private volatile @Nullable InMemoryVpnStore otherOwner;
    /** Runs after every committed entry. */
    public volatile Runnable onCommit = () -> {};

    final FeatureHost features = new FeatureHost(this::supervisor);

    private TestVpn(InMemoryVpnStore rows, SettableClock clock, ScriptedStore.Script script, EngineSettings settings) {
        this.rows = rows;
        this.clock = clock;
        this.script = script;
        this.settings = settings;
        EngineThreads threads = new EngineThreads(this::committer, backgroundTasks, backgroundTasks, clock);
        boolean[] openedBefore = {false};
        supervisor = new VpnSupervisor(
                "default",
                () -> {
                    failIfOwnedByAnotherBroker();
                    String refusal = openingRefusal;
                    if (!refusal.isEmpty()) {
                        throw new IllegalStateException(refusal);
                    }
                    this.rows = openedBefore[0] ? this.rows.takeOver() : this.rows;
                    openedBefore[0] = true;
                    return new ScriptedStore(this.rows, script);
                },
                new OwnedVpn.EngineContext(threads, settings, clock, features),
                new CommitCounters(),
                new VpnEvents(
                        (nanos, operations, messages, bytes) -> onCommit.run(), events, "default", Runnable::run));
        EngineBroker.startFeatures(features);
        supervisor.openNow();
        knownEpoch = rows.epoch();
        administration = new EngineAdministration(supervisor, TestVpn::notServed, features);
        vpn = routing().connect(MANAGEMENT);
    }

    private VpnSupervisor supervisor(String name) {
        return supervisor;
    }

    public boolean isActive() {
        return supervisor.status() == VpnStatus.ACTIVE;
    }

    public boolean isFenced() {
        return supervisor.status() == VpnStatus.FENCED;
    }

    public boolean isClockRefused() {
        return supervisor.isIgnoringClockJump();
    }

    public long originBits() {
        return supervisor.epoch().originBits();
    }

    public CommitCounters counters() {
        return supervisor.counters();
    }

    public BrokerDefinitions definitions() {
        return new EngineDefinitions(new DefaultVpnOnly(() -> supervisor), clock);
    }

    /** Runs the alarm check once, and returns the alarms that it raised. */
    public List<AlarmView> checkAlarms() {
        Alarms alarms = new Alarms();
        new VpnAlarmMonitor(
                        supervisor, alarms, () -> "", clock, VpnAlarmMonitor.Thresholds.DEFAULTS, new OwnerDirectory())
                .runOnce();
        return alarms.list("default");
    }

    /** Ends all flows, and waits up to {@code wait} for the deliveries that applications have received to be settled. */
    public void drainForStop(Duration wait) {
        supervisor.drain(wait);
    }

    public void stop(Duration wait) {
        supervisor.stop(wait);
    }

    public LiveStore liveStore() {
        return supervisor.epoch().state(Publishing.class).liveStore(backgroundTasks);
    }

    public RoutingSpi routing() {
        return features.routing();
    }

    public Transfers transfers() {
        return administration.transfers();
    }

    @Override
    public Singletons singletons() {
        return features;
    }

    @Override
    public VpnSpi vpn() {
        return vpn;
    }

    public TestClient connect(ClientIdentity client) {
        return TestClient.of(features, Caller.client("default", client));
    }

    /** Reserves space in the replay log with a prepared branch, which trimming cannot free. */
    public void reserveLogSpace(int sizeBytes) {
        Message filler =
                Message.to(TopicName.of("r")).bytes(new byte[sizeBytes - 1]).build();
        vpn.prepare(RESERVATION, WorkUnit.publishing(filler)).orThrow();
    }

    public void releaseLogSpace() {
        vpn.rollbackPrepared(RESERVATION).orThrow();
    }

    private static VpnView notServed(String vpn) {
        throw new BrokerException(ErrorCode.VPN_DOWN, "VPN '" + vpn + "' is not served");
    }

    private void failIfOwnedByAnotherBroker() {
        if (otherOwner != null) {
            throw new BrokerException(ErrorCode.LIVE_OWNER_EXISTS, "owned by 'another', which is alive");
        }
    }

    /** Makes every attempt to open the VPN fail with the given reason. An empty reason ends the failures. */
    void refuseOpening(String reason) {
        openingRefusal = reason;
    }

    /** Simulates a takeover by another broker that stays alive, and returns that broker's store. */
    public InMemoryVpnStore simulateTakeover() {
        InMemoryVpnStore other = rows.takeOver();
        otherOwner = other;
        return other;
    }

    /** Simulates the end of the broker that took over. */
    public void stopOtherOwner() {
        rows = Objects.requireNonNull(otherOwner);
        otherOwner = null;
    }

    private Thread committer(Runnable runnable) {
        committer = factory.newThread(runnable);
        return committer;
    }

    void interruptCommitter() {
        Objects.requireNonNull(committer).interrupt();
    }

    public static TestVpn start() {
        return start(settings -> settings);
    }

    public static TestVpn start(UnaryOperator<TestSettings> settings) {
        SettableClock clock = new SettableClock();
        return start(settings, clock, clock);
    }

    /**
     * Restores the production delays after which an unsettled delivery is marked, for tests in which marks should race with other
     * operations.
     */
    public static TestSettings withTimedMarks(TestSettings settings) {
        EngineSettings defaults = EngineSettings.defaults("test");
        return settings.withMarkAges(defaults.leastMarkAge(), defaults.forcedMarkAge());
    }

    /** Starts a VPN whose wall clock and database clock can differ. */
    public static TestVpn start(SettableClock clock, SettableClock databaseClock) {
        return start(settings -> settings, clock, databaseClock);
    }

    private static TestVpn start(
            UnaryOperator<TestSettings> settings, SettableClock clock, SettableClock databaseClock) {
        return new TestVpn(
                InMemoryVpnStore.create("default", databaseClock),
                clock,
                new ScriptedStore.Script(),
                settings.apply(TestSettings.defaults("test")
                                .withMarkAges(NEVER, NEVER)
                                .withPublishTimeout(Waits.TOO_LATE))
                        .build());
    }

    public InMemoryVpnStore rows() {
        return rows;
    }

    /** Stops this VPN cleanly and starts a new one on the same store. */
    public TestVpn restarted() {
        close();
        return new TestVpn(rows.takeOver(), clock, script, settings);
    }

    @Override
    public void close() {
        factory.brokerStopping();
        supervisor.stop(Duration.ofSeconds(5));
        backgroundTasks.shutdownNow();
    }

    // ---- test helpers ----

    /**
     * Keeps no recent messages for reconnecting topic subscribers, so that entries are deleted as soon as no endpoint or replay
     * log needs them.
     */
    public TestVpn withoutHistory() {
        VpnSettings settings = administration.vpn().settings();
        administration.changeVpn(settings.with(VpnAttributes.CACHE_EXPIRE_TIME, 0L), -1);
        return this;
    }

    public static EndpointSettings queue() {
        return EndpointSettings.clientCreated(EndpointKind.QUEUE);
    }

    public static EndpointSettings topicEndpoint() {
        return EndpointSettings.clientCreated(EndpointKind.TOPIC_ENDPOINT);
    }

    public void createQueue(String name, String... filters) {
        createQueue(name, queue(), filters);
    }

    public void createQueue(String name, EndpointSettings endpointSettings, String... filters) {
        administration.createEndpoint(EndpointKind.QUEUE, name, endpointSettings, filters(filters));
    }

    public void createTopicEndpoint(String name, EndpointSettings endpointSettings, String... filters) {
        administration.createEndpoint(EndpointKind.TOPIC_ENDPOINT, name, endpointSettings, filters(filters));
    }

    public static List<TopicFilter> filters(String... filters) {
        return Arrays.stream(filters).map(TopicFilter::of).toList();
    }

    public <T> void change(String queue, EndpointAttribute<T> attribute, T value) {
        EndpointSettings before =
                administration.endpoint(EndpointKind.QUEUE, queue).orElseThrow().settings();
        administration.changeEndpoint(EndpointKind.QUEUE, queue, before.with(attribute, value), -1);
    }

    public static Message message(String topic, String text) {
        return Message.to(TopicName.of(topic)).text(text).build();
    }

    public CommitOutcome publish(String topic, String text) {
        return publish(message(topic, text));
    }

    public CommitOutcome publish(Message message) {
        return vpn.commit(WorkUnit.publishing(message));
    }

    public ConsumerFlow bind(String queue) {
        return bind(new BindRequest(EndpointKind.QUEUE, queue, "test"));
    }

    public ConsumerSession consume(String queue) {
        return bind(queue).openSession();
    }

    public static String text(Delivery delivery) {
        return new String(delivery.message().body(), StandardCharsets.UTF_8);
    }

    public static @Nullable String nextText(ConsumerSession session) {
        Delivery delivery = Consumers.receive(session, NOW);
        return delivery == null ? null : text(delivery);
    }

    public static Delivery next(ConsumerSession session) {
        return Objects.requireNonNull(Consumers.receive(session, SOON), "no message came");
    }

    /** Receives and acknowledges all available messages, and returns their texts in order. */
    public List<String> drain(ConsumerSession session) {
        List<String> texts = new ArrayList<>();
        Delivery delivery = Consumers.receive(session, NOW);
        while (delivery != null) {
            texts.add(text(delivery));
            acknowledge(delivery);
            delivery = Consumers.receive(session, NOW);
        }
        return texts;
    }

    public void acknowledge(Delivery delivery) {
        assertThat(vpn.commit(WorkUnit.acknowledging(delivery))).isInstanceOf(CommitOutcome.Stored.class);
    }

    public Delivery publishAndReceive(ConsumerSession session, String topic, String text) {
        publish(topic, text);
        return next(session);
    }

    /** Returns a queue's statistics after the committer has processed all earlier operations. */
    public EndpointStatistics queueStatistics(String queue) {
        awaitCommitter();
        return administration.endpointStatistics(EndpointKind.QUEUE, queue);
    }

    public long endpointId(String queue) {
        return Objects.requireNonNull(core().directory().byName(EndpointKind.QUEUE, queue))
                .id();
    }

    /** Returns the ids of the messages on a queue. */
    public Set<Long> messageIdsOn(String queue) {
        long id = endpointId(queue);
        return core().callOnCommitter(state -> {
            Set<Long> ids = new TreeSet<>();
            Objects.requireNonNull(state.endpoint(id)).forEach((lane, msgId) -> ids.add(msgId));
            return ids;
        });
    }

    public long spooled(String queue) {
        return queueStatistics(queue).spooledMsgCount();
    }

    public StorageUsage storage() {
        return supervisor.epoch().storage();
    }

    public VpnCore core() {
        return supervisor.epoch().core();
    }

    /** Blocks the committer in the append of a dummy message. Operations submitted from now on share the next entry. */
    public ScriptedStore.Gate holdCommitter() {
        ScriptedStore.Gate gate = script.holdAppends();
        PendingOutcome held = vpn.submit(WorkUnit.publishing(message("nobody's", "x")));
        gate.awaitReached();
        assertThat(held).isNotNull();
        return gate;
    }

    /** Returns the decoded entries from a commit number on. */
    public List<EntryHead> entriesFrom(long commitNo) {
        return rows.log().stream()
                .filter(entry -> entry.commitNo() >= commitNo)
                .map(entry -> EntryCodec.decode(entry.head()))
                .toList();
    }

    /** Fills the current block of the log's index and writes a checkpoint, so that recovery applies none of the entries so far. */
    public void checkpointWholeLog() {
        long last = CommitBlock.blockEnd(lastCommitNo());
        while (lastCommitNo() <= last) {
            publish("unrouted", "filler").orThrow();
        }
        new Checkpointer(core(), new AtomicLong(), new HistoryWriter(core(), 1)).runOnce();
    }

    public long lastCommitNo() {
        return core().callOnCommitter(VpnState::lastCommitNo);
    }

    /** Waits until the VPN has stepped down and is served again after a new takeover. */
    public void awaitServing() {
        Awaitility.await()
                .atMost(SOON)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> rows.epoch() > knownEpoch && supervisor.epochOrNull() != null);
        knownEpoch = rows.epoch();
    }

    /** Waits until the committer is blocked in an append to an unavailable database. */
    public void awaitWriting() {
        Awaitility.await()
                .atMost(SOON)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> Objects.requireNonNull(committer).getState() == Thread.State.WAITING
                        && core().waitingOperations() == 0
                        && isWriting());
    }

    private boolean isWriting() {
        for (StackTraceElement frame : Objects.requireNonNull(committer).getStackTrace()) {
            if (frame.getMethodName().equals("append")) {
                return true;
            }
        }
        return false;
    }

    /** Waits until at least the given number of operations are queued for the committer. */
    public void awaitQueuedOperations(int operations) {
        Awaitility.await()
                .atMost(SOON)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> core().waitingOperations() >= operations);
    }

    /** Runs a blocking call on a new thread. */
    public <T> Future<T> inBackground(Callable<T> call) {
        FutureTask<T> task = new FutureTask<>(call);
        factory.newThread(task).start();
        return task;
    }

    /** Waits until the committer has processed all operations submitted so far. */
    public void awaitCommitter() {
        core().callOnCommitter(state -> true);
    }

    /** Waits until neither the background tasks nor the committer have work. Each can give work to the other. */
    public void awaitIdle() {
        try {
            long tasksBefore;
            do {
                tasksBefore = backgroundTasks.submitted();
                backgroundTasks.awaitIdle();
                awaitCommitter();
            } while (backgroundTasks.submitted() != tasksBefore);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
