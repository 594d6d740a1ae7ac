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
public final class BranchSeat implements ConnectionBranch {
    private final Map<WorkUnit, List<ClientDelivery>> taken = new IdentityHashMap<>();
    private @Nullable WorkUnit joined;
    private volatile BooleanSupplier callerIsRolledBack = () -> false;

    @Override
    public synchronized void join(WorkUnit unit) {
        if (joined != null) {
            throw new IllegalStateException("the connection is already enlisted in an XA transaction");
        }
        joined = unit;
    }

    @Override
    public synchronized void leave() {
        joined = null;
    }

    @Override
    public void settled(WorkUnit unit) {
        end(unit).forEach(ClientDelivery::settle);
    }

    @Override
    public void returned(WorkUnit unit) {
        end(unit).forEach(ClientDelivery::fail);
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
        return joined != null;
    }

    /** Adds a message to the joined work unit. Returns false if no unit is joined. */
    public synchronized boolean publish(Message message) {
        if (joined == null) {
            return false;
        }
        WorkUnit unit = joined;
        synchronized (unit) { // XA sessions on several threads may have joined one branch.
            unit.publish(message);
        }
        return true;
    }

    /** Acknowledges a delivery in the joined work unit. Returns false if no unit is joined. */
    public synchronized boolean acknowledge(ClientDelivery delivery) {
        if (joined == null) {
            return false;
        }
        if (delivery.putInUnit()) {
            WorkUnit shared = joined;
            synchronized (shared) {
                shared.acknowledge(delivery.delivery());
            }
            taken.computeIfAbsent(joined, unit -> new ArrayList<>(1)).add(delivery);
        }
        return true;
    }

    private synchronized List<ClientDelivery> end(WorkUnit unit) {
        List<ClientDelivery> deliveries = taken.remove(unit);
        return deliveries == null ? List.of() : deliveries;
    }
}
