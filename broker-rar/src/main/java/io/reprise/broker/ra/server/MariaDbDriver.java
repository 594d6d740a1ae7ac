package io.reprise.broker.ra.server;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.sql.Connection;
import javax.sql.DataSource;
import javax.sql.XAConnection;

/** Opens XA connections with a datasource's MariaDB driver, which is not on this class path. Immutable. */
final class MariaDbDriver {
    private static final String PACKAGE = "org.mariadb.jdbc.";

    private final Method getContext;
    private final Method getSettings;
    private final Method connect;
    private final Constructor<? extends XAConnection> xaConnection;

    MariaDbDriver(ClassLoader loader) throws ReflectiveOperationException {
        Class<?> connection = loader.loadClass(PACKAGE + "Connection");
        getContext = connection.getMethod("getContext");
        getSettings = getContext.getReturnType().getMethod("getConf");
        connect = loader.loadClass(PACKAGE + "Driver").getMethod("connect", getSettings.getReturnType());
        xaConnection = loader.loadClass(PACKAGE + "MariaDbPoolConnection")
                .asSubclass(XAConnection.class)
                .getConstructor(connection);
    }

    /** Opens a connection with the settings of another, which may be closed. */
    XAConnection connectLike(Connection former) throws ReflectiveOperationException {
        return xaConnection.newInstance(connect.invoke(null, getSettings.invoke(getContext.invoke(former))));
    }

    /** Checks the driver of each configured XA datasource for MariaDB, and the broker's, which later datasources usually share. */
    static void probe(DataSource ofBroker) throws ReflectiveOperationException {
        probeDriverOf(factoryOf(ofBroker));
        for (ServerPool pool : ConfiguredPools.xaPools()) {
            if (pool.xaDriverClass().startsWith(PACKAGE)) {
                probeDriverOf(factoryOf(pool.dataSource()));
            }
        }
    }

    private static ServerObject factoryOf(DataSource dataSource) throws IllegalAccessException {
        return new ServerObject(ConnectionHook.partOf(dataSource, "mcf"));
    }

    private static void probeDriverOf(ServerObject factory) throws ReflectiveOperationException {
        var unused = new MariaDbDriver(
                factory.call("getClassLoaderPlugin").call("getClassLoader").as(ClassLoader.class));
    }
}
