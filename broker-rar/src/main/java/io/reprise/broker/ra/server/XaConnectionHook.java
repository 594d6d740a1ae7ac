package io.reprise.broker.ra.server;

import io.reprise.broker.model.logging.SafeLogger;
import jakarta.transaction.Transaction;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.Map;
import java.util.WeakHashMap;
import javax.sql.XAConnection;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/**
 * Puts a {@link RetriableXaResource} into each pooled MariaDB or PostgreSQL connection that takes part in a transaction with the broker [WILDFLY.md 59],
 * or in one that a bean's code begins. Thread-safe.
 */
final class XaConnectionHook {
    private static final System.Logger LOG = SafeLogger.of(XaConnectionHook.class);
    private static final String POOLED_CONNECTION = "org.jboss.jca.adapters.jdbc.xa.XAManagedConnection";
    private static final String DRIVER_FIELD = "xaResource";
    static final String MARIADB_PACKAGE = "org.mariadb.jdbc";
    private static final String POSTGRESQL_PACKAGE = "org.postgresql.xa";
    private static final Duration PRIMARY_TIMEOUT = Duration.ofSeconds(30);

    /** The connections seen so far, each with the field that holds its driver's resource. The sizes of the pools bound it. */
    private final Map<XAResource, Field> connections = new WeakHashMap<>();

    private boolean removed;

    void install(Transaction transaction, DatabaseBranches broker) throws ReflectiveOperationException {
        for (XAResource enlisted : EnlistedResources.of(transaction)) {
            XAResource connection = pooledConnection(enlisted);
            if (connection != null) {
                installIn(connection, broker);
            }
        }
    }

    /** Returns null unless the resource belongs to an XA datasource of the datasources subsystem. */
    static @Nullable XAResource pooledConnection(XAResource enlisted) {
        XAResource connection = WrappedResources.innermost(enlisted);
        return connection != null && connection.getClass().getName().equals(POOLED_CONNECTION) ? connection : null;
    }

    private synchronized void installIn(XAResource connection, DatabaseBranches broker)
            throws ReflectiveOperationException {
        if (removed || connections.containsKey(connection)) {
            return;
        }
        Field field = connection.getClass().getDeclaredField(DRIVER_FIELD);
        field.setAccessible(true);
        XAResource driver = (XAResource) field.get(connection);
        String driverPackage = driver.getClass().getPackageName();
        if (driverPackage.equals(POSTGRESQL_PACKAGE)) {
            field.set(connection, new RetriableXaResource(driver, null, broker));
        } else if (driverPackage.equals(MARIADB_PACKAGE)) {
            Field source = connection.getClass().getDeclaredField("xaConnection");
            source.setAccessible(true);
            SwitchoverGuard guard = new SwitchoverGuard((XAConnection) source.get(connection), driver, PRIMARY_TIMEOUT);
            field.set(connection, new RetriableXaResource(driver, guard, broker));
        }
        connections.put(connection, field);
    }

    /** The pools outlive the broker's deployment, and must not keep its classes. */
    synchronized void remove() {
        removed = true;
        connections.forEach((connection, field) -> {
            try {
                if (field.get(connection) instanceof RetriableXaResource wrapper) {
                    field.set(connection, wrapper.driver());
                }
            } catch (IllegalAccessException e) {
                LOG.log(System.Logger.Level.WARNING, "Cannot restore a pooled XA connection", e);
            }
        });
        connections.clear();
    }

    static void probe() throws ReflectiveOperationException {
        ServerClass connection = ServerClass.of("org.jboss.ironjacamar.jdbcadapters", POOLED_CONNECTION);
        connection.requireField(DRIVER_FIELD);
        connection.requireField("xaConnection");
    }
}
