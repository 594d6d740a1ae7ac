package io.reprise.broker.ra.jms.session;

import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Enlists a connection in an externally controlled transaction. A managed connection's XAResource or local transaction
 * uses this class. While the connection is joined to a work unit, all sends and receives of its sessions go into
 * that unit instead of being committed individually. The caller commits, prepares or discards the unit through {@link
 * io.reprise.broker.model.spi.VpnSpi}, and must then call exactly one of {@link #settled} and {@link #failDeliveries}.
 *
 * <p>A message received while joined is acknowledged in the unit immediately, whatever the session's acknowledge mode
 * [JMS 3.1 §6.4.4]. Closing a consumer or a session does not remove its work from the unit.
 *
 * <p>Thread-safe, even if another thread still uses the connection, as after a transaction timeout. Work done after
 * {@link #leave} is not part of the unit.
 */
public final class XaEnlistment {
    private final Map<WorkUnit, List<ClientDelivery>> deliveriesByUnit = new IdentityHashMap<>();
    private @Nullable WorkUnit joinedUnit;
    private volatile BooleanSupplier callerIsRolledBack = () -> false;

    /**
     * Directs further work into a new (XA start) or resumed (TMJOIN, TMRESUME) unit. Throws {@code
     * IllegalStateException} if a unit is already joined.
     */
    public synchronized void join(WorkUnit unit) {
        if (joinedUnit != null) {
            throw new IllegalStateException("the connection is already enlisted in an XA transaction");
        }
        joinedUnit = unit;
    }

    /** Stops adding work to the joined unit, if any (XA end, including TMSUSPEND). It can then be committed. */
    public synchronized void leave() {
        joinedUnit = null;
    }

    /** Leaves the unit's deliveries to the engine, after the unit was stored or rolled back after a prepare. */
    public void settled(WorkUnit unit) {
        removeDeliveries(unit).forEach(ClientDelivery::settle);
    }

    /**
     * Fails the unit's deliveries, counting their attempts. Called if the unit was discarded without a prepare, or if
     * its commit was rejected or has an unknown outcome.
     */
    public void failDeliveries(WorkUnit unit) {
        removeDeliveries(unit).forEach(ClientDelivery::rollBack);
    }

    /**
     * Rejects sends and receives while the calling thread's transaction is rolled back. After a timeout the transaction
     * manager ends the branch from another thread, and the application's further work would otherwise be committed
     * outside the transaction.
     */
    public void refuseWorkWhen(BooleanSupplier rolledBack) {
        callerIsRolledBack = rolledBack;
    }

    /**
     * Returns whether the calling thread's transaction is rolled back. A transaction's status changes before its branch
     * ends, so there is no race if this is called after finding no branch.
     */
    boolean refusesWork() {
        return callerIsRolledBack.getAsBoolean();
    }

    public synchronized boolean isJoined() {
        return joinedUnit != null;
    }

    /** Returns the joined work unit, whose monitor guards it; null if there is none. */
    synchronized @Nullable WorkUnit joinedUnit() {
        return joinedUnit;
    }

    /** Adds a message to the joined work unit. Returns false if no unit is joined. */
    public synchronized boolean publish(Message message) {
        if (joinedUnit == null) {
            return false;
        }
        WorkUnit unit = joinedUnit;
        synchronized (unit) { // XA sessions on several threads may have joined one branch.
            unit.transacted().publish(message);
        }
        return true;
    }

    /** Acknowledges a delivery in the joined work unit. Returns false if no unit is joined. */
    public synchronized boolean acknowledge(ClientDelivery delivery) {
        if (joinedUnit == null) {
            return false;
        }
        if (delivery.markInUnit()) {
            WorkUnit shared = joinedUnit;
            synchronized (shared) {
                shared.acknowledge(delivery.delivery());
            }
            deliveriesByUnit
                    .computeIfAbsent(joinedUnit, unit -> new ArrayList<>(1))
                    .add(delivery);
        }
        return true;
    }

    private synchronized List<ClientDelivery> removeDeliveries(WorkUnit unit) {
        List<ClientDelivery> deliveries = deliveriesByUnit.remove(unit);
        return deliveries == null ? List.of() : deliveries;
    }
}
