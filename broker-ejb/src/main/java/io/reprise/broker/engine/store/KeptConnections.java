package io.reprise.broker.engine.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps connections from one read of the log to the next, because borrowing one costs two round trips: the pool's ping and the session's
 * settings. It must not exhaust the pool, so it returns them all:
 *
 * <ul>
 *   <li>while anything but a read borrows from the pool. The discovery of VPNs does that every second, so none stays idle for long;
 *   <li>while a read borrows from the pool and no other read is running.
 * </ul>
 *
 * <p>Thread-safe. Its monitor is not held during I/O.
 */
final class KeptConnections {
    private final Deque<Connection> idle = new ArrayDeque<>();
    private int runningReads;
    private int borrowingReads;
    private int otherBorrowers;
    private boolean closed;

    interface Pool {
        Connection borrow() throws SQLException;
    }

    /** Borrows a connection that will not be kept. */
    Connection borrowForOtherWork(Pool pool) throws SQLException {
        try {
            change(() -> otherBorrowers++);
            return pool.borrow();
        } finally {
            change(() -> otherBorrowers--);
        }
    }

    /** Begins a read on a kept connection, unless there is none. */
    synchronized @Nullable Connection tryBeginRead() {
        if (idle.isEmpty()) {
            return null;
        }
        runningReads++;
        return idle.pop();
    }

    /** Begins a read on a connection from the pool. */
    Connection beginRead(Pool pool) throws SQLException {
        try {
            change(() -> borrowingReads++);
            Connection connection = pool.borrow();
            change(() -> runningReads++);
            return connection;
        } finally {
            change(() -> borrowingReads--);
        }
    }

    /** @param keep false to return the connection to the pool */
    void endRead(Connection connection, boolean keep) {
        change(() -> {
            runningReads--;
            if (keep) {
                idle.push(connection);
            }
        });
        if (!keep) {
            Connections.closeQuietly(connection);
        }
    }

    /** Returns all connections, and keeps no more. */
    void close() {
        change(() -> closed = true);
    }

    private void change(Runnable change) {
        List<Connection> released = List.of();
        synchronized (this) {
            change.run();
            if (closed || otherBorrowers > 0 || (borrowingReads > 0 && runningReads == 0)) {
                released = List.copyOf(idle);
                idle.clear();
            }
        }
        released.forEach(Connections::closeQuietly);
    }
}
