package io.reprise.broker.ra.server;

import io.reprise.broker.model.logging.SafeLogger;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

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

    /** Checks the datasources among a transaction's resources in the background. */
    void check(List<String> jndiNames) {
        for (String jndiName : jndiNames) {
            if (checked.add(jndiName)) {
                executor.execute(() -> warnIfUnvalidated(jndiName));
            }
        }
    }

    private static void warnIfUnvalidated(String jndiName) {
        ConfiguredPools.named(jndiName)
                .map(ServerPool::missingValidation)
                .filter(missing -> !missing.isEmpty())
                .ifPresent(missing -> LOG.log(
                        System.Logger.Level.WARNING,
                        jndiName + " keeps broken connections after a restart of its database. Set " + missing));
    }
}
