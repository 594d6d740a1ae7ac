package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.access.ClientAccessCache;
import io.reprise.broker.engine.change.VpnSteps;
import io.reprise.broker.engine.client.ClientRegistry;
import io.reprise.broker.engine.commit.CommitCounters;
import io.reprise.broker.engine.commit.CommitListener;
import io.reprise.broker.engine.commit.CommitterStopReason;
import io.reprise.broker.engine.feature.LocalVpn;
import io.reprise.broker.engine.owner.Owner;
import io.reprise.broker.engine.repair.DamagedVpn;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.engine.traffic.RecentTraffic;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveStatistics;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.vpn.HealthCheck;
import io.reprise.broker.model.work.Uninterruptibly;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Manages the life cycle of one VPN on this server. It opens the VPN, reopens it after a step-down, stands by while
 * another broker owns it, and stops it. An epoch is one period in which this server owns the VPN.
 *
 * <p>Attempts to open run on background threads, one at a time. The other state is guarded by this object's monitor,
 * which is never held during I/O.
 */
final class VpnSupervisor implements LocalVpn {
    private static final System.Logger LOG = SafeLogger.of(VpnSupervisor.class);
    private static final long RETRY_MILLIS = 1_000;

    private final String vpn;
    private final Supplier<VpnStore> opener;
    private final OwnedVpn.EngineContext context;
    private final CommitCounters counters;
    private final CommitListener listener;
    private final ClientRegistry clients;
    private final ClientAccessCache accesses;
    private final RecentTraffic recentTraffic = new RecentTraffic();
    private VpnStatus status = VpnStatus.STARTING;
    private String detail = "starting";
    /** Why the last attempt to open the VPN failed; empty if it succeeded or another broker owns the VPN. */
    private String failure = "";

    private String rollback = "";
    private Instant rolledBackAt = Instant.MIN;
    /** The current epoch, from before its start. Only the methods that end it may use it while it is opening. */
    private @Nullable OwnedVpn ownedVpn;

    private boolean opening;
    private volatile boolean deleted;

    private volatile boolean requiredForReadiness = true;
    private volatile @Nullable PendingHandover pendingHandover;
    private volatile @Nullable DamagedVpn damaged;
    /** Whether another broker owned the VPN at the last attempt to open it. */
    private volatile boolean standby;

    /** Identifies the scheduled attempt to open the VPN. The thread that clears it makes the attempt. */
    private final AtomicReference<@Nullable Object> nextAttempt = new AtomicReference<>();

    private volatile boolean attempted;
    private final CountDownLatch firstAttemptDone = new CountDownLatch(1);
    private volatile CountDownLatch epochEnded = new CountDownLatch(0);

    /** Creates a supervisor. The opener takes over the VPN, and is called again after a failure. */
    VpnSupervisor(
            String vpn,
            Supplier<VpnStore> opener,
            OwnedVpn.EngineContext context,
            CommitCounters counters,
            CommitListener listener) {
        this.vpn = vpn;
        this.opener = opener;
        this.context = context;
        this.counters = counters;
        this.listener = listener;

        this.clients = new ClientRegistry(context.clock());
        accesses = new ClientAccessCache(vpn);
    }

    private record PendingHandover(OwnedVpn ownedVpn, String successor) {}

    @Override
    public String vpn() {
        return vpn;
    }

    synchronized VpnStatus status() {
        return status;
    }

    synchronized String detail() {
        return detail;
    }

    /** Returns why the VPN cannot be served; empty if it is served here or elsewhere, or not yet tried. */
    synchronized String failure() {
        return failure;
    }

    /** Reports whether the VPN is served with its built-in objects, and its commit thread has spent at most the threshold on the current commit. */
    HealthCheck health(Duration stallThreshold) {
        OwnedVpn current = epochOrNull();
        Duration busy = current == null ? Duration.ZERO : current.core().committerBusyTime();
        boolean isStalled = busy.compareTo(stallThreshold) > 0;
        return new HealthCheck(
                "committer." + vpn,
                status() == VpnStatus.ACTIVE && !isStalled,
                isStalled ? "one commit has taken " + busy.toSeconds() + " s" : detail(),
                requiredForReadiness ? Set.of() : Set.of(vpn));
    }

