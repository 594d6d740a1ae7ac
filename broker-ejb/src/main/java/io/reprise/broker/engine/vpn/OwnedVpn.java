package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.commit.CommitCounters;
import io.reprise.broker.engine.commit.CommitListener;
import io.reprise.broker.engine.commit.CommitterStopReason;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.deliver.DispatchTimer;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.endpoint.EndpointEntities;
import io.reprise.broker.engine.erasure.ErasureContext;
import io.reprise.broker.engine.erasure.ErasureJobs;
import io.reprise.broker.engine.feature.AccessRevoker;
import io.reprise.broker.engine.feature.FeatureHost;
import io.reprise.broker.engine.feature.Instrumentation;
import io.reprise.broker.engine.feature.NodeApplications;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.history.HistoryWriter;
import io.reprise.broker.engine.live.LiveContext;
import io.reprise.broker.engine.live.LiveEngine;
import io.reprise.broker.engine.maintenance.BackgroundTask;
import io.reprise.broker.engine.maintenance.Checkpointer;
import io.reprise.broker.engine.maintenance.Compactor;
import io.reprise.broker.engine.maintenance.FaultTolerantTask;
import io.reprise.broker.engine.maintenance.IndexPager;
import io.reprise.broker.engine.maintenance.OwnershipWatch;
import io.reprise.broker.engine.maintenance.PublisherEvictor;
import io.reprise.broker.engine.maintenance.Reclaimer;
import io.reprise.broker.engine.maintenance.Scrubber;
import io.reprise.broker.engine.maintenance.SnapshotSweeper;
import io.reprise.broker.engine.maintenance.UploadSweeper;
import io.reprise.broker.engine.match.RoutingTable;
import io.reprise.broker.engine.redelivery.DeadLetterIndexes;
import io.reprise.broker.engine.redelivery.ExportedMessages;
import io.reprise.broker.engine.redelivery.RemoteConsumers;
import io.reprise.broker.engine.redelivery.Settlements;
import io.reprise.broker.engine.replay.AgingReplays;
import io.reprise.broker.engine.replay.point.DeliveryPauses;
import io.reprise.broker.engine.replay.recovery.RecoveryCatalog;
import io.reprise.broker.engine.room.BacklogMemory;
import io.reprise.broker.engine.routing.BeanSubscriptions;
import io.reprise.broker.engine.routing.Publishing;
import io.reprise.broker.engine.routing.SubscriptionChanges;
import io.reprise.broker.engine.routing.TemporaryEndpoints;
import io.reprise.broker.engine.slot.SlotLeases;
import io.reprise.broker.engine.slot.SlotRecovery;
import io.reprise.broker.engine.state.Recovery;
import io.reprise.broker.engine.state.index.IndexPaging;
import io.reprise.broker.engine.state.index.StorageUsage;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.engine.vpn.EngineThreads.RepeatingTask;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.spi.ThreadFailures;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A VPN during one period (epoch) in which this server owns it. It is recovered, runs with its commit thread
 * (committer) and background tasks, and ends once. The thread that opens the VPN starts it. It ends when its committer
 * stops, either by itself or through {@link #close}.
 */
final class OwnedVpn implements VpnEpoch {
    private static final System.Logger LOG = SafeLogger.of(OwnedVpn.class);
    private static final String CHECKPOINT = "checkpoint";

    private final VpnStore store;
    private final VpnCore core;
    private final LiveEngine live;
    private final HistoryWriter messageHistory;
    private final SlotLeases slots;
    private final Scrubber scrubber;
    private final long originBits;
    private final EngineThreads threads;
    private final EngineSettings settings;
    private final ConfirmedClock wallClock;
    private final AtomicLong durableTailFrom = new AtomicLong();
    private final List<ScheduledFuture<?>> scheduledTasks = new CopyOnWriteArrayList<>();
    private final List<PeriodicTask> periodicTasks = new CopyOnWriteArrayList<>();
    private final long createdNanos = System.nanoTime();
    private final FaultTolerantTask ownershipWatch;
    private final FeatureHost features;
    private final Map<Class<?>, Object> featureState;
    private final ThreadFailures failures;
    private final String label;
    private final AccessRevoker accessRevoker = new AccessRevoker();
    private final long recoveredEntries;
    private final long recoveredCommitNo;
    private volatile RepeatingTask ownershipChecks = () -> {};
    private volatile boolean stopped;
    private volatile boolean failed;
    private volatile boolean restartRequested;

    private OwnedVpn(
            VpnStore store,
            Recovery.Recovered recovered,
            EngineContext context,
            CommitCounters counters,
            CommitListener listener) {
        this.store = store;
        this.originBits = recovered.originBits();
        this.recoveredEntries = recovered.appliedEntries();
        this.recoveredCommitNo = recovered.state().lastCommitNo();
        this.threads = context.threads();
        this.settings = context.settings();
        this.failures = context.failures();
        this.label = "A thread of VPN '" + store.vpn() + "'";
        Instrumentation instrumentation = context.features().instrumentation();
        DispatchTimer timer = instrumentation.timer(
                (millis, task) -> context.threads().timer().schedule(millis, () -> runOrRecover(task)));
        this.wallClock = new ConfirmedClock(context.clock(), threads.timer()::nanoTime, store::databaseMillis);
        InstantSource clock = instrumentation.clock(wallClock);

        EndpointDirectory directory = new EndpointDirectory();
        RoutingTable routing = new RoutingTable();
        EndpointEntities.load(store.loadConfiguration(), directory, routing);
        List<EndpointConfig> leftOver = TemporaryEndpoints.removeLeftOver(directory, routing);
        // Before the endpoints are loaded, which then withhold the messages that slots acknowledge.
        SlotRecovery recoveredSlots = SlotRecovery.run(store, recovered.state(), clock);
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
                instrumentation.maxFailurePause(settings.maxFailurePause()),
                context.memory(),
                context.backlogMemory());
        // Queue this first, so that interrupted deliveries are counted before they are delivered again.
        Settlements.countUnsettled(core);
        Publishing publishing = new Publishing(core, recovered.state(), recoveredSlots, background());
        this.slots = publishing.slots();
        this.live = new LiveEngine(new LiveContext(
                store.vpn(),
                core.reader(),
                publishing.liveStore(background()),
                threads.wakeUps(),
                timer,
                clock,
                () -> directory.vpn().settings(),
                context.memory(),
                this::recoverFrom));
        this.ownershipWatch = faultTolerant(
                "ownership watch", new OwnershipWatch(store, this::ownershipLost, core.dispatch()::resume));
        this.messageHistory = new HistoryWriter(core, recoveredCommitNo - recoveredEntries + 1);
        this.features = context.features();
        this.scrubber = new Scrubber(
                core, durableTailFrom, new Compactor(core, durableTailFrom), new UploadSweeper(core, wallClock));
        RecoveryCatalog recoveries = new RecoveryCatalog(core, features.commits());
        this.featureState = Stream.of(
                        scrubber,
                        new ErasureJobs(new ErasureContext(core, live, slots, messageHistory, scrubber, background())),
                        recoveries.points(),
                        recoveries,
                        new DeliveryPauses(core, features.commits()),
                        messageHistory,
                        publishing,
                        new TemporaryEndpoints(core, leftOver),
                        new SubscriptionChanges(core),
                        new BeanSubscriptions(core),
                        new DeadLetterIndexes(core),
                        new ExportedMessages(core),
                        new RemoteConsumers(core),
                        new AgingReplays(core, recoveries.holds()))
                .collect(Collectors.toUnmodifiableMap(Object::getClass, each -> each));
    }

    /**
     * The resources that all VPNs of an engine share.
     *
     * @param standbyPermit lets only one standby VPN at a time wait for its owner's lock; otherwise they could occupy
     *     all background threads
     */
    record EngineContext(
            EngineThreads threads,
            EngineSettings settings,
            InstantSource clock,
            FeatureHost features,
            Semaphore standbyPermit,
            MemoryBudget memory,
            BacklogMemory backlogMemory,
            ThreadFailures failures) {
        /** How often readers that wait for memory are checked. */
        private static final long MEMORY_RETRY_MILLIS = 10;

        EngineContext(EngineThreads threads, EngineSettings settings, InstantSource clock, FeatureHost features) {
            this(
                    threads,
                    settings,
                    clock,
                    features,
                    new Semaphore(1),
                    settings.newMemoryBudget(task -> threads.timer().schedule(MEMORY_RETRY_MILLIS, task)),
                    new BacklogMemory(settings.backlogMemoryBytes()),
                    new ThreadFailures());
        }
    }

    static OwnedVpn recover(VpnStore store, EngineContext context, CommitCounters counters, CommitListener listener) {
        try (RepeatingTask unused = startHeartbeat(store, context.threads(), context.settings())) {
            return new OwnedVpn(store, Recovery.recover(store), context, counters, listener);
        }
    }

    /**
     * Starts the committer and the background tasks.
     *
     * @param onEnd called once, on the committer thread, with the reason why the committer stopped
     */
    void start(Consumer<CommitterStopReason> onEnd) {

        try (RepeatingTask unused = startHeartbeat(store, threads, settings)) {
            core.attachLiveFeed(features.instrumentation().feed(core, live));
        }

        state(TemporaryEndpoints.class).deleteLeftOver();
        Thread committer = threads.committers().newThread(() -> commitUntilEnd(onEnd));
        committer.setName("reprise-committer-" + store.vpn());

        Checkpointer checkpointer = new Checkpointer(core, durableTailFrom, messageHistory);
        scheduleEvery(settings.checkpointInterval(), CHECKPOINT, checkpointer);
        scheduleEvery(settings.backgroundTaskInterval(), "message history", messageHistory::trim);
        scheduleEvery(
                settings.backgroundTaskInterval(), "reclaiming", new Reclaimer(core, durableTailFrom, checkpointer));
        scheduleEvery(settings.backgroundTaskInterval(), "compaction", scrubber.compactor());
        scheduleEvery(
                settings.backgroundTaskInterval(),
                "index paging",
                new IndexPager(core, durableTailFrom, IndexPaging.BLOCKS_PER_SEGMENT));
        scheduleEvery(settings.backgroundTaskInterval(), "snapshots", new SnapshotSweeper(core, core.clock()));
        scheduleEvery(settings.snapshotFlushInterval(), "direct snapshots", live::flush);
        scheduleEvery(settings.backgroundTaskInterval(), "history", live::evictExpired);
        scheduleEvery(settings.backgroundTaskInterval(), "upload sweep", scrubber.uploads());
        if (settings.maxPublisherIds() > 0) {
            scheduleEvery(
                    settings.backgroundTaskInterval(),
                    "publisher id eviction",
                    new PublisherEvictor(core, settings.maxPublisherIds()));
        }
        scheduleEvery(settings.backgroundTaskInterval(), "access", accessRevoker);
        scheduleEvery(settings.backgroundTaskInterval(), "slots", slots);
        ownershipChecks =
                threads.ownership().start(checkInterval(store, settings).toMillis(), ownershipWatch);
        features.epochStarted(this);
        try {
            committer.start();
        } catch (RuntimeException | Error startFailure) {
            end(onEnd, CommitterStopReason.REBUILD);
            throw startFailure;
        }
    }

    private void commitUntilEnd(Consumer<CommitterStopReason> onEnd) {
        try {
            CommitterStopReason stopReason = CommitterStopReason.REBUILD;
            try {
                stopReason = core.run();
            } catch (RuntimeException | Error e) {
                recoverFrom(e);
            }
            end(onEnd, failed || restartRequested ? CommitterStopReason.REBUILD : stopReason);
        } catch (Error error) {
            failures.lost(label, error);
        }
    }

    /** Each step runs even if an earlier one fails. */
    private void end(Consumer<CommitterStopReason> onEnd, CommitterStopReason stopReason) {
        stopped = true;
        failures.require(label, ownershipChecks::close);
        failures.require(label, slots::close);
        failures.require(label, () -> features.epochEnded(this));
        failures.require(label, () -> live.end("VPN '" + store.vpn() + "' is not served here now"));
        failures.require(label, () -> scheduledTasks.forEach(task -> task.cancel(false)));
        failures.require(label, core::releaseMemory);
        failures.require(label, store::close);
        failures.require(label, () -> onEnd.accept(stopReason));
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
    private static RepeatingTask startHeartbeat(VpnStore store, EngineThreads threads, EngineSettings settings) {
        long millis = checkInterval(store, settings).toMillis();
        FaultTolerantTask check =
                new FaultTolerantTask("heartbeat of VPN '" + store.vpn() + "'", store::verifyOwnership);
        return threads.ownership().start(millis, check);
    }

    private static Duration checkInterval(VpnStore store, EngineSettings settings) {
        return Collections.min(
                List.of(settings.backgroundTaskInterval(), store.status().checkInterval()));
    }

    private FaultTolerantTask faultTolerant(String name, BackgroundTask task) {
        return new FaultTolerantTask(
                name + " of VPN '" + store.vpn() + "'", () -> runOrRecover(task::runOnce), this::databaseFault);
    }

    /** The tasks of one VPN fall due together, because waking a thread costs an idle broker more than the tasks do. */
    private Runnable scheduleEvery(Duration interval, String name, BackgroundTask task) {
        long period = interval.toNanos();
        long delay = period - (System.nanoTime() - createdNanos) % period;
        PeriodicTask periodic = new PeriodicTask(name, task, faultTolerant(name, task), threads.background());
        periodicTasks.add(periodic);
        try {
            ScheduledFuture<?> scheduled =
                    threads.background().scheduleAtFixedRate(periodic, delay, period, TimeUnit.NANOSECONDS);
            scheduledTasks.add(scheduled);
            if (stopped) {
                scheduled.cancel(false);
            }
            return () -> {
                scheduled.cancel(false);
                periodic.cancel();
                periodicTasks.remove(periodic);
            };
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.WARNING, name + " refused: the server is stopping", e);
            return () -> {};
        }
    }

    /** Called by the ownership check. A busy owner may notice the loss earlier, at its next commit. */
    private void ownershipLost() {
        String rollback = store.status().rollback();
        stepDown(rollback.isEmpty() ? "it was taken over by another broker" : rollback);
    }

    /** Ends the epoch without waiting for the database. The VPN is then opened again, or stands by. */
    void stepDown(String reason) {
        if (stopped) {
            return;
        }
        String text = "VPN '" + store.vpn() + "' steps down: " + reason;
        LOG.log(System.Logger.Level.ERROR, text);
        ownershipChecks.close();
        store.interruptAppend();
        core.close(new CommitOutcome.Rejected(ErrorCode.STEPPED_DOWN, text));
    }

    /**
     * Ends the epoch. Unsaved retained direct messages are written, the commit in progress is finished, and waiting operations are
     * rejected.
     *
     * @param abandonAppend true if the database is unavailable; the commit in progress is then abandoned and nothing more is written
     */
    void close(CommitOutcome outcome, boolean abandonAppend) {
        scheduledTasks.forEach(task -> task.cancel(false));
        if (!abandonAppend) {
            flushDirectSnapshots();
        }
        core.close(outcome);
        if (abandonAppend) {
            store.interruptAppend();
        }
    }

    private void flushDirectSnapshots() {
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
    boolean isIgnoringClockJump() {
        return wallClock.isIgnoringJump();
    }

    SlotLeases slots() {
        return slots;
    }

    VpnStore store() {
        return store;
    }

    /** Returns why the database cannot be used, according to the latest ownership check; empty if it can. */
    @Override
    public String databaseFault() {
        String fault = ownershipWatch.lastFailure();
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
    public NodeApplications.Answers applications(NodeApplications.Request request) {
        return features.applications().askAll(settings.node(), request);
    }

    @Override
    public Executor background() {
        return task -> threads.background().execute(() -> runOrRecover(task));
    }

    @Override
    public Runnable schedule(String name, BackgroundTask task) {
        return scheduleEvery(settings.backgroundTaskInterval(), name, task);
    }

    @Override
    public InstantSource realTime() {
        return wallClock;
    }

    @Override
    public void runBackgroundTasks() {
        periodicTasks.forEach(PeriodicTask::runToEnd);
    }

    /** Writes a checkpoint on the calling thread. A failure is only logged. */
    void checkpoint() {
        periodicTasks.stream().filter(task -> task.name().equals(CHECKPOINT)).forEach(PeriodicTask::runToEnd);
    }

    /** Returns why each periodic task is failing, by name; an empty string for one that works. Never blocks. */
    Map<String, String> taskFailures() {
        Map<String, String> failed = new HashMap<>();
        periodicTasks.forEach(task -> failed.put(task.name(), task.failure()));
        return failed;
    }

    @Override
    public void restart() {
        restartRequested = true;
        core.close(new CommitOutcome.Rejected(ErrorCode.VPN_DOWN, "VPN '" + store.vpn() + "' is restarting"));
    }

    boolean isRestartRequested() {
        return restartRequested;
    }

    @Override
    public AccessRevoker accessRevoker() {
        return accessRevoker;
    }

    @Override
    public LiveEngine live() {
        return live;
    }

    @Override
    public long originBits() {
        return originBits;
    }

    /** Returns the number of commits that a recovery would apply now. */
    long checkpointLagEntries() {
        long lastCommitNo = core.summary().lastCommitNo();
        long tailFrom = durableTailFrom.get();
        return tailFrom == 0 ? recoveredEntries + lastCommitNo - recoveredCommitNo : lastCommitNo + 1 - tailFrom;
    }

    /** Returns the size of the log and the message history. Never blocks. */
    StorageUsage storage() {
        return messageHistory.addTo(core.entries().storage());
    }

    long durableTailFrom() {
        return durableTailFrom.get();
    }

    long recoveredEntries() {
        return recoveredEntries;
    }
}
