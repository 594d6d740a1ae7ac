package io.reprise.broker.ra.server;

import io.reprise.broker.model.logging.SafeLogger;
import jakarta.transaction.Transaction;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import javax.naming.NamingException;
import javax.sql.DataSource;

/**
 * Warns once of each datasource that takes part in a transaction with the broker, and would keep broken connections. It is no alarm, because
 * an in-memory database needs no validation. Thread-safe.
 */
final class ValidationWarnings {
    private static final System.Logger LOG = SafeLogger.of(ValidationWarnings.class);

    private final Executor executor;

    /** At most one name for each datasource and connection factory of the server. */
    private final Set<String> checked = ConcurrentHashMap.newKeySet();

    ValidationWarnings(Executor executor) {
        this.executor = executor;
    }

    /** Checks the transaction's datasources in the background. */
    void check(Transaction transaction) {
        for (String jndiName : EnlistedResources.names(transaction)) {
            if (checked.add(jndiName)) {
                executor.execute(() -> warnIfUnvalidated(jndiName));
            }
        }
    }

    private static void warnIfUnvalidated(String jndiName) {
        try {
            String missing = ServerNaming.lookup(jndiName) instanceof DataSource dataSource
                    ? new ServerPool(dataSource).missingValidation()
                    : "";
            if (!missing.isEmpty()) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        jndiName + " keeps broken connections after a restart of its database. Set " + missing);
            }
        } catch (NamingException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot look up " + jndiName, e);
        }
    }
}
