package io.reprise.broker.it.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.manual.ManualPage;
import io.reprise.broker.it.manual.PageClasses;
import io.reprise.broker.it.manual.PageShell;
import io.reprise.broker.it.process.JavaProcess;
import io.reprise.broker.it.server.ApplicationDatasource;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.ServerConfiguration;
import io.reprise.broker.it.server.ServerSettings;
import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.TestSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the steps of docs/shared-transactions.md with waiting orders, and kills the server in the middle of a transaction. */
@Tag("system")
class SharedTransactionPageIT {

    private static final String PAGE = "shared-transactions.md";
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String PASSWORD = "secret";
    private static final ApplicationUser ADMIN =
            ApplicationUser.withGeneratedPassword("admin", "reprise-admin", "reprise-client");
    private static final List<String> ORDERS =
            IntStream.range(0, 100).mapToObj(order -> "item " + order).toList();

    private final ManualPage page = ManualPage.named(PAGE);

    @TempDir
    Path folder = Path.of("");

    @Test
    void everyWaitingOrderGetsOneRowAndOneConfirmation() throws Exception {
        try (EmbeddedMariaDb database = EmbeddedMariaDb.startTemporary();
                WildFlyServer server = WildFlyServer.create(settings(database))) {
            TestSchema root = new TestSchema(database.jdbcUrl(), database.user(), database.password());
            RepriseClient broker = startWithWaitingOrders(server, root);

            for (String grant : page.code("sql").get(0).lines().toList()) {
                root.execute(grant.replace("'reprise'@", "'broker'@"));
            }
            setSystemProperties(server, page.code("properties").get(0));
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(server.log())
                            .content()
                            .contains(page.code("text").get(0).strip()));
            deployAndKill(server, root);
            server.start();

            broker.awaitReady(LIMIT);
            broker.awaitDrained("orders", LIMIT);
            assertThat(root.column("SELECT item FROM shop.orders")).containsExactlyInAnyOrderElementsOf(ORDERS);
            assertThat(broker.depth("confirmations")).isEqualTo(ORDERS.size());
            assertThat(root.column("SELECT seq FROM commit_slot WHERE seq > 1"))
                    .as("slots that were reused")
                    .isNotEmpty();
        }
    }

    private static ServerSettings settings(EmbeddedMariaDb database) {
        ApplicationDatasource shop = new ApplicationDatasource(
                "Shop", ApplicationDatasource.Kind.LAST_RESOURCE, database.jdbcUrl("shop"), "shop", PASSWORD);
        return ServerSettings.in(Path.of("target", "it", "shared-transactions-page"))
                .withConfiguration(ServerConfiguration.reprise().with(shop))
                .withJavaOptions(JavaProcess.serverOptions())
                .withDatabase(database.jdbcUrl() + "?" + ServerSettings.JDBC_OPTIONS, "broker", PASSWORD)
                .withUser(ADMIN);
    }

    private static RepriseClient startWithWaitingOrders(WildFlyServer server, TestSchema root) throws SQLException {
        root.execute("CREATE DATABASE shop");
        root.execute("CREATE TABLE shop.orders (item VARCHAR(40) PRIMARY KEY)");
        root.execute("GRANT ALL ON shop.* TO shop IDENTIFIED BY '" + PASSWORD + "'");
        root.execute(
                "GRANT SELECT, INSERT, UPDATE, DELETE, CREATE, INDEX, ALTER, DROP ON reprise.* TO broker IDENTIFIED BY '"
                        + PASSWORD + "'");
        server.start();
        server.management().deploy(BrokerEar.file());
        RepriseClient broker = new RepriseClient(server.httpUri(), ADMIN.name(), ADMIN.password());
        broker.awaitReady(LIMIT);
        broker.createQueue("orders", Map.of());
        broker.createQueue("confirmations", Map.of());
        ORDERS.forEach(order -> broker.sendToQueue("orders", order));
        return broker;
    }

    /** The page's command needs WildFly's usual folders, which this server lacks. {@code DatasourceCommandIT} runs it. */
    private void setSystemProperties(WildFlyServer server, String properties) throws IOException, InterruptedException {
        String commands = properties.replaceAll("(.+)=(.+)", "/system-property=$1:add(value=$2)") + "reload\n";
        Files.writeString(folder.resolve("steps.cli"), commands);
        new PageShell(folder)
                .withJBossCli()
                .run("jboss-cli.sh --connect --timeout=60000 --file=steps.cli --controller=127.0.0.1:"
                        + server.managementPort());
    }

    /** A lock on the last order's row keeps the bean from finishing before the kill. */
    private void deployAndKill(WildFlyServer server, TestSchema root) throws IOException, SQLException {
        PageClasses.compile(List.of(PAGE), folder);
        String bean = "shared_transactions_md/OrderBean.class";
        try (Connection lock = root.connect();
                Statement statement = lock.createStatement()) {
            lock.setAutoCommit(false);
            statement.execute("INSERT INTO shop.orders VALUES ('" + ORDERS.get(ORDERS.size() - 1) + "')");
            server.management()
                    .deploy(ShrinkWrap.create(WebArchive.class, "shop.war")
                            .addAsResource(folder.resolve(bean).toFile(), bean));
            await().atMost(LIMIT)
                    .until(() -> root.column("SELECT item FROM shop.orders").size() >= ORDERS.size() / 2);
            server.kill();
            lock.rollback();
        }
    }
}
