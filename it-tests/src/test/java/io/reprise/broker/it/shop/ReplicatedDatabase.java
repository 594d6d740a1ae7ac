package io.reprise.broker.it.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.database.MariaDbSettings;
import io.reprise.broker.it.manual.ManualPage;
import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.it.proxy.ProxyProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** A primary and its replica behind HAProxy, set up and switched with the blocks of docs/backup.md. */
final class ReplicatedDatabase implements AutoCloseable {
    static final ManualPage PAGE = ManualPage.named("backup.md");

    private static final String PAGE_POSITION = "0-1-4711";
    private static final String POSITION = "SELECT @@gtid_binlog_pos";

    private final int port = FreePort.any();
    private final ProxyProcess haproxy;
    private EmbeddedMariaDb primary;
    private EmbeddedMariaDb replica;
    private String position;

    ReplicatedDatabase(Path folder) throws IOException, SQLException {
        primary = start(folder, 1);
        replica = start(folder, 2);
        haproxy = ProxyProcess.haproxy(folder, haproxyConfiguration());
        run(replica, "SET GLOBAL read_only = ON");
        position = run(primary, POSITION);
        replicate();
    }

    private static EmbeddedMariaDb start(Path folder, int id) throws SQLException {
        EmbeddedMariaDb server = EmbeddedMariaDb.start(MariaDbSettings.kept(folder.resolve("db" + id))
                .with("--server-id=" + id)
                .with("--innodb-log-file-size=32M")
                .with("--ssl")
                .with("--log-bin=binlog")
                .with("--binlog-format=ROW")
                .with("--sync-binlog=1")
                .with("--log-slave-updates")
                .with("--gtid-strict-mode"));
        run(server, """
                GRANT REPLICATION SLAVE ON *.* TO replication IDENTIFIED BY 'secret';
                GRANT ALL ON reprise.* TO broker IDENTIFIED BY 'secret';
                GRANT ALL ON shop.* TO shop IDENTIFIED BY 'secret';
                GRANT EXECUTE ON reprise.* TO shop;
                RESET MASTER;
                """);
        return server;
    }

    /** Returns the properties with which a {@link Shop} connects through HAProxy, as users that {@code read_only} stops. */
    Map<String, String> shopProperties() {
        Map<String, String> properties = new HashMap<>(Shop.databaseAt(port));
        properties.putAll(Map.of(
                "reprise.db.user", "broker",
                "reprise.db.password", "secret",
                "reprise.datasource.shop.user", "shop",
                "reprise.datasource.shop.password", "secret"));
        return properties;
    }

    String shopUrl() {
        return "jdbc:mariadb://127.0.0.1:" + port + "/shop?user=shop&password=secret";
    }

    EmbeddedMariaDb primary() {
        return primary;
    }

    /** Returns the first value of a query on the primary; empty if there is no row. */
    String query(String sql) throws SQLException {
        return run(primary, sql);
    }

    /** Step 1 of the switchover. */
    void stopWrites() {
        position = await().atMost(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .ignoreExceptionsMatching(
                        failure -> String.valueOf(failure.getMessage()).contains("Lock wait timeout exceeded"))
                .until(() -> run(primary, PAGE.code("sql", "read_only = ON")), found -> !found.isEmpty());
    }

    /** Steps 2 to 4. */
    void promote() throws SQLException, IOException, InterruptedException {
        awaitReplication();
        EmbeddedMariaDb promoted = replica;
        run(promoted, PAGE.code("sql", "read_only = OFF").replace(PAGE_POSITION, position));
        replica = primary;
        primary = promoted;
        haproxy.reload(haproxyConfiguration());
        replicate();
    }

    /** Step 5. */
    void closeFormerConnections() throws SQLException {
        run(replica, PAGE.code("sql", "KILL USER"));
    }

    /** Asserts that replication still works, and has left no transaction prepared. */
    void assertReplicaAgrees() throws SQLException {
        position = query(POSITION);
        awaitReplication();
        assertThat(run(replica, "XA RECOVER")).isEmpty();
    }

    private void awaitReplication() throws SQLException {
        assertThat(run(replica, "SELECT MASTER_GTID_WAIT('%s', 30)".formatted(position)))
                .as(() -> contentOf(replica.log().toFile()))
                .isEqualTo("0");
    }

    private void replicate() throws SQLException {
        run(
                replica,
                PAGE.code("sql", "CHANGE MASTER")
                        .replace(PAGE_POSITION, position)
                        .replace("'db2'", "'127.0.0.1', MASTER_PORT = " + primary.port()));
    }

    private String haproxyConfiguration() {
        return PAGE.code("haproxy", "listen mariadb")
                .replace(" :3306", " 127.0.0.1:" + port)
                .replace("db1:3306", "127.0.0.1:" + primary.port());
    }

    /** Runs one statement for each line, and returns the first value of the last result. */
    private static String run(EmbeddedMariaDb server, String script) throws SQLException {
        String value = "";
        try (Connection connection = server.connect();
                Statement statement = connection.createStatement()) {
            for (String sql : script.lines().toList()) {
                if (statement.execute(sql) && statement.getResultSet().next()) {
                    value = statement.getResultSet().getString(1);
                }
            }
        }
        return value;
    }

    @Override
    public void close() {
        haproxy.close();
        replica.close();
        primary.close();
    }
}