    /** The server's readiness no longer waits for the first opening of this VPN. */
    void excludeFromReadiness() {
        requiredForReadiness = false;
    }

    /** Returns the VPN's clients on this server. They outlive ownership epochs. */
    @Override
    public ClientRegistry clients() {
        return clients;
    }

    /** Returns the data of the VPN's charts. It outlives ownership epochs. */
    RecentTraffic recentTraffic() {
        return recentTraffic;
    }

    /** Returns the cached permissions of the VPN's clients. They outlive ownership epochs. */
    @Override
    public ClientAccessCache accesses() {
        return accesses;
    }

    @Override
    public CommitCounters counters() {
        return counters;
    }

    /** Returns the current ownership epoch, or throws if this server does not serve the VPN now. */
    @Override
    public synchronized OwnedVpn epoch() {
        OwnedVpn current = epochOrNull();
        if (current == null) {
            if (deleted) {
                throw notFound(vpn);
            }
            ErrorCode code = switch (status) {
                case STARTING, RECOVERING -> ErrorCode.VPN_STARTING;
                case FENCED -> opening ? ErrorCode.VPN_STARTING : ErrorCode.STEPPED_DOWN;
                case ACTIVE, STOPPED -> ErrorCode.VPN_DOWN;
            };
            throw new BrokerException(code, "VPN '" + vpn + "' is not served now: " + detail);
        }
        return current;
    }

    static BrokerException notFound(String vpn) {
        return new BrokerException(ErrorCode.NOT_FOUND, "VPN '" + vpn + "' does not exist");
    }

    /** Marks the VPN as deleted, so that it is never opened again. */
    void markDeleted() {
        deleted = true;
    }

    /** Returns whether the VPN is served here. */
    boolean isReady() {
        return epochOrNull() != null;
    }

    boolean isDeleted() {
        return deleted;
    }

    /** Returns whether the VPN is not served here, and another broker owned it at the last attempt. */
    boolean isServedElsewhere() {
        return standby && epochOrNull() == null;
    }

    /** Describes the latest loss of commits if it was detected after the given time; otherwise empty. */
    synchronized String rollbackSince(Instant time) {
        return rolledBackAt.isAfter(time) ? rollback : "";
    }

    boolean isIgnoringClockJump() {
        OwnedVpn current = epochOrNull();
        return current != null && current.isIgnoringClockJump();
    }

    LiveStatistics liveStatistics() {
        OwnedVpn current = epochOrNull();
        return current == null ? LiveStatistics.NONE : current.live().statistics();
    }

    /** Returns the number of operations that wait for the commit thread, or 0 if the VPN is not served here. */
    int waitingOperations() {
        OwnedVpn current = epochOrNull();
        return current == null ? 0 : current.core().waitingOperations();
    }

    /** Every call reaches the VPN through this method, so no client sees a VPN that is only partly loaded. */
    @Override
    public synchronized @Nullable OwnedVpn epochOrNull() {
        return opening ? null : ownedVpn;
    }

    private synchronized @Nullable OwnedVpn epochToEnd() {
        return ownedVpn;
    }

    /** Makes one attempt to open the VPN on the calling thread, and throws on failure. */
    void openNow() {
        VpnStore store = opener.get();
        OwnedVpn opened = recover(store);
        if (!beginOpening(opened)) {
            store.close();
            return;
        }

        boolean started = false;
        try {
            opened.start(end -> onEpochEnded(opened, end));
            started = true;
        } finally {
            if (!started) {
                store.close();
                onEpochEnded(opened, CommitterStopReason.REBUILD);
            }
        }
        try {
            opened.slots().awaitRecovered();
            createBuiltInObjects(opened);
        } finally {
            activate(opened);
        }
    }

