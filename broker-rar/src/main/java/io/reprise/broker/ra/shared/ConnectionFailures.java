package io.reprise.broker.ra.shared;

import io.reprise.broker.ra.server.ConnectionHook.State;
import io.reprise.broker.ra.server.ReadOnlyServer;
import io.reprise.broker.ra.server.ServerPool;
import io.reprise.broker.ra.shared.SlotStatements.UnusableException;
import jakarta.resource.ResourceException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;

/**
 * Decides whether a delivery failed because its shared datasource had no working connection. A bean may hide the driver's exception, so this
 * also looks at the delivery's connection, and tries another. Thread-safe.
 */
final class ConnectionFailures {
    /** A message can break its own connection, for example by exceeding {@code max_allowed_packet}, and must not block its queue for ever. */
    private static final int UNCOUNTED_BREAKS = 3;

    private static final int MAX_MESSAGES = 1_000;
    private static final int VALIDATION_SECONDS = 5;

    /** ER_CONNECTION_KILLED */
    private static final int KILLED = 1927;

    /** The SQL state with which the driver reports that a failover URL has reconnected during a transaction. */
    private static final String RECONNECTED = "25S03";

    /** IronJacamar's codes for a connection that cannot be obtained, or enlisted. */
    private static final List<String> POOL_FAILURES = List.of("IJ000453", "IJ000457");

    interface Lookup {
        DataSource find() throws UnusableException;
    }

    private final Lookup lookup;

    /** By message id, oldest first: the failures after which the database could be reached at once. */
    private final Map<Long, Integer> breaks = new LinkedHashMap<>();

    /** Whether a connection has failed since the last test before a delivery passed. */
    private volatile boolean failing;

    @SuppressWarnings("ThreadLocalUsage") // one for each bean
    private final ThreadLocal<Boolean> failingAtStart = ThreadLocal.withInitial(() -> false);

    ConnectionFailures(Lookup lookup) {
        this.lookup = lookup;
    }

    /**
     * Tests the datasource if it has failed. A test after the delivery is not enough, because the datasource may recover in between.
     *
     * @param always whether to test it in any case
     */
    void beforeDelivery(boolean always) {
        failingAtStart.remove();
        if (always || failing) {
            boolean works = test() == State.WORKING;
            failing = !works;
            failingAtStart.set(!works);
        }
    }

    /**
     * Also closes the pool's idle connections if one has broken. The calling thread must have no transaction.
     *
     * @param causes the failure, followed by its causes
     * @param used the state of the delivery's connection
     */
    boolean isOutage(List<Throwable> causes, State used, long msgId) {
        boolean broke = reportedBy(causes).orElse(used == State.BROKEN);
        if (!broke && used == State.WORKING) {
            return false;
        }
        if (broke) {
            failing = true;
            closeIdleConnections();
        }
        State now = test();
        boolean suspected = broke || now == State.BROKEN || (used == State.ABSENT && (failing || failingAtStart.get()));
        return now == State.ABSENT || (suspected && recordBreak(msgId) <= UNCOUNTED_BREAKS);
    }

    /**
     * Returns whether the first database error among the causes concerns the connection or a read-only server; empty if there is none.
     * Its class says nothing: the driver throws {@code SQLTransientConnectionException} for every SQL state that it does not know, such as a trigger's.
     */
    static Optional<Boolean> reportedBy(List<Throwable> causes) {
        for (Throwable cause : causes) {
            if (cause instanceof ResourceException
                    && POOL_FAILURES.stream().anyMatch(String.valueOf(cause.getMessage())::startsWith)) {
                return Optional.of(true);
            }
            if (cause instanceof SQLException error && error.getSQLState() != null) {
                String state = error.getSQLState();
                return Optional.of(state.startsWith("08")
                        || state.equals(RECONNECTED)
                        || error.getErrorCode() == KILLED
                        || ReadOnlyServer.isRefusal(error));
            }
        }
        return Optional.empty();
    }

    /** Tries a connection, and closes the idle ones if it is broken. */
    State test() {
        State state;
        try (Connection connection = lookup.find().getConnection()) {
            state = connection.isValid(VALIDATION_SECONDS) ? State.WORKING : State.BROKEN;
        } catch (SQLException | UnusableException | RuntimeException unobtainable) {
            state = State.ABSENT;
        }
        if (state != State.WORKING) {
            failing = true;
        }
        if (state == State.BROKEN) {
            closeIdleConnections();
        }
        return state;
    }

    private void closeIdleConnections() {
        try {
            new ServerPool(lookup.find()).closeIdleConnections();
        } catch (UnusableException removed) {
            // A datasource that has been removed has no connections.
        }
    }

    private synchronized int recordBreak(long msgId) {
        int count = breaks.merge(msgId, 1, Integer::sum);
        if (breaks.size() > MAX_MESSAGES) {
            breaks.remove(breaks.keySet().iterator().next());
        }
        return count;
    }
}
