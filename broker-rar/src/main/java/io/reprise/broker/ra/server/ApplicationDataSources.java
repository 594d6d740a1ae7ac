package io.reprise.broker.ra.server;

import io.reprise.broker.model.logging.SafeLogger;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Prepares the datasources that take part in transactions with the broker for a restart of their database. Thread-safe. */
public final class ApplicationDataSources {
    private static final System.Logger LOG = SafeLogger.of(ApplicationDataSources.class);

    private final @Nullable TransactionManager manager;
    private final boolean hooksConnections;
    private final ValidationWarnings validation;
    private final XaConnectionHook xaHook = new XaConnectionHook();
    private final AtomicBoolean warned = new AtomicBoolean();

    public ApplicationDataSources(@Nullable TransactionManager manager, Executor executor, boolean hooksConnections) {
        this.hooksConnections = hooksConnections;
        this.manager = manager;
        this.validation = new ValidationWarnings(executor);
    }

    /** Inspects this thread's transaction, if it has one. A failure does not affect the transaction. */
    public void inspect(DatabaseBranches broker) {
        try {
            Transaction transaction = manager == null ? null : manager.getTransaction();
            if (transaction != null) {
                if (hooksConnections) {
                    xaHook.install(transaction, broker);
                }
                List<String> names = EnlistedResources.names(transaction);
                UsedResources.record(names, name -> EnlistedResources.isNonXa(transaction, name));
                validation.check(names);
            }
        } catch (SystemException | ReflectiveOperationException | RuntimeException e) {
            if (!warned.getAndSet(true)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Cannot inspect a transaction's datasources. A lost connection may leave an XA branch prepared",
                        e);
            }
        }
    }

    public void stop() {
        xaHook.remove();
    }
}
