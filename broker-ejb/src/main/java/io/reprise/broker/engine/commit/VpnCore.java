package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.deliver.DeliveryTokens;
import io.reprise.broker.engine.deliver.DispatchContext;
import io.reprise.broker.engine.deliver.DispatchParts;
import io.reprise.broker.engine.deliver.DispatchTimer;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.ReplayWakeup;
import io.reprise.broker.engine.deliver.SettlementSink;
import io.reprise.broker.engine.deliver.VpnDispatch;
import io.reprise.broker.engine.deliver.outage.PausedBeans;
import io.reprise.broker.engine.deliver.read.MessageReader;
import io.reprise.broker.engine.deliver.redo.EndpointRedo;
import io.reprise.broker.engine.deliver.remote.RemoteTurns;
import io.reprise.broker.engine.deliver.state.UnappliedSends;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.live.LiveFeed;
import io.reprise.broker.engine.log.Effect.Quiesced;
import io.reprise.broker.engine.match.RoutingTable;
import io.reprise.broker.engine.room.BacklogMemory;
import io.reprise.broker.engine.room.ConsumerProgress;
import io.reprise.broker.engine.room.Room;
import io.reprise.broker.engine.room.VpnUsage;
import io.reprise.broker.engine.state.HistoryChanges;
import io.reprise.broker.engine.state.Holdings;
import io.reprise.broker.engine.state.UnusedUploads;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.engine.state.VpnSummary;
import io.reprise.broker.engine.state.index.EntryIndex;
import io.reprise.broker.engine.state.index.IndexPaging;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.session.SessionRecords;
import io.reprise.broker.model.spi.memory.MemoryAccount;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.spi.memory.MemoryUse;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The running engine of a VPN while this server owns it: its state, routing, delivery and {@link Committer}, the thread
 * that stores all changes as log entries (one row per commit). It is created from a recovered state, and is unusable
 * once its committer has stopped. Thread-safe.
 */
public final class VpnCore {
    private final VpnStore store;
    private final VpnState state;
    private final EndpointDirectory directory;
    private final RoutingTable routing;
    private final MessageReader reader;
    private final VpnDispatch dispatch;
    private final Intake intake;
    private final Committer committer;
    private final UnappliedSends sends;
    private final EngineSettings settings;
    private final OverflowControl overflow;
    private final Room room;
    private final ReplayLogQuota logQuota;
    private final ParkedPublishes parked;
    private final DispatchTimer timer;
    private final ReplayWakeup replays = new ReplayWakeup();
    private final SubjectHeads heads = new SubjectHeads();
    private final InstantSource clock;
    private final CommitCounters counters;
    private final CommitListener listener;
    private final MemoryBudget memory;
    private final List<MemoryAccount> caches = new CopyOnWriteArrayList<>();
    private volatile LiveFeed live = LiveFeed.NONE;

    public VpnCore(
            VpnStore store,
            VpnState state,
            long originBits,
            EndpointDirectory directory,
            RoutingTable routing,
            EngineSettings settings,
            Executor wakeUps,
            DispatchTimer timer,
            InstantSource clock,
            CommitCounters counters,
            CommitListener listener,
            Function<VpnCore, SettlementSink> settlements,
            Duration maxFailurePause,
            MemoryBudget memory,
            BacklogMemory backlogMemory) {
        this.store = store;
        this.state = state;
        this.directory = directory;
        this.routing = routing;
        this.settings = settings;
        this.reader = new MessageReader(store, state.entries(), settings.cacheBytes());
        this.memory = memory;
        reader.chargeTo(memory);
        DeliveryMarkQueue marks = new DeliveryMarkQueue(settings.leastMarkAge(), settings.forcedMarkAge());
        this.intake =
                new Intake(settings.intakeKib(), settings.promotionKib(), marks, new OperationTimeouts(timer), memory);
        this.timer = timer;
        this.sends = new UnappliedSends(settings, this::stalledNanos);
        this.dispatch = new VpnDispatch(new DispatchContext(
                store.vpn(),
                originBits,
                reader,
                settlements.apply(this),
                wakeUps,
                timer,
                replays,
                clock,
                new DeliveryTokens(),
                state.sessions()::exists,
                store.status()::mayPresent,
                maxFailurePause,
                sends,
                directory::matchesSelector,
                new DispatchParts(PausedBeans::new, EndpointRedo::new, RemoteTurns::new)));
        directory.all().forEach(endpoint -> dispatch.load(endpoint, state.endpoint(endpoint.id()), state));
        this.overflow = new OverflowControl(dispatch);
        this.room = new Room(
                new VpnUsage(
                        state, directory, backlogMemory, () -> heads.heapBytes(state), heads::forgettableHeapBytes),
                directory,
                this::progressOf);
        this.logQuota = new ReplayLogQuota(state, directory);
        this.parked = new ParkedPublishes(
                logQuota, intake, counters, listener, settings.replayLogWait().toNanos(), settings.intakeKib() * 1024L);
        this.clock = clock;
        this.counters = counters;
        this.listener = listener;
        this.committer = new Committer(
                new Committer.Dependencies(store, state, directory, heads, dispatch, reader, clock, counters, listener),
                intake,
                marks,
                logQuota,
                parked,
                room.usage());
    }

