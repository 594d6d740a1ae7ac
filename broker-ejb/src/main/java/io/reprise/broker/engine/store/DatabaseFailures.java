package io.reprise.broker.engine.store;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.util.Set;

/** Converts database failures at start-up into errors with a readable one-line message. */
final class DatabaseFailures {
    /**
     * MariaDB errors: wrong user or password (1045, 1698); no privilege for the schema (1044), a table (1142) or a
     * statement (1227); host not allowed (1130).
     */
    private static final Set<Integer> ACCESS_DENIED_CODES = Set.of(1044, 1045, 1130, 1142, 1227, 1698);

    private static final int UNKNOWN_SCHEMA = 1049;

    private DatabaseFailures() {}

    /** Converts a database failure to a {@link BrokerException}. Other runtime exceptions are returned unchanged. */
    static RuntimeException translate(Exception failure) {
        if (SqlFailure.sqlCause(failure) == null && failure instanceof RuntimeException other) {
            return other;
        }
        return toBrokerException(failure);
    }

    static BrokerException toBrokerException(Throwable failure) {
        var cause = SqlFailure.sqlCause(failure);
        int error = cause == null ? 0 : cause.getErrorCode();
        if (ACCESS_DENIED_CODES.contains(error)) {
            return failure(ErrorCode.DATABASE_ACCESS_REFUSED, "The database refuses access: ", failure);
        }
        return error == UNKNOWN_SCHEMA
                ? failure(ErrorCode.DATABASE_ACCESS_REFUSED, "The database has no such schema: ", failure)
                : failure(ErrorCode.DATABASE_UNAVAILABLE, "The database cannot be reached: ", failure);
    }

    private static BrokerException failure(ErrorCode code, String prefix, Throwable failure) {
        return new BrokerException(code, prefix + SqlFailure.text(failure), failure);
    }
}