    /**
     * Creates the objects that every VPN has. A failure does not prevent serving: without the dead message queue,
     * dead-lettered messages are held, and without the default ACL profile and client username, their initial settings
     * apply. The next opening tries again.
     */
    private void createBuiltInObjects(OwnedVpn opened) {
        try {
            VpnSteps.createBuiltInObjects(opened.core());
        } catch (BrokerException e) {
            LOG.log(System.Logger.Level.WARNING, "cannot create the built-in objects of VPN '" + vpn + "'", e);
        }
    }

    /** If recovery fails, the store is closed, unless the data is damaged. */
    private OwnedVpn recover(VpnStore store) {
        boolean inUse = false;
        try {
            OwnedVpn recovered = OwnedVpn.recover(store, context, counters, listener);
            inUse = true;
            return recovered;
        } catch (BrokerException e) {
            inUse = DamagedVpn.isDamage(e) && keepDamaged(store);
            throw e;
        } finally {
            if (!inUse) {
                store.close();
            }
        }
    }

    private synchronized boolean keepDamaged(VpnStore store) {
        if (status == VpnStatus.STOPPED) {
            return false;
        }
        damaged = new DamagedVpn(store, context.clock());
        return true;
    }

    /** Returns null unless this broker owns the VPN and cannot recover it. */
    @Nullable
    DamagedVpn damaged() {
        return damaged;
    }

    private synchronized boolean beginOpening(OwnedVpn opened) {
        if (deleted || status == VpnStatus.STOPPED) {
            return false;
        }
        ownedVpn = opened;
        standby = false;
        epochEnded = new CountDownLatch(1);
        opening = true;
        detail = "opening";
        return true;
    }

    /** Lets clients in, unless the epoch has ended or the VPN was stopped while it was opening. */
    private synchronized void activate(OwnedVpn opened) {
        if (ownedVpn != opened || status == VpnStatus.STOPPED) {
            return;
        }
        opening = false;
        transitionTo(VpnStatus.ACTIVE, "serving");
        excludeFromReadiness();
        LOG.log(
                System.Logger.Level.INFO,
                "VPN ''{0}'' is active in epoch {1}, {2} entries recovered",
                vpn,
                opened.store().epoch(),
                opened.recoveredEntries());
    }

    private synchronized void transitionTo(VpnStatus to, String reason) {
        boolean abnormal = to == VpnStatus.RECOVERING || (to == VpnStatus.FENCED && !standby);
        transitionTo(to, reason, abnormal ? System.Logger.Level.ERROR : System.Logger.Level.INFO);
    }

    /** Changes the status. No other method assigns it. */
    private synchronized void transitionTo(VpnStatus to, String reason, System.Logger.Level level) {
        if (!status.allowedSuccessors().contains(to)) {
            throw new IllegalStateException("VPN '" + vpn + "' can't go from " + status + " to " + to + ": " + reason);
        }
        LOG.log(level, "VPN ''{0}'': {1} -> {2}: {3}", vpn, status, to, reason);
        status = to;
        detail = reason;
        failure = "";
    }

    /** Opens the VPN in the background, and retries until that succeeds or the VPN is stopped. */
    void scheduleOpen(long delayMillis) {
        Object attempt = new Object();
        nextAttempt.set(attempt);
        schedule(delayMillis, () -> {
            if (nextAttempt.compareAndSet(attempt, null)) {
                tryOpen();
            }
        });
    }

    /** Brings forward the next attempt of a VPN that stands by. */
    void onOwnerGone() {
        if (standby) {
            skipRetryDelay();
        }
    }

    /** Starts the scheduled attempt to open the VPN now, if there is one. */
    void skipRetryDelay() {
        if (nextAttempt.getAndSet(null) != null) {
            schedule(0, () -> tryOpen(false));
        }
    }

    private void schedule(long delayMillis, Runnable attempt) {
        try {
            context.threads().background().schedule(attempt, delayMillis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.WARNING, "opening of VPN '" + vpn + "' refused: the server is stopping", e);
        }
    }

    /** Opens the VPN on the calling thread. A failure is shown in the status, and retried in the background. */
    void tryOpen() {
        tryOpen(standby);
    }