    private long stalledNanos() {
        return store.status().fault().isEmpty() ? committer.busyNanos() : Long.MAX_VALUE;
    }

    private ConsumerProgress progressOf(long endpointId) {
        EndpointDispatch endpoint = dispatch.endpoint(endpointId);
        return endpoint == null ? ConsumerProgress.NONE : endpoint.progress();
    }

    /** Runs the committer on the calling thread until {@link #close} or a fatal error, and returns why it stopped. */
    public CommitterStopReason run() {
        try {
            committer.run();
        } finally {
            dispatch.endAll("VPN '" + store.vpn() + "' is not served here now");
        }
        return committer.stopReason();
    }

    /**
     * Stops the committer after the queued settlements. Queued publishes and later operations get the given outcome.
     */
    public void close(CommitOutcome outcome) {
        intake.close(outcome);
    }

    /** Adds a cache to the memory budget for the life of this core. {@code shed} is asked to free memory. */
    public MemoryAccount openCache(Consumer<String> shed) {
        MemoryAccount account = memory.open(MemoryUse.CACHE, shed);
        caches.add(account);
        return account;
    }

    /** Releases the caches' memory, after the committer has stopped. */
    public void releaseMemory() {
        reader.close();
        caches.forEach(MemoryAccount::close);
    }

    public VpnStore store() {
        return store;
    }

    /** See {@link VpnStore#formatLevel}. */
    public FormatLevel formatLevel() {
        return store.formatLevel();
    }

    public EndpointDirectory directory() {
        return directory;
    }

    public RoutingTable routing() {
        return routing;
    }

    /** Returns the index of the log's entries, which any thread may read. */
    public EntryIndex entries() {
        return state.entries();
    }

    public IndexPaging paging() {
        return state.paging();
    }

    /** Returns a number that changes whenever messages are erased. Never blocks. */
    public long erasures() {
        return state.keys().erasures();
    }

    public SessionRecords sessionRecords() {
        return state.sessions();
    }

    public MessageReader reader() {
        return reader;
    }

    public VpnDispatch dispatch() {
        return dispatch;
    }

    public Intake intake() {
        return intake;
    }

    public UnappliedSends sends() {
        return sends;
    }

    /** Waits until the non-persistent sends so far are applied, or throws. For an action, which must not go on without them. */
    public void awaitSends() {
        if (!sends.isEmpty()) {
            callOnCommitter(vpn -> true);
        }
    }

    public OverflowControl overflow() {
        return overflow;
    }

    public Room room() {
        return room;
    }

    public ReplayLogQuota replayLogQuota() {
        return logQuota;
    }

    public ParkedPublishes parked() {
        return parked;
    }

    public InstantSource clock() {
        return clock;
    }

    public DispatchTimer timer() {
        return timer;
    }

    public CommitCounters counters() {
        return counters;
    }

