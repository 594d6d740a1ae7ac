package io.reprise.broker.it.server;

import io.reprise.broker.it.database.EmbeddedMariaDb;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The settings of a server. Create them with {@link #in}, and modify them with the {@code with…} methods.
 *
 * @param home the WildFly distribution
 * @param baseDirectory holds the configuration, data, deployments and log; recreated by {@link WildFlyServer#create}
 * @param httpPort a loopback port, or 0 for a free one
 * @param managementPort a loopback port, or 0 for a free one
 * @param configuration the content of the configuration file
 * @param users the users of the application realm
 * @param javaOptions the JVM options
 * @param properties the system properties
 */
public record ServerSettings(
        WildFlyHome home,
        Path baseDirectory,
        int httpPort,
        int managementPort,
        ServerConfiguration configuration,
        List<ApplicationUser> users,
        List<String> javaOptions,
        Map<String, String> properties) {

    /** The JDBC driver options that the broker requires: server-side prepared statements and network timeouts (LOG.md L1). */
    public static final String JDBC_OPTIONS =
            "useServerPrepStmts=true&tcpKeepAlive=true&socketTimeout=30000&connectTimeout=10000";

    static final String NODE_IDENTIFIER = "jboss.tx.node.id";
    static final String DATA_DIRECTORY = "jboss.server.data.dir";

    public ServerSettings {
        baseDirectory = baseDirectory.toAbsolutePath();
        users = List.copyOf(users);
        javaOptions = List.copyOf(javaOptions);
        properties = Map.copyOf(properties);
    }

    /** Returns the default settings: Reprise's configuration, free ports and a 512 MB heap. */
    public static ServerSettings in(Path baseDirectory) {
        return new ServerSettings(
                WildFlyHome.fromBuild(),
                baseDirectory,
                0,
                0,
                ServerConfiguration.reprise(),
                List.of(),
                List.of("-Xmx512m"),
                Map.of());
    }

    /** Points the broker's datasource at this database. */
    public ServerSettings withDatabase(EmbeddedMariaDb database) {
        return withDatabase(
                database.jdbcUrl() + "?" + JDBC_OPTIONS + "&" + EmbeddedMariaDb.WITHOUT_TLS,
                database.user(),
                database.password());
    }

    /** Points the broker's datasource at this URL, which must include the driver options. */
    public ServerSettings withDatabase(String url, String user, String password) {
        return withProperty("reprise.db.url", url)
                .withProperty("reprise.db.user", user)
                .withProperty("reprise.db.password", password);
    }

    public ServerSettings withConfiguration(ServerConfiguration chosen) {
        ServerSettings changed = new ServerSettings(
                home, baseDirectory, httpPort, managementPort, chosen, users, javaOptions, properties);
        for (ApplicationDatasource datasource : chosen.datasources()) {
            changed = changed.withProperties(datasource.properties());
        }
        return changed;
    }

    public ServerSettings withPorts(int http, int management) {
        return new ServerSettings(home, baseDirectory, http, management, configuration, users, javaOptions, properties);
    }

    public ServerSettings withUser(ApplicationUser user) {
        List<ApplicationUser> all = new ArrayList<>(users);
        all.add(user);
        return new ServerSettings(
                home, baseDirectory, httpPort, managementPort, configuration, all, javaOptions, properties);
    }

    /** Replaces the JVM options. The default is just {@code -Xmx512m}. */
    public ServerSettings withJavaOptions(String... options) {
        return new ServerSettings(
                home, baseDirectory, httpPort, managementPort, configuration, users, List.of(options), properties);
    }

    public ServerSettings withProperty(String name, String value) {
        return withProperties(Map.of(name, value));
    }

    /**
     * Sets the pool size for message-driven beans. Sessions wait if there are fewer beans than sessions (WILDFLY.md 6).
     */
    public ServerSettings withMdbPool(int beans) {
        return withProperty("reprise.mdb.pool", Integer.toString(beans));
    }

    /** Sets both the transaction manager's recovery period and the pause between its two recovery passes. */
    public ServerSettings withRecoveryEvery(int seconds) {
        return withProperty("RecoveryEnvironmentBean.periodicRecoveryPeriod", Integer.toString(seconds))
                .withProperty("RecoveryEnvironmentBean.recoveryBackoffPeriod", Integer.toString(seconds));
    }

    /**
     * Keeps the server's data, especially its transaction log, in a directory that outlives the base directory. The
     * transaction manager recognizes its own branches by the node identifier.
     */
    public ServerSettings withData(Path directory, String nodeIdentifier) {
        return withProperty(DATA_DIRECTORY, directory.toAbsolutePath().toString())
                .withProperty(NODE_IDENTIFIER, nodeIdentifier);
    }

    public ServerSettings withProperties(Map<String, String> additional) {
        Map<String, String> all = new LinkedHashMap<>(properties);
        all.putAll(additional);
        return new ServerSettings(
                home, baseDirectory, httpPort, managementPort, configuration, users, javaOptions, all);
    }
}