    private void tryOpen(boolean mayWaitForOwner) {
        if (deleted || status() == VpnStatus.STOPPED) {
            return;
        }
        DamagedVpn damagedVpn = damaged;
        if (damagedVpn != null && damagedVpn.renew()) {
            scheduleOpen(RETRY_MILLIS);
            return;
        }
        damaged = null;
        if (mayWaitForOwner && !context.standbyPermit().tryAcquire()) {
            scheduleOpen(RETRY_MILLIS);
            return;
        }
        attempted = true;
        try {
            openNow();
        } catch (RuntimeException e) {
            onOpenFailure(e);
        } catch (Error e) {
            context.failures().restart("Opening a VPN", e, () -> {
                if (epochOrNull() == null) {
                    recordOpenFailure(new IllegalStateException(e));
                    scheduleOpen(RETRY_MILLIS);
                }
            });
        } finally {
            if (mayWaitForOwner) {
                context.standbyPermit().release();
            }
            firstAttemptDone.countDown();
        }
    }

    private void onOpenFailure(RuntimeException e) {
        if (e instanceof BrokerException refused && refused.code() == ErrorCode.NOT_FOUND) {
            LOG.log(System.Logger.Level.INFO, "VPN ''{0}'' no longer exists: {1}", vpn, refused.getMessage());
            markDeleted();
        } else {
            recordOpenFailure(e);
            scheduleOpen(RETRY_MILLIS);
        }
    }

    boolean isInFirstAttempt() {
        return attempted && firstAttemptDone.getCount() > 0;
    }

    /** Waits until any thread has finished one attempt to open the VPN, or the timeout has passed. */
    void awaitFirstAttempt(Duration timeout) {
        Uninterruptibly.await(firstAttemptDone::await, timeout.toNanos());
    }

    /** Records why the VPN could not be opened, and logs each cause once. */
    private synchronized void recordOpenFailure(RuntimeException e) {
        if (status == VpnStatus.STOPPED) {
            // The stop may have closed the database under this attempt, and no other follows.
            LOG.log(System.Logger.Level.INFO, "VPN ''{0}'' was stopped while it was opening: {1}", vpn, e.getMessage());
            return;
        }
        boolean ownedElsewhere = e instanceof BrokerException refused && refused.code() == ErrorCode.LIVE_OWNER_EXISTS;
        standby = ownedElsewhere;
        String cause = DamagedVpn.withRemedy(e);
        failure = ownedElsewhere ? "" : cause;
        requiredForReadiness &= ownedElsewhere;
        if (ownedElsewhere && status == VpnStatus.RECOVERING) {
            transitionTo(VpnStatus.FENCED, cause);
        } else if (!cause.equals(detail)) {
            detail = cause;
            if (ownedElsewhere) {
                LOG.log(System.Logger.Level.INFO, "VPN ''{0}'': standing by: {1}", vpn, cause);
            } else {
                LOG.log(System.Logger.Level.ERROR, "VPN '" + vpn + "' cannot be opened, retrying: " + cause, e);
            }
        }
    }

    private void onEpochEnded(OwnedVpn epoch, CommitterStopReason stopReason) {
        boolean reopen = deactivate(epoch, stopReason);
        epochEnded.countDown();
        if (reopen) {
            scheduleOpen(stopReason == CommitterStopReason.REBUILD ? 0 : RETRY_MILLIS);
        }
    }

    /** Updates the status after an epoch has ended. Returns whether the VPN should be opened again. */
    private synchronized boolean deactivate(OwnedVpn epoch, CommitterStopReason stopReason) {
        if (ownedVpn != epoch) {
            return false;
        }
        ownedVpn = null;
        opening = false;
        PendingHandover handover = pendingHandover;
        pendingHandover = null;
        if (deleted || status == VpnStatus.STOPPED) {
            return false;
        }
        String lostCommits = epoch.store().status().rollback();
        if (!lostCommits.isEmpty()) {
            rollback = lostCommits;
            rolledBackAt = context.clock().instant();
        }
        if (status != VpnStatus.ACTIVE) {
            return true; // The epoch ended while it was opening.
        }
        if (!lostCommits.isEmpty()) {
            transitionTo(VpnStatus.RECOVERING, lostCommits);
        } else if (handover != null) {
            standby = true;
            transitionTo(VpnStatus.FENCED, "handed over to node '" + handover.successor() + "'");
        } else if (stopReason == CommitterStopReason.REBUILD && epoch.isRestartRequested()) {
            transitionTo(VpnStatus.RECOVERING, "restarted by a test", System.Logger.Level.INFO);
        } else if (stopReason == CommitterStopReason.REBUILD) {
            transitionTo(VpnStatus.RECOVERING, "recovering");
        } else {
            transitionTo(VpnStatus.FENCED, "another broker took it over");
        }
        return true;
    }