    public CommitListener listener() {
        return listener;
    }

    /** Returns how long a caller waits for an outcome. */
    public long timeoutMillis() {
        return settings.publishTimeout().toMillis();
    }

    public String node() {
        return settings.node();
    }

    public Duration stuckDeliveryAge() {
        return settings.stuckDeliveryAge();
    }

    /** Returns an endpoint, or throws {@code NOT_FOUND}. */
    public EndpointConfig endpoint(EndpointKind kind, String name) {
        EndpointConfig endpoint = directory.resolve(kind, name);
        if (endpoint == null) {
            throw new BrokerException(
                    ErrorCode.NOT_FOUND,
                    EndpointConfig.label(kind, name) + " does not exist in VPN '" + store.vpn() + "'");
        }
        return endpoint;
    }

    /** Returns the dispatcher of an endpoint, or throws {@code NOT_FOUND} if the endpoint has been deleted. */
    public EndpointDispatch dispatchOf(EndpointConfig endpoint) {
        EndpointDispatch found = dispatch.endpoint(endpoint.id());
        if (found == null) {
            throw new BrokerException(ErrorCode.NOT_FOUND, endpoint.label() + " has been deleted");
        }
        return found;
    }

    /** Waits until an endpoint has finished {@linkplain EndpointDispatch#isLoading loading}, or is deleted. Not for the committer thread. */
    public void awaitLoaded(long endpointId) {
        for (EndpointDispatch found = dispatch.endpoint(endpointId);
                found != null && found.isLoading();
                found = dispatch.endpoint(endpointId)) {
            callOnCommitter(vpn -> true);
        }
    }

    /** Returns what an endpoint holds as of the last entry, without waiting for the committer. */
    public Holdings holdings(EndpointConfig endpoint) {
        return dispatch.betweenEntries(() -> Holdings.of(endpoint, directory, id -> {
            EndpointDispatch found = dispatch.endpoint(id);
            return found == null ? Holdings.NONE : found.storedSummary().own();
        }));
    }

    /** Like {@link #holdings(EndpointConfig)}, on the committer thread. It includes the sends of slots that were leased since the last entry. */
    public Holdings holdings(EndpointConfig endpoint, VpnState current) {
        return Holdings.of(endpoint, directory, current::ownHoldings);
    }

    /** Returns a summary of the VPN as of the last entry, without waiting for the committer. */
    public VpnSummary summary() {
        return committer.summary();
    }

    /** Returns a number that grows before the committer does anything, so that a task can tell whether to ask it again. Never blocks. */
    public long committerSteps() {
        return committer.steps();
    }

    /** Returns how long the committer has been working on the current entry, or zero if it is idle. Never blocks. */
    public Duration committerBusyTime() {
        return Duration.ofNanos(committer.busyNanos());
    }

    public int waitingOperations() {
        return intake.size();
    }

    /** Queues a configuration change. The {@code planner} runs on the committer thread. */
    public PendingOutcome configure(Function<VpnState, ConfigurationPlan> planner) {
        return offer(new ConfigurationOperation(planner, timeoutMillis()));
    }

    /**
     * Restores the retained and recent messages of topics for subscribers without a queue, and registers their feed for
     * new entries. Must be called before the committer runs. Reads from the database.
     */
    public void attachLiveFeed(LiveFeed feed) {
        new SubjectRecovery(store, state, heads, feed, directory.vpn().row().originCommitNo())
                .run(directory.vpn().settings(), clock.millis());
        live = feed;
        committer.setLiveFeed(feed);
    }

    /**
     * Returns the first entry that must not be reclaimed or compacted, because recovery or live subscribers may read
     * it.
     *
     * @param tailFrom the first entry that recovery needs
     */
    public long firstRetainedCommitNo(long tailFrom) {
        long msgId = live.retainFromMsgId();
        EntryIndex.Location location = state.entries().find(msgId);
        return location.exists() ? Math.min(tailFrom, location.commitNo()) : tailFrom;
    }

    /** See {@link LiveFeed#takeHistoryChanges}. */
    public HistoryChanges takeHistoryChanges() {
        return live.takeHistoryChanges();
    }

