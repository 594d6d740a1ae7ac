package io.reprise.broker.engine.store;

import io.reprise.broker.model.store.ServerCheck;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/** What the owner of a VPN last learned about its database [LOG.md L9, L10]. Any thread may read it without blocking. */
public final class StoreStatus {
    /** For a store without a database server. Its lease (the time for which this owner may deliver messages) does not expire. */
    static final StoreStatus UNMONITORED = new StoreStatus(Duration.ofNanos(Long.MAX_VALUE / 2), false);

    private final Duration lease;
    private final boolean galera;
    private final AtomicBoolean deliveryPaused = new AtomicBoolean();
    private final AtomicReference<String> unsafeSettings = new AtomicReference<>("");
    private volatile long leaseEndNanos;
    private volatile String writeFailure = "";
    private volatile String rollback = "";

    /** The lease (the time for which this owner may deliver) is 90 % of the silence after which another broker may take over. */
    StoreStatus(Duration ownerSilence, boolean galera) {
        this.galera = galera;
        lease = ownerSilence.minus(ownerSilence.dividedBy(10));
        renewLease(System.nanoTime());
    }

    /** The longest interval between ownership checks that keeps the lease from expiring. */
    public Duration checkInterval() {
        return lease.dividedBy(4);
    }

    /** Whether messages may be delivered. Once the lease has expired, another broker may have delivered them. */
    public boolean mayPresent() {
        boolean valid = hasLease();
        if (!valid) {
            deliveryPaused.set(true);
        }
        return valid;
    }

    /** Returns true once when the lease is valid again after {@link #mayPresent} refused. Consumers must then be woken. */
    public boolean endPause() {
        return hasLease() && deliveryPaused.getAndSet(false);
    }

    /** Why the database cannot be used; empty if it can. */
    public String fault() {
        String failure = writeFailure;
        return failure.isEmpty() && !hasLease()
                ? "The database has not confirmed this broker's ownership; delivery is paused"
                : failure;
    }

    /** Names the settings with which the database could lose commits; empty if there are none. */
    public String unsafeSettings() {
        return Objects.requireNonNull(unsafeSettings.get());
    }

    /** Describes the commits that the database has lost; empty if it has lost none. */
    public String rollback() {
        return rollback;
    }

    boolean isGalera() {
        return galera;
    }

    private boolean hasLease() {
        return System.nanoTime() - leaseEndNanos < 0;
    }

    /** The lease runs from when the confirmed request was sent, because its answer may have been delayed. */
    void renewLease(long requestStartNanos) {
        leaseEndNanos = requestStartNanos + lease.toNanos();
    }

    void endLease() {
        leaseEndNanos = System.nanoTime();
    }

    void writeFailure(String cause) {
        writeFailure = cause;
    }

    void rolledBack(String description) {
        rollback = description;
        endLease();
    }

    void readSettings(Connection connection) throws SQLException {
        String before = unsafeSettings.get();
        String problems = ServerCheck.durabilityProblems(connection, galera);
        if (problems.isEmpty()) {
            // Another connection may have reached an unsafe server meanwhile.
            unsafeSettings.compareAndSet(before, "");
        } else {
            unsafeSettings.set("Unsafe database settings: " + problems);
        }
    }
}