    /** Stops passing new messages to consumers. */
    void beginDrain() {
        OwnedVpn current = epochToEnd();
        if (current != null) {
            current.core().dispatch().endAll("broker is stopping");
        }
    }

    /** Stops new deliveries, and waits up to the timeout for those in progress to be settled [LOG.md L29]. */
    void drain(Duration timeout) {
        OwnedVpn current = epochToEnd();
        if (current != null) {
            drain(current, "broker is stopping", timeout);
        }
    }

    private static void drain(OwnedVpn current, String reason, Duration timeout) {
        current.core().dispatch().endAll(reason);
        boolean settled = current.core().dispatch().awaitSettled(isInOutage(current) ? Duration.ZERO : timeout);
        // The outcome is not awaited. An operation queued before the stop is still written if the database is
        // available.
        if (settled) {
            current.core().recordCleanShutdown();
        } else {
            current.core().recordUnsettledDeliveries();
        }
    }

    /** Stops the VPN, and waits up to the timeout for the commit in progress to finish. */
    void stop(Duration timeout) {
        OwnedVpn current;
        CountDownLatch latch;
        synchronized (this) {
            if (status != VpnStatus.STOPPED) {
                transitionTo(VpnStatus.STOPPED, "stopped");
            }
            current = ownedVpn;
            latch = epochEnded;
        }
        Optional.ofNullable(damaged).ifPresent(DamagedVpn::release);
        if (current != null) {
            close(current, "VPN '" + vpn + "' is stopping", latch, timeout);
        }
    }

    /** Ends the current epoch as a stop does, and then stands by. */
    void handOver(String successor, Duration drain, Duration stop) {
        OwnedVpn current;
        CountDownLatch latch;
        synchronized (this) {
            current = epoch();
            latch = epochEnded;
            pendingHandover = new PendingHandover(current, successor);
        }
        String reason = "VPN '" + vpn + "' is being handed over to node '" + successor + "'";
        drain(current, reason, drain);
        close(current, reason, latch, stop);
    }

    boolean isHandingOver(OwnedVpn epoch) {
        PendingHandover handover = pendingHandover;
        return handover != null && handover.ownedVpn() == epoch;
    }

    /** Ends the current epoch without waiting for the database, if the given owner has since taken the VPN over. */
    void stepDownFor(Owner owner) {
        OwnedVpn current = epochToEnd();
        if (current != null && current.store().epoch() < owner.epoch()) {
            String reason = "node '" + owner.node() + "' has taken it over";
            // Senders and consumers are released first, because the commit thread may be blocked in the database
            // driver.
            String text = "VPN '" + vpn + "' steps down: " + reason;
            current.core().close(new Rejected(ErrorCode.STEPPED_DOWN, text));
            current.core().dispatch().endAll(text);
            current.stepDown(reason);
        }
    }

    private static void close(OwnedVpn current, String reason, CountDownLatch latch, Duration timeout) {
        Rejected stopping = new Rejected(ErrorCode.VPN_DOWN, reason);
        current.close(stopping, isInOutage(current));
        if (!Uninterruptibly.await(latch::await, timeout.toNanos())) {
            current.close(stopping, true);
            Uninterruptibly.await(latch::await, timeout.toNanos());
        }
    }

    /** Nothing can be stored in an outage, so waiting would only delay the server's stop. */
    private static boolean isInOutage(OwnedVpn current) {
        return !current.databaseFault().isEmpty();
    }
}
