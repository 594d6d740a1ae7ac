package io.reprise.broker.ra.jms.session;

import io.reprise.broker.model.publish.WorkUnit;
import java.util.function.BooleanSupplier;

/**
 * Enlists a connection in an externally controlled transaction. A managed connection's XAResource or local transaction
 * uses this interface. While the connection is joined to a work unit, all sends and receives of its sessions go into
 * that unit instead of being committed individually. The caller commits, prepares or discards the unit through {@link
 * io.reprise.broker.model.vpn.MessageVpn}, and must then call exactly one of {@link #settled} and {@link #failDeliveries}.
 *
 * <p>A message received while joined is acknowledged in the unit immediately, whatever the session's acknowledge mode
 * [JMS 3.1 §6.4.4]. Closing a consumer or a session does not remove its work from the unit.
 *
 * <p>Thread-safe, even if another thread still uses the connection, as after a transaction timeout. Work done after
 * {@link #leave} is not part of the unit.
 */
public interface ConnectionBranch {
    /**
     * Directs further work into a new (XA start) or resumed (TMJOIN, TMRESUME) unit. Throws {@code
     * IllegalStateException} if a unit is already joined.
     */
    void join(WorkUnit unit);

    /** Stops adding work to the joined unit, if any (XA end, including TMSUSPEND). It can then be committed. */
    void leave();

    /** Leaves the unit's deliveries to the engine, after the unit was stored or rolled back after a prepare. */
    void settled(WorkUnit unit);

    /**
     * Fails the unit's deliveries, counting their attempts. Called if the unit was discarded without a prepare, or if
     * its commit was rejected or has an unknown outcome.
     */
    void failDeliveries(WorkUnit unit);

    /**
     * Rejects sends and receives while the calling thread's transaction is rolled back. After a timeout the transaction
     * manager ends the branch from another thread, and the application's further work would otherwise be committed
     * outside the transaction.
     */
    void refuseWorkWhen(BooleanSupplier callerIsRolledBack);
}
