package io.reprise.broker.ra.adapter;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.shared.ValidationWarnings;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Prepares the datasources that take part in transactions with the broker for a restart of their database. Thread-safe. */
final class ApplicationDataSources {
    private static final System.Logger LOG = SafeLogger.of(ApplicationDataSources.class);

    private final @Nullable TransactionManager manager;
    private final ValidationWarnings validation;
    private final MariaDbXaHook xaHook = new MariaDbXaHook();
    private final AtomicBoolean warned = new AtomicBoolean();

    ApplicationDataSources(AdapterEnvironment environment) {
        this.manager = environment.transactions().manager();
        this.validation = new ValidationWarnings(environment.executor());
    }

    /** Inspects this thread's transaction, if it has one. A failure does not affect the transaction. */
    void inspect() {
        try {
            Transaction transaction = manager == null ? null : manager.getTransaction();
            if (transaction != null) {
                xaHook.install(transaction);
                validation.check(transaction);
            }
        } catch (SystemException | ReflectiveOperationException | RuntimeException e) {
            if (!warned.getAndSet(true)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Cannot inspect a transaction's datasources. A lost connection to MariaDB may leave an XA branch prepared",
                        e);
            }
        }
    }

    void stop() {
        xaHook.remove();
    }
}
