package io.reprise.broker.engine.store;

import java.sql.SQLException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Classifies a failed statement by what is known about its effect [LOG.md L2]. */
enum SqlFailure {
    /** A row with that key exists. */
    DUPLICATE_KEY,
    /** The server, or the client before sending anything, rejected the statement for a permanent reason. */
    REFUSED,
    /** The outcome is unknown or the cause is transient. The statement should be retried on a new connection. */
    UNCLEAR;

    private static final int DUPLICATE_ENTRY = 1062;
    private static final int DEADLOCK = 1213;
    private static final int READ_ONLY = 1290;

    /**
     * Transient errors of a reachable server: too many connections (1040, 1203), not ready (1047), shutting down (1053), lock
     * wait timeout (1205), read-only (1290, 1836), interrupted (1317), deadlock (1213), killed (1927, 3100) and statement timeout
     * (1969). A full or failing disk (1021, 1026, 1030, 1114) also counts, because not even an empty row could be written.
     */
    private static final Set<Integer> TRANSIENT_CODES =
            Set.of(1021, 1026, 1030, 1040, 1047, 1053, 1114, 1203, 1205, 1213, 1290, 1317, 1836, 1927, 1969, 3100);

    static SqlFailure of(Throwable failure) {
        SQLException cause = sqlCause(failure);
        if (cause == null) {
            return REFUSED;
        }
        if (cause.getErrorCode() == DUPLICATE_ENTRY) {
            return DUPLICATE_KEY;
        }
        return isServerError(cause) && !TRANSIENT_CODES.contains(cause.getErrorCode()) ? REFUSED : UNCLEAR;
    }

    /** Whether the transaction was rolled back by a deadlock, which is also how Galera reports a write conflict. */
    static boolean isDeadlock(Throwable failure) {
        SQLException cause = sqlCause(failure);
        return cause != null && cause.getErrorCode() == DEADLOCK;
    }

    /** Whether the server is read-only, as a former primary is after a switchover. */
    static boolean isReadOnly(SQLException failure) {
        return failure.getErrorCode() == READ_ONLY;
    }

    /** Returns the innermost {@link SQLException}, beneath the wrappers of pools and Hibernate, or null. */
    static @Nullable SQLException sqlCause(Throwable failure) {
        SQLException found = null;
        int depth = 0;
        for (Throwable cause = failure; cause != null && depth < 20; cause = cause.getCause(), depth++) {
            if (cause instanceof SQLException sql) {
                found = sql;
            }
        }
        return found;
    }

    /** Returns the message on one line and without the connection id, so that equal causes have equal text. */
    static String text(Throwable failure) {
        SQLException cause = sqlCause(failure);
        Throwable shown = cause == null ? failure : cause;
        String message = shown.getMessage();
        return message == null
                ? shown.getClass().getSimpleName()
                : message.replaceAll("\\(conn=-?\\d+\\) ?", "").replaceAll("\\s+", " ");
    }

    /** Whether the server answered with an error; a lost connection has state 08 or no error number. */
    private static boolean isServerError(SQLException failure) {
        String state = failure.getSQLState();
        return failure.getErrorCode() > 0 && state != null && !state.startsWith("08");
    }
}
