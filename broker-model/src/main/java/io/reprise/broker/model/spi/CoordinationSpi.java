package io.reprise.broker.model.spi;

import io.reprise.broker.model.error.ErrorCode;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Coordinates the adapters on the nodes of a cluster, so that they act as one broker. Thread-safe; calls that name a
 * VPN wait for its owner.
 */
public interface CoordinationSpi {
    /**
     * Takes a lock, unless it is held. The VPN's owner keeps it in memory, so it is lost when the VPN is taken over or
     * reopened, or this node loses its connection to the owner.
     *
     * @param demand passed to the current holder, which may then release the lock; empty to leave the holder alone
     */
    Optional<LockSpi> tryLock(String vpnName, String name, String demand, ClusterLock.Holder holder);

    /** Returns a number that changes whenever a node may have left work unfinished: at each takeover, reopening or node disconnect. */
    long term(String vpnName);

    /** Returns an executor for calls that wait for an owner. */
    Executor workers();

    /** Returns whether a call that failed with this code can succeed once the VPN has a new owner. */
    static boolean isFailover(ErrorCode code) {
        return switch (code) {
            case VPN_STARTING, VPN_DOWN, STEPPED_DOWN, DATABASE_UNAVAILABLE, NOT_STORED, OUTCOME_UNKNOWN -> true;
            default -> false;
        };
    }
}
