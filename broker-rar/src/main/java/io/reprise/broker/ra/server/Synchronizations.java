package io.reprise.broker.ra.server;

import jakarta.transaction.RollbackException;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds what an application has left to run when a transaction ends: observers, {@code @TransactionScoped} beans, persistence contexts and
 * its own synchronizations. Like {@link EnlistedResources}, it asks Narayana by reflection [WILDFLY.md 70]. Whatever it does not know to
 * be the server's counts as the application's. Stateless.
 */
public final class Synchronizations {
    private static final String ASSOCIATING =
            "org.wildfly.transaction.client.AbstractTransaction$AssociatingSynchronization";
    private static final String INTERPOSED = "org.jboss.as.txn.service.internal.tsr.JCAOrderedLastSynchronizationList";
    private static final String SCOPE = "com.arjuna.ats.jta.cdi.TransactionScopeCleanup";

    /** The beginnings of the names of classes that call no application code. */
    private static final List<String> OF_SERVER = List.of(
            "org.wildfly.transaction.client.provider.",
            "org.jboss.jca.",
            "org.jboss.as.ejb3.suspend.",
            // They close an injected JMSContext.
            "org.wildfly.extension.messaging.activemq.injection.deployment.TransactedJMSContext");

    private Synchronizations() {}

    /** Marks a synchronization as the adapter's. */
    public record OfAdapter(Synchronization target) implements Synchronization {
        @Override
        public void beforeCompletion() {
            target.beforeCompletion();
        }

        @Override
        public void afterCompletion(int status) {
            target.afterCompletion(status);
        }
    }

    /**
     * Returns the class of one of the application's synchronizations or transaction-scoped beans. Call it on the transaction's thread.
     *
     * @throws IllegalStateException if the server does not reveal them
     */
    public static Optional<Class<?>> ofApplication(Transaction transaction) {
        ServerObject records = new ServerObject(EnlistedResources.provided(transaction))
                .field("_theTransaction")
                .field("_synchs");
        return Optional.ofNullable(records.value() == null ? null : findIn(records, "_theSynch"));
    }

    /** Runs in each commit of a bean, so it uses no streams. */
    private static @Nullable Class<?> findIn(ServerObject collection, @Nullable String fieldOfElement) {
        for (Object value : collection.values()) {
            ServerObject element = new ServerObject(value);
            Class<?> found = find(fieldOfElement == null ? element : element.field(fieldOfElement));
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    private static @Nullable Class<?> find(ServerObject candidate) {
        Class<?> type = candidate.as(Object.class).getClass();
        return switch (type.getName()) {
            case ASSOCIATING -> find(candidate.field("sync"));
            // Its other list has only IronJacamar's own.
            case INTERPOSED -> findIn(candidate.field("preJcaSyncs"), null);
            case SCOPE -> findIn(candidate.field("beans"), "bean");
            default -> type == OfAdapter.class || isOfServer(type.getName()) ? null : type;
        };
    }

    private static boolean isOfServer(String className) {
        for (String prefix : OF_SERVER) {
            if (className.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    /** Throws unless the server reveals both kinds of synchronization. */
    static void probe(Transaction transaction, TransactionSynchronizationRegistry registry)
            throws RollbackException, SystemException {
        transaction.registerSynchronization(new OfAdapter(new Probe()));
        registry.registerInterposedSynchronization(new Probe());
        if (ofApplication(transaction).isEmpty()) {
            throw new IllegalStateException("A transaction does not list its synchronizations");
        }
    }

    private static final class Probe implements Synchronization {
        @Override
        public void beforeCompletion() {}

        @Override
        public void afterCompletion(int status) {}
    }
}