    public UnusedUploads uploads() {
        return state.uploads();
    }

    /** Forgets topics with no retained message and no message since then. Their sequence numbers restart. */
    public void forgetSubjectsOlderThan(long millis) {
        callOnCommitter(vpn -> {
            heads.forgetOlderThan(millis, vpn);
            return true;
        });
    }

    /** Forgets a page of the topics with no retained message, oldest first, with their recent messages. Returns the heap freed. */
    public long forgetOldestSubjects(long heapBytes) {
        SubjectHeads.Forgotten forgotten = callOnCommitter(vpn -> heads.forgetOldest(heapBytes));
        live.evictHistory(forgotten.subjects());
        return forgotten.heapBytes();
    }

    /** Returns the hook through which delivery wakes the tasks that add replayed messages to endpoints. */
    public ReplayWakeup replays() {
        return replays;
    }

    /** Records a shutdown with all deliveries settled, so that none counts as possibly delivered [LOG.md L24]. */
    public PendingOutcome recordCleanShutdown() {
        return write(draft -> draft.addEffect(new Quiesced()));
    }

    /** Stores the unsettled deliveries before a shutdown, so that they count as attempts. */
    public PendingOutcome recordUnsettledDeliveries() {
        intake.markRegardlessOfAge();
        return write(draft -> {});
    }

    /**
     * Runs a task on the committer thread between two entries, and waits for its result.
     *
     * @param task reads or copies the state; it must be short, and must not run application code
     * @throws io.reprise.broker.model.error.BrokerException if the committer has stopped
     */
    public <T> T callOnCommitter(Function<VpnState, T> task) {
        return call(task, false);
    }

    /** Like {@link #callOnCommitter}, for a task that may change where messages go. No send is answered early until it has run. */
    public <T> T rerouteOnCommitter(Function<VpnState, T> task) {
        return call(task, true);
    }

    private <T> T call(Function<VpnState, T> task, boolean reroutes) {
        AtomicReference<@Nullable T> result = new AtomicReference<>();
        offer(new CommitterTask(() -> result.set(task.apply(state)), reroutes, timeoutMillis()))
                .await()
                .orThrow();
        T computed = result.get();
        if (computed == null) {
            throw new BrokerException(ErrorCode.VPN_DOWN, "not computed");
        }
        return computed;
    }

    /** Throws {@code DATABASE_UNAVAILABLE} during an outage, for callers that must not wait for its end. */
    public void requireDatabase() {
        String fault = store.status().fault();
        if (!fault.isEmpty()) {
            throw new BrokerException(
                    ErrorCode.DATABASE_UNAVAILABLE, "VPN '" + store.vpn() + "' has no database: " + fault);
        }
    }

    /** Like {@link #callOnCommitter}, but does not wait. */
    public PendingOutcome submitToCommitter(Consumer<VpnState> task) {
        return offer(new CommitterTask(() -> task.accept(state), timeoutMillis()));
    }

    /** Queues an operation for the committer. A publish may block until the {@link Intake} has capacity. */
    public <O extends Operation> O offer(O operation) {
        intake.offer(operation, timeoutMillis());
        return operation;
    }

    /** Queues a function that acts as {@link Operation#decide}, and adds about {@code entryBytes} to an entry. */
    public PendingOutcome decide(int entryBytes, BiPredicate<Operation, Draft> decision) {
        return offer(new FunctionOperation(64 + entryBytes, decision, timeoutMillis()));
    }

    /** Queues a change that cannot be rejected. The outcome carries the number of messages that the change returns. */
    public PendingOutcome writeAndCount(int entryBytes, ToIntFunction<Draft> change) {
        return decide(entryBytes, (operation, draft) -> {
            draft.include(operation, new Stored(0, change.applyAsInt(draft)));
            return true;
        });
    }

    /** Queues a small change that cannot be rejected. */
    public PendingOutcome write(Consumer<Draft> change) {
        return writeAndCount(0, draft -> {
            change.accept(draft);
            return 0;
        });
    }
}
