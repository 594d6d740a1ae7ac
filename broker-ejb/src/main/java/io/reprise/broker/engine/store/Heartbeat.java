package io.reprise.broker.engine.store;

import java.sql.Connection;
import java.sql.SQLException;

/** Checks that the database lost no commit, updates the owner's row, and extends its right to deliver [LOG.md L9, L10]. Thread-safe. */
final class Heartbeat implements Liveness {
    private final HeartbeatConnection connection;
    private final OwnerWrites writes;
    private final StoreStatus status;
    private volatile boolean released;

    Heartbeat(HeartbeatConnection connection, OwnerWrites writes) {
        this.connection = connection;
        this.writes = writes;
        this.status = writes.status();
    }

    /** Reconnects once without delay, because other nodes take over after too long a silence. */
    @Override
    public synchronized boolean renew() {
        for (boolean retried = false; !released; retried = true) {
            try {
                return beat();
            } catch (SQLException failure) {
                connection.discard();
                status.endLease();
                if (retried) {
                    throw new StoreUnavailableException(SqlFailure.text(failure), failure);
                }
            }
        }
        return false;
    }

    private boolean beat() throws SQLException {
        Connection open = connection.get();
        long requestStartNanos = System.nanoTime();
        // Verify first: incrementing the counter could hide that the database has lost an earlier increment.
        if (writes.verify(open) != OwnerWrites.Verdict.OWNED || !writes.updateOwnerRow(open, "touch = touch + 1")) {
            status.endLease();
            return false;
        }
        connection.tryLock();
        status.readSettings(open);
        status.renewLease(requestStartNanos);
        return true;
    }

    @Override
    public void release() {
        released = true;
        synchronized (this) {
            status.endLease();
            connection.close(open -> writes.updateOwnerRow(open, "released = TRUE"));
        }
    }
}
