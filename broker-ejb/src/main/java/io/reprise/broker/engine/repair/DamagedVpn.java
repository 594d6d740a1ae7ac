package io.reprise.broker.engine.repair;

import io.reprise.broker.engine.change.VpnSteps;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.endpoint.EndpointEntities;
import io.reprise.broker.engine.endpoint.VpnConfig;
import io.reprise.broker.engine.match.RoutingTable;
import io.reprise.broker.engine.state.Recovery;
import io.reprise.broker.engine.store.FencedException;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.LogDamage;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * A VPN that this broker owns but cannot recover. Keeping the ownership avoids writing a takeover to the log at every
 * retry, and lets an administrator export, repair or delete the VPN. Thread-safe.
 */
public final class DamagedVpn {
    private static final System.Logger LOG = SafeLogger.of(DamagedVpn.class);
    private static final Set<ErrorCode> DAMAGE =
            Set.of(ErrorCode.CORRUPT_ENTRY_HEAD, ErrorCode.CORRUPT_CHECKPOINT, ErrorCode.LOG_INCOMPLETE);
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(30);

    private final VpnStore store;
    private final InstantSource clock;
    private final ReentrantLock changeLock = new ReentrantLock();
    private final AtomicBoolean released = new AtomicBoolean();
    private volatile Instant nextCheck;

    public DamagedVpn(VpnStore store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
        this.nextCheck = clock.instant().plus(RECHECK_INTERVAL);
    }

    /** Returns whether a failed recovery would fail again on the same data. */
    public static boolean isDamage(BrokerException failure) {
        return DAMAGE.contains(failure.code());
    }

    /** Describes why a VPN could not be opened and, if its data is damaged, what an administrator can do. */
    public static String withRemedy(RuntimeException failure) {
        if (!(failure instanceof BrokerException refusal) || !isDamage(refusal)) {
            return String.valueOf(failure.getMessage());
        }
        return refusal.getMessage()
                + (refusal.code() == ErrorCode.CORRUPT_ENTRY_HEAD
                        ? ". Restore the entry, or accept its loss with the action repairLog"
                        : ". Restore a backup; the action repairLog cannot repair this");
    }

    /** Renews the ownership. Returns false, having released it, if the VPN is to be opened again. */
    public boolean renew() {
        try {
            if (!released.get() && store.verifyOwnership() && !wasRestored()) {
                return true;
            }
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "Cannot check damaged VPN '" + store.vpn() + "': " + e.getMessage());
        }
        release();
        return false;
    }

    private boolean wasRestored() {
        if (changeLock.isLocked() || clock.instant().isBefore(nextCheck)) {
            return false;
        }
        nextCheck = clock.instant().plus(RECHECK_INTERVAL);
        try {
            Recovery.recover(store);
            return true;
        } catch (BrokerException e) {
            return !isDamage(e);
        }
    }

    public VpnStore store() {
        return store;
    }

    public boolean isReleased() {
        return released.get();
    }

    public void release() {
        if (released.compareAndSet(false, true)) {
            store.close();
        }
    }

    /** Reads the configuration, which is stored outside the log. */
    public EndpointDirectory configuration() {
        EndpointDirectory directory = new EndpointDirectory();
        EndpointEntities.load(translatingFailures(store::loadConfiguration), directory, new RoutingTable());
        return directory;
    }

    /** Reports what a repair loses and, unless this is a dry run, repairs the log and releases the VPN. */
    public LogDamage repair(boolean dryRun) {
        return exclusively(() -> {
            LogRepair repair = new LogRepair(store, configuration());
            if (!dryRun) {
                writeAndRelease(repair::apply);
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Repaired the log of VPN '" + store.vpn() + "': " + repair.damage());
            }
            return repair.damage();
        });
    }

    /** Deletes the VPN's row, whatever the VPN still holds. The caller clears the other rows. */
    public void delete(long expectedVersion) {
        exclusively(() -> {
            VpnConfig vpn = configuration().vpn();
            VpnSteps.requireVersion(vpn, expectedVersion);
            writeAndRelease(() -> LogRepair.appendAfterOpening(store, List.of(), writes -> writes.delete(vpn.row())));
            return vpn;
        });
    }

    private void writeAndRelease(Runnable write) {
        try {
            write.run();
        } finally {
            release();
        }
    }

    private <T> T exclusively(Supplier<T> work) {
        changeLock.lock();
        try {
            if (released.get()) {
                throw new BrokerException(ErrorCode.VPN_STARTING, "VPN '" + store.vpn() + "' is being reopened");
            }
            return translatingFailures(work);
        } finally {
            changeLock.unlock();
        }
    }

    private static <T> T translatingFailures(Supplier<T> work) {
        try {
            return work.get();
        } catch (StoreUnavailableException e) {
            throw new BrokerException(ErrorCode.DATABASE_UNAVAILABLE, String.valueOf(e.getMessage()), e);
        } catch (FencedException e) {
            throw new BrokerException(ErrorCode.STEPPED_DOWN, String.valueOf(e.getMessage()), e);
        }
    }
}
