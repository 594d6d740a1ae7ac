package io.reprise.broker.it.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.fixture.PostgreSql;
import io.reprise.broker.it.manual.ManualPage;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.setup.ShippedServer.ProgramResult;
import io.reprise.broker.it.suite.TestSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code reprise server datasource} on a stopped and then a running WildFly, with each driver. */
@Tag("system")
class DatasourceCommandIT {
    private static final String PASSWORD = "a $$b\\\"c;<d>,)";
    private static final String XA = "xa-data-source";
    private static final String PLAIN = "data-source";

    /** As operators write them. The manual's script then corrects {@code Shop}. */
    private static final String EXISTING =
            """
            embed-server --server-config=standalone-full.xml
            data-source add --name=Old --jndi-name=java:/Old --connection-url=URL LOGIN --max-pool-size=7 \
            --background-validation=true --background-validation-millis=600000 --check-valid-connection-sql="select 1" \
            --valid-connection-checker-class-name=org.jboss.jca.adapters.jdbc.extensions.novendor.JDBC4ValidConnectionChecker
            xa-data-source add --name=Shop --jndi-name=java:/Shop --xa-datasource-properties={"Url"=>"URL"} LOGIN \
            --xa-datasource-class=org.mariadb.jdbc.MariaDbDataSource
            """.replace("LOGIN", "--driver-name=reprise-mariadb-driver.jar --user-name=old --password=secret");

    @TempDir
    Path folder = Path.of("");

    private ShippedServer server;
    private UnpackedArchive archive;

    @Test
    void datasourcesSurviveARestartAndLeaveAReadOnlyServer() throws Exception {
        try (EmbeddedMariaDb mariaDb = EmbeddedMariaDb.startTemporary();
                PostgreSql postgreSql = PostgreSql.startTemporary();
                ShippedServer unpacked = ShippedServer.unpack()) {
            server = unpacked;
            archive = new UnpackedArchive(folder);
            TestSchema root = new TestSchema(mariaDb.jdbcUrl(), mariaDb.user(), mariaDb.password());
            String url = mariaDb.jdbcUrl("shop");
            setUp(root, url);
            changeStoppedServer(url);
            server.start("");

            root.execute("SET GLOBAL read_only = ON");
            // Before its correction, the datasource accepts the old primary.
            connect(PLAIN, "Old");
            root.execute("SET GLOBAL read_only = OFF");
            changeRunningServer();
            addPostgreSql(postgreSql);

            Map<String, String> onMariaDb = Map.of("Old", PLAIN, "Shop", XA, "Mysql", XA);
            onMariaDb.forEach((name, kind) -> connect(kind, name));
            root.execute("SET GLOBAL read_only = ON");
            onMariaDb.forEach((name, kind) ->
                    assertThatThrownBy(() -> connect(kind, name), name).hasMessageContaining("Not the primary"));
            mariaDb.stop();
            mariaDb.start();
            postgreSql.restart();
            onMariaDb.forEach((name, kind) -> connect(kind, name));
            connect(XA, "Hr");

            new TestSchema(postgreSql.jdbcUrl(), PostgreSql.USER, PostgreSql.PASSWORD)
                    .execute("ALTER ROLE shop NOLOGIN");
            assertThat(run("", "Hr").status()).isEqualTo(3);

            addBeforeAPendingRestart(url);
        }
    }

    private void setUp(TestSchema root, String url) throws Exception {
        root.execute("CREATE DATABASE shop");
        root.execute("GRANT ALL ON shop.* TO old IDENTIFIED BY 'secret'");
        root.execute("GRANT EXECUTE ON reprise.* TO old");
        root.execute("GRANT ALL ON shop.* TO shop IDENTIFIED BY '" + PASSWORD.replace("\\", "\\\\") + "'");
        Installation installation = new Installation(server);
        installation
                .properties()
                .putAll(Map.of(
                        "reprise.mode",
                        "coexist",
                        "reprise.db.url",
                        root.jdbcUrl(),
                        "reprise.db.password",
                        root.password()));
        installation.offline("reprise-setup.cli").assertSuccess();
        Files.writeString(
                folder.resolve("existing.cli"),
                EXISTING.replace("URL", url)
                        + ManualPage.named("reference/datasources.md").code("cli", "new-connection-sql"));
        server.run(folder, "jboss-cli.sh", "--file=existing.cli").assertSuccess();
    }

