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
 * Tracks a connection's enlistment in transactions: the work unit that currently receives its work, and the deliveries
 * that each uncompleted unit acknowledges.
 */
public final class XaEnlistment implements ConnectionBranch {
    private final Map<WorkUnit, List<ClientDelivery>> deliveriesByUnit = new IdentityHashMap<>();
    private @Nullable WorkUnit joinedUnit;
    private volatile BooleanSupplier callerIsRolledBack = () -> false;

    @Override
    public synchronized void join(WorkUnit unit) {
        if (joinedUnit != null) {
            throw new IllegalStateException("the connection is already enlisted in an XA transaction");
        }
        joinedUnit = unit;
    }

    @Override
    public synchronized void leave() {
        joinedUnit = null;
    }

    @Override
    public void settled(WorkUnit unit) {
        removeDeliveries(unit).forEach(ClientDelivery::settle);
    }

    @Override
    public void failDeliveries(WorkUnit unit) {
        removeDeliveries(unit).forEach(ClientDelivery::fail);
    }

    @Override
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

    /** Adds a message to the joined work unit. Returns false if no unit is joined. */
    public synchronized boolean publish(Message message) {
        if (joinedUnit == null) {
            return false;
        }
        WorkUnit unit = joinedUnit;
        synchronized (unit) { // XA sessions on several threads may have joined one branch.
            unit.publish(message);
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
