package io.reprise.broker.ra.server;

import java.sql.SQLException;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Recognises a lost database connection by its SQL state. Stateless. */
public final class LostConnection {
    /** The SQL standard's class "connection exception", and PostgreSQL's states for a shutdown, a crash and a start. */
    private static final Pattern STATES = Pattern.compile("08[0-9A-Z]{0,3}|57P0[123]");

    private LostConnection() {}

    /** Returns the SQL state; empty for any other failure. */
    public static Optional<String> stateOf(@Nullable Throwable failure) {
        return Optional.ofNullable(failure instanceof SQLException error ? error.getSQLState() : null)
                .filter(STATES.asMatchPredicate());
    }
}