    private void changeStoppedServer(String url) throws IOException {
        assertThat(succeed("", "Shop")).contains("needs no change");
        assertThat(succeed(PASSWORD, "Shop --db-user shop --db-url " + url + "?socketTimeout=5000"))
                .contains("change the URL", "change the user", "change the password");
        assertThat(server.configuration()).contains(url + "?socketTimeout=5000");

        String mysql =
                "Mysql --db-user shop --db-url " + url.replace("mariadb", "mysql") + "?sslMode=DISABLED --driver "
                        + com.mysql.cj.jdbc.Driver.class
                                .getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .getPath();
        assertThat(succeed(PASSWORD, mysql)).contains("as mysql.jar", "a switchover can lose rows");
        assertThat(succeed(PASSWORD, mysql)).contains("needs no change");
    }

    private void changeRunningServer() throws IOException {
        List<String> before = server.configuration();
        assertThat(run("", "Old").output()).contains("will reload", "--yes");
        assertThat(server.configuration()).isEqualTo(before);

        assertThat(succeed("", "Old --shared-by-all --yes"))
                .contains("has connected through java:/Old")
                .doesNotContain("only after a restart");
        assertThat(server.configuration())
                .contains(
                        "<max-pool-size>7</max-pool-size>",
                        "<property name=\"reprise.sharedDataSource\" value=\"java:/Old\"/>");
    }

    private void addPostgreSql(PostgreSql postgreSql) throws IOException {
        String add = "Hr --db-user shop --db-url " + postgreSql.jdbcUrl() + " --driver " + PostgreSql.driverJar();
        List<String> before = server.configuration();
        postgreSql.stop();
        postgreSql.start(0);
        ProgramResult refused = run(PASSWORD, add);
        assertThat(refused.output()).contains("Set max_prepared_transactions = 100");
        assertThat(refused.status()).isOne();
        assertThat(server.configuration()).isEqualTo(before);

        postgreSql.restart();
        assertThat(succeed(PASSWORD, add))
                .contains("has connected through java:jboss/datasources/Hr", "sharedDataSource=none")
                .doesNotContain("reload");
    }

    /** {@code server install --production} changes the node identifier, and leaves the restart to the operator. */
    private void addBeforeAPendingRestart(String url) throws Exception {
        try (ServerManagement management = ShippedServer.management()) {
            management.call(Operations.createWriteAttributeOperation(
                    Operations.createAddress("subsystem", "transactions"), "node-identifier", "production"));
        }

        assertThat(succeed(PASSWORD, "Late --db-user shop --db-url " + url))
                .contains("java:jboss/datasources/Late starts when you restart the server")
                .doesNotContain("cannot connect", "has connected");

        server.close();
        server.start("");
        connect(XA, "Late");
    }

    private String succeed(String password, String arguments) {
        ProgramResult result = run(password, arguments);
        result.assertSuccess();
        assertThat(result.output()).doesNotContain(PASSWORD);
        return result.output();
    }

    private ProgramResult run(String password, String arguments) {
        return server.run(
                folder,
                Map.of("REPRISE_DATASOURCE_PASSWORD", password),
                archive.folder().resolve("reprise").toString(),
                ("server datasource " + arguments + " --controller 127.0.0.1:" + ShippedServer.MANAGEMENT_PORT)
                        .split(" ", -1));
    }

    private static void connect(String kind, String name) {
        ModelNode address = Operations.createAddress("subsystem", "datasources", kind, name);
        try (ServerManagement management = ShippedServer.management()) {
            management.call(Operations.createOperation("test-connection-in-pool", address));
        }
    }
}
