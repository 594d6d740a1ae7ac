package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.commit.CommitCounters;
import io.reprise.broker.engine.commit.CommitListener;
import io.reprise.broker.engine.commit.CoreEnd;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.deliver.DispatchTimer;
import io.reprise.broker.engine.duty.Checkpointer;
import io.reprise.broker.engine.duty.Compactor;
import io.reprise.broker.engine.duty.Duty;
import io.reprise.broker.engine.duty.OwnershipWatch;
import io.reprise.broker.engine.duty.PublisherEvictor;
import io.reprise.broker.engine.duty.Reclaimer;
import io.reprise.broker.engine.duty.SnapshotSweeper;
import io.reprise.broker.engine.duty.SteadyDuty;
import io.reprise.broker.engine.duty.UploadSweeper;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.endpoint.EndpointEntities;
import io.reprise.broker.engine.feature.AccessWatch;
import io.reprise.broker.engine.feature.FeatureHost;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.live.LiveParts;
import io.reprise.broker.engine.live.LiveSide;
import io.reprise.broker.engine.match.RoutingTable;
import io.reprise.broker.engine.redelivery.Settlements;
import io.reprise.broker.engine.routing.Publishing;
import io.reprise.broker.engine.routing.SubscriptionChanges;
import io.reprise.broker.engine.routing.TemporaryEndpoints;
import io.reprise.broker.engine.state.Recovery;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.engine.vpn.EngineThreads.Repetition;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.spi.ThreadFailures;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * A VPN during one ownership epoch. It is recovered, runs with its committer and background tasks, and ends once. The
 * thread that opens the VPN starts it. It ends when its committer stops, either by itself or through {@link #close}.
 */
final class Tenure implements VpnEpoch {
    private static final System.Logger LOG = SafeLogger.of(Tenure.class);

    private final VpnStore store;
    private final VpnCore core;
    private final LiveSide live;
    private final long originBits;
    private final EngineThreads threads;
    private final EngineSettings settings;
    private final ConfirmedClock clock;
    private final AtomicLong durableTailFrom = new AtomicLong();
    private final List<ScheduledFuture<?>> duties = new CopyOnWriteArrayList<>();
    private final SteadyDuty ownershipWatch;
    private final FeatureHost features;
    private final Map<Class<?>, Object> featureState;
    private final ThreadFailures failures;
    private final String label;
    private final AccessWatch access = new AccessWatch();
    private final long foldedEntries;
    private final long recoveredCommitNo;
    private volatile Repetition ownershipChecks = () -> {};
    private volatile boolean over;
    private volatile boolean failed;

    private Tenure(
            VpnStore store,
            Recovery.Recovered recovered,
            EngineParts parts,
            CommitCounters counters,
            CommitListener listener) {
        this.store = store;
        this.originBits = recovered.originBits();
        this.foldedEntries = recovered.foldedEntries();
        this.recoveredCommitNo = recovered.state().lastCommitNo();
        this.threads = parts.threads();
        this.settings = parts.settings();
        this.failures = parts.failures();
        this.label = "A thread of VPN '" + store.vpn() + "'";
        DispatchTimer timer = (millis, task) -> parts.threads().timer().after(millis, () -> runOrRecover(task));
        this.clock = new ConfirmedClock(parts.clock(), System::nanoTime, store::databaseMillis);

        EndpointDirectory directory = new EndpointDirectory();
        RoutingTable routing = new RoutingTable();
        EndpointEntities.load(store.loadConfiguration(), directory, routing);
        List<EndpointConfig> leftOver = TemporaryEndpoints.takeOut(directory, routing);
        this.core = new VpnCore(
                store,
                recovered.state(),
                originBits,
                directory,
                routing,
                settings,
                threads.wakeUps(),
                timer,
                clock,
                counters,
                listener,
                Settlements::new,
                parts.memory());
        // First in the log: interrupted deliveries are counted before they are presented again.
        Settlements.countUnsettled(core);
        Publishing publishing = new Publishing(core, recovered.state());
        this.live = new LiveSide(new LiveParts(
                store.vpn(),
                core.reader(),
                publishing.liveStore(threads.duties()),
                threads.wakeUps(),
                timer,
                clock,
                () -> directory.vpn().settings(),
                parts.memory(),
                this::recoverFrom));
        this.ownershipWatch =
                steady("ownership watch", new OwnershipWatch(store, this::ownershipLost, core.dispatch()::resume));
        this.features = parts.features();
        this.featureState = Map.of(
                Publishing.class,
                publishing,
                TemporaryEndpoints.class,
                new TemporaryEndpoints(core, leftOver),
                SubscriptionChanges.class,
                new SubscriptionChanges(core));
    }

    /**
     * The resources that all VPNs of an engine share.
     *
     * @param standbyPermit lets only one standby VPN at a time wait for its owner's lock; otherwise they could occupy
     *     all background threads
     */
    record EngineParts(
            EngineThreads threads,
            EngineSettings settings,
            InstantSource clock,
            FeatureHost features,
            Semaphore standbyLook,
            MemoryBudget memory,
            ThreadFailures failures) {
        /** How often readers that wait for memory are checked. */
        private static final long MEMORY_RETRY_MILLIS = 10;

        EngineParts(EngineThreads threads, EngineSettings settings, InstantSource clock, FeatureHost features) {
            this(
                    threads,
                    settings,
                    clock,
                    features,
                    new Semaphore(1),
                    settings.newMemoryBudget(task -> threads.timer().after(MEMORY_RETRY_MILLIS, task)),
                    new ThreadFailures());
        }
    }

    /** Recovers the VPN from its store. */
    static Tenure recover(VpnStore store, EngineParts parts, CommitCounters counters, CommitListener listener) {
        try (Repetition unused = heartbeat(store, parts.threads(), parts.settings())) {
            return new Tenure(store, Recovery.recover(store), parts, counters, listener);
        }
    }

    /**
     * Starts the committer and the background tasks.
     *
     * @param onEnd called once, on the committer thread, with the reason why the committer stopped
     */
    void start(Consumer<CoreEnd> ended) {

        try (Repetition unused = heartbeat(store, threads, settings)) {
            core.onLive(live);
        }

        state(TemporaryEndpoints.class).deleteLeftOver();
        Thread committer = threads.committers().newThread(() -> commitUntilEnd(ended));
        committer.setName("reprise-committer-" + store.vpn());

        every(settings.checkpointInterval(), "checkpoint", new Checkpointer(core, durableTailFrom));
        every(settings.dutyInterval(), "reclaiming", new Reclaimer(core, durableTailFrom));
        every(settings.dutyInterval(), "compaction", new Compactor(core, durableTailFrom));
        every(settings.dutyInterval(), "snapshots", new SnapshotSweeper(core, clock));
        every(settings.snapshotFlushInterval(), "direct snapshots", live::flush);
        every(settings.dutyInterval(), "history", live::age);
        every(settings.dutyInterval(), "upload sweep", new UploadSweeper(core));
        if (settings.maxPublisherIds() > 0) {
            every(
                    settings.dutyInterval(),
                    "publisher id eviction",
                    new PublisherEvictor(core, settings.maxPublisherIds()));
        }
        every(settings.dutyInterval(), "access", access);
        ownershipChecks =
                threads.ownership().start(checkInterval(store, settings).toMillis(), ownershipWatch);
        features.epochStarted(this);
        try {
            committer.start();
        } catch (RuntimeException | Error noThread) {
            end(ended, CoreEnd.REBUILD);
            throw noThread;
        }
    }

    private void commitUntilEnd(Consumer<CoreEnd> ended) {
        try {
            CoreEnd how = CoreEnd.REBUILD;
            try {
                how = core.run();
            } catch (RuntimeException | Error e) {
                recoverFrom(e);
            }
            end(ended, failed ? CoreEnd.REBUILD : how);
        } catch (Error noMemory) {
            failures.lost(label, noMemory);
        }
    }

    /** Each step runs even if an earlier one fails. */
    private void end(Consumer<CoreEnd> ended, CoreEnd how) {
        over = true;
        failures.require(label, ownershipChecks::close);
        failures.require(label, () -> features.epochEnded(this));
        failures.require(label, () -> live.end("VPN '" + store.vpn() + "' is not served here now"));
        failures.require(label, () -> duties.forEach(duty -> duty.cancel(false)));
        failures.require(label, core::releaseMemory);
        failures.require(label, store::close);
        failures.require(label, () -> ended.accept(how));
    }

    /** Work that an {@code Error} interrupts may leave any state half changed, so the VPN is recovered from its log. */
    private void recoverFrom(Throwable error) {
        failed = true;
        failures.restart(
                label,
                error,
                () -> core.close(new CommitOutcome.Rejected(
                        ErrorCode.VPN_DOWN, "VPN '" + store.vpn() + "' is recovering from an internal error")));
    }

    private void runOrRecover(Runnable work) {
        try {
            work.run();
        } catch (Error e) {
            recoverFrom(e);
        }
    }

    /** Keeps the owner's lock during recovery. Otherwise two brokers could keep taking a large VPN from each other. */
    private static Repetition heartbeat(VpnStore store, EngineThreads threads, EngineSettings settings) {
        long millis = checkInterval(store, settings).toMillis();
        SteadyDuty check = new SteadyDuty("heartbeat of VPN '" + store.vpn() + "'", store::verifyOwnership);
        return threads.ownership().start(millis, check);
    }

    private static Duration checkInterval(VpnStore store, EngineSettings settings) {
        return Collections.min(List.of(settings.dutyInterval(), store.status().checkInterval()));
    }

    private SteadyDuty steady(String name, Duty duty) {
        return new SteadyDuty(name + " of VPN '" + store.vpn() + "'", () -> runOrRecover(duty::runOnce));
    }

    private void every(Duration interval, String name, Duty duty) {
        every(interval, name, steady(name, duty));
    }

    private Runnable every(Duration interval, String name, SteadyDuty duty) {
        long millis = interval.toMillis();
        try {
            ScheduledFuture<?> scheduled =
                    threads.duties().scheduleWithFixedDelay(duty, millis, millis, TimeUnit.MILLISECONDS);
            duties.add(scheduled);
            if (over) {
                scheduled.cancel(false);
            }
            return () -> scheduled.cancel(false);
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.WARNING, name + " refused: the server is stopping", e);
            return () -> {};
        }
    }

    /**
     * Called by the ownership check. That is how an idle owner notices the loss; a busy one notices it at its next
     * append.
     */
    private void ownershipLost() {
        String rollback = store.status().rollback();
        stepDown(rollback.isEmpty() ? "it was taken over by another broker" : rollback);
    }

    /** Ends the epoch without waiting for the database. The VPN is then opened again, or stands by. */
    void stepDown(String reason) {
        if (over) {
            return;
        }
        String text = "VPN '" + store.vpn() + "' steps down: " + reason;
        LOG.log(System.Logger.Level.ERROR, text);
        ownershipChecks.close();
        store.interruptAppend();
        core.close(new CommitOutcome.Rejected(ErrorCode.STEPPED_DOWN, text));
    }

    /**
     * Ends the epoch. Unsaved direct snapshots are written, the entry in progress is finished, and waiting operations
     * are rejected.
     *
     * @param abandonAppend true if the database is unavailable; the entry in progress is then abandoned and nothing
     *     more is written
     */
    void close(CommitOutcome outcome, boolean abandonAppend) {
        duties.forEach(duty -> duty.cancel(false));
        if (!abandonAppend) {
            flushLast();
        }
        core.close(outcome);
        if (abandonAppend) {
            store.interruptAppend();
        }
    }

    private void flushLast() {
        try {
            live.flush();
        } catch (RuntimeException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "direct snapshots of VPN '" + store.vpn() + "' could not be stored before it stopped",
                    e);
        }
    }

    /** Returns whether a jump of this machine's clock is being ignored [LOG.md L20]. */
    boolean isClockRefused() {
        return clock.isRefusing();
    }

    VpnStore store() {
        return store;
    }

    /** Returns why the database cannot be used, according to the latest ownership check; empty if it can. */
    String databaseFault() {
        String fault = ownershipWatch.lastFault();
        return fault.isEmpty() ? store.status().fault() : fault;
    }

    @Override
    public VpnCore core() {
        return core;
    }

    @Override
    public <T> T state(Class<T> type) {
        return type.cast(Objects.requireNonNull(featureState.get(type)));
    }

    @Override
    public Executor background() {
        return threads.duties();
    }

    @Override
    public Runnable schedule(String name, Duty task) {
        return every(settings.dutyInterval(), name, steady(name, task));
    }

    @Override
    public AccessWatch access() {
        return access;
    }

    @Override
    public LiveSide live() {
        return live;
    }

    @Override
    public long originBits() {
        return originBits;
    }

    /** Returns the number of entries that a recovery would apply now. */
    long checkpointLagEntries() {
        long lastCommitNo = core.figures().lastCommitNo();
        long tailFrom = durableTailFrom.get();
        return tailFrom == 0 ? foldedEntries + lastCommitNo - recoveredCommitNo : lastCommitNo + 1 - tailFrom;
    }

    long durableTailFrom() {
        return durableTailFrom.get();
    }

    long foldedEntries() {
        return foldedEntries;
    }
}
