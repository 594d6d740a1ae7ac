package io.reprise.broker.engine.store;

import io.reprise.broker.model.store.ServerCheck;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Keeps an owner's lock alive, checks that the database has lost no commit, and extends the owner's right to deliver (its lease)
 * [LOG.md L9, L10]. It uses the lock's connection, so an exhausted pool cannot cause a takeover. Thread-safe.
 */
final class OwnershipCheck implements Liveness {
    private final SessionRunner sessions;
    private final OwnerLock lock;
    private final OwnerWrites writes;
    private final StoreStatus status;

    OwnershipCheck(SessionRunner sessions, OwnerLock lock, OwnerWrites writes) {
        this.sessions = sessions;
        this.lock = lock;
        this.writes = writes;
        this.status = writes.status();
    }

    @Override
    public void release() {
        lock.close();
    }

    @Override
    public boolean renew() {
        try {
            if (!lock.runIfHeld(this::confirm)) {
                retakeLock();
            }
            return true;
        } catch (FencedException lost) {
            status.endLease();
            return false;
        } catch (SQLException failure) {
            status.endLease();
            throw new StoreUnavailableException(SqlFailure.text(failure), failure);
        }
    }

    private void retakeLock() throws SQLException {
        status.endLease();
        requireOpen();
        sessions.call(session -> {
            session.doWork(this::requireOwner);
            return true;
        });
        lock.reacquire();
        if (!lock.runIfHeld(this::confirm)) {
            throw new SQLException("Another connection holds the lock of VPN '" + writes.vpn() + "'");
        }
    }

    private void confirm(Connection connection) throws SQLException {
        long requestStartNanos = System.nanoTime();
        ServerCheck.requireWritable(connection);
        requireOwner(connection);
        status.readSettings(connection);
        status.renewLease(requestStartNanos);
    }

    private void requireOwner(Connection connection) throws SQLException {
        requireOpen();
        if (writes.verify(connection) != OwnerWrites.Verdict.OWNED) {
            throw new FencedException("This broker no longer owns VPN '" + writes.vpn() + "'");
        }
    }

    private void requireOpen() {
        if (lock.isClosed()) {
            throw new FencedException("The store of VPN '" + writes.vpn() + "' is closed");
        }
    }
}
