package io.reprise.broker.ra.server;

import io.reprise.broker.model.logging.SafeLogger;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Reports each connection of a MariaDB XA datasource that joins a transaction on a bean's thread. The broker has no resource in a transaction
 * that the bean's code begins, and would not learn of it otherwise [WILDFLY.md 49, 52]. Thread-safe.
 */
final class DeliveryConnections implements ConnectionHook.Subscriber {
    private static final System.Logger LOG = SafeLogger.of(DeliveryConnections.class);

    /** The services of the configuration's datasources, and of those that deployments define. */
    private static final List<String> SERVICE_PREFIXES = List.of("org.wildfly.data-source.", "jboss.data-source.");

    private final Runnable enlisted;
    private final AtomicLong requests = new AtomicLong();
    private long answeredRequests;

    /** One for each running datasource. */
    private Set<ConnectionHook> hooks = Set.of();

    private @Nullable UserTransactionHook userTransactions;
    private boolean closed;

    /** @param enlisted called on the bean's thread, also if it has no transaction */
    DeliveryConnections(Runnable enlisted) {
        this.enlisted = enlisted;
    }

    /**
     * Follows the datasources that are running at this moment. That reads all of the server's services, so beans that start together share a
     * search, if it began after their calls.
     */
    void refresh() throws ReflectiveOperationException {
        long request = requests.incrementAndGet();
        synchronized (this) {
            if (!closed && request > answeredRequests) {
                long waiting = requests.get();
                followRunning();
                answeredRequests = waiting;
            }
        }
    }

    private void followRunning() throws ReflectiveOperationException {
        Set<ConnectionHook> current = new HashSet<>();
        for (DataSource dataSource : runningDataSources()) {
            if (new ServerPool(dataSource).xaDriverClass().startsWith(XaConnectionHook.MARIADB_PACKAGE)) {
                follow(dataSource, current);
            }
        }
        hooks = current;
    }

    private void follow(DataSource dataSource, Collection<ConnectionHook> followed)
            throws ReflectiveOperationException {
        ConnectionHook hook = ConnectionHook.subscribe(dataSource, this);
        if (hook != null) {
            followed.add(hook);
        }
        if (userTransactions == null) {
            userTransactions = UserTransactionHook.install(dataSource, this::report);
        }
    }

    private static List<DataSource> runningDataSources() throws ReflectiveOperationException {
        ServerObject container = new ServerObject(ServerServices.container());
        List<DataSource> running = new ArrayList<>();
        for (ServerObject name : container.call("getServiceNames").elements()) {
            if (SERVICE_PREFIXES.stream().anyMatch(name.call("getCanonicalName").text()::startsWith)
                    && valueOf(container.call("getService", name.value())) instanceof DataSource dataSource) {
                running.add(dataSource);
            }
        }
        return running;
    }

    private static @Nullable Object valueOf(ServerObject service) {
        try {
            return service.call("getValue").value();
        } catch (IllegalStateException notRunning) {
            return null;
        }
    }

    @Override
    public void handedOut(Connection connection) {
        report();
    }

    private void report() {
        if (UsedResources.isBeansThread()) {
            enlisted.run();
        }
    }

    /** The datasources outlive the broker's deployment, and must not keep its classes. */
    synchronized void close() {
        closed = true;
        try {
            for (ConnectionHook hook : hooks) {
                hook.unsubscribe(this);
            }
            if (userTransactions != null) {
                userTransactions.remove();
            }
        } catch (ReflectiveOperationException e) {
            LOG.log(System.Logger.Level.WARNING, "Cannot remove the listeners of a datasource", e);
        }
    }
}
