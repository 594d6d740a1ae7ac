package io.reprise.broker.ra.server;

import io.reprise.broker.model.logging.SafeLogger;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Prepares the datasources that take part in transactions with the broker, or of its beans, for a restart of their database. Thread-safe. */
public final class ApplicationDataSources {
    private static final System.Logger LOG = SafeLogger.of(ApplicationDataSources.class);

    private final @Nullable TransactionManager manager;
    private final boolean hooksConnections;
    private final ValidationWarnings validation;
    private final XaConnectionHook xaHook = new XaConnectionHook();
    private final AtomicBoolean warned = new AtomicBoolean();
    private final DeliveryConnections deliveryConnections = new DeliveryConnections(this::hookOwnTransaction);

    /** Null until the engine is available, and so before any delivery. */
    private volatile @Nullable DatabaseBranches broker;

    private interface Inspection {
        void of(Transaction transaction, DatabaseBranches broker) throws ReflectiveOperationException;
    }

    public ApplicationDataSources(@Nullable TransactionManager manager, Executor executor, boolean hooksConnections) {
        this.hooksConnections = hooksConnections;
        this.manager = manager;
        this.validation = new ValidationWarnings(executor);
    }

    public void serve(DatabaseBranches available) {
        broker = available;
    }

    /** Inspects this thread's transaction, in which the broker takes part. A failure does not affect the transaction. */
    public void inspect() {
        inTransaction((transaction, branches) -> {
            if (hooksConnections) {
                xaHook.install(transaction, branches);
            }
            List<String> names = EnlistedResources.names(transaction);
            UsedResources.record(names, name -> EnlistedResources.isNonXa(transaction, name));
            validation.check(names);
        });
    }

    /** Looks for the datasources that beans may use in transactions of their own. Call it before a bean starts, and again while any runs. */
    public void findDataSources() {
        try {
            if (hooksConnections && ServerServices.isInServer()) {
                deliveryConnections.refresh();
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            warnOnce(e);
        }
    }

    private void hookOwnTransaction() {
        inTransaction(xaHook::install);
    }

    private void inTransaction(Inspection inspection) {
        DatabaseBranches branches = broker;
        try {
            Transaction transaction = manager == null ? null : manager.getTransaction();
            if (transaction != null && branches != null) {
                inspection.of(transaction, branches);
            }
        } catch (SystemException | ReflectiveOperationException | RuntimeException e) {
            warnOnce(e);
        }
    }

    private void warnOnce(Exception cause) {
        if (!warned.getAndSet(true)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Cannot inspect the application's datasources. A lost connection may leave an XA branch prepared, or go unreported",
                    cause);
        }
    }

    public void stop() {
        deliveryConnections.close();
        xaHook.remove();
    }
}
