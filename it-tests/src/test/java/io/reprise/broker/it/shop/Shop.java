package io.reprise.broker.it.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.process.JavaProcess;
import io.reprise.broker.it.server.ApplicationDatasource;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.ClusterNode;
import io.reprise.broker.it.server.ServerConfiguration;
import io.reprise.broker.it.server.ServerSettings;
import io.reprise.broker.it.server.WildFlyCluster;
import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.shop.app.MailBean;
import io.reprise.broker.it.shop.app.OrderBean;
import io.reprise.broker.it.shop.app.UpdateBean;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.TestSchema;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.EmptyAsset;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.Nullable;

/**
 * The application in {@code shop.app}, as its owner runs and sees it. Its servers have WildFly's stock pools for 16 processors, and only the
 * configuration that the manual gives.
 */
public final class Shop implements AutoCloseable {
    public static final Duration TIMEOUT = Duration.ofMinutes(4);
    public static final int MAX_ATTEMPTS = 5;
    public static final List<String> QUEUES = List.of(OrderBean.QUEUE, UpdateBean.QUEUE, MailBean.QUEUE);
    public static final String QUEUE_OPTIONS = " --queue " + String.join(" --queue ", QUEUES);

    static final String ORDERS_TABLE = """
            CREATE TABLE shop_order (id INT PRIMARY KEY, invoice INT UNIQUE, customer VARCHAR(20), state VARCHAR(10),
                reservations INT, timeouts INT, mails INT)""";

    private static final String DATASOURCE = "java:jboss/datasources/Shop";
    public static final ApplicationUser OWNER =
            ApplicationUser.withGeneratedPassword("owner", "reprise-admin", "reprise-client");

    /** How the beans commit their rows with their messages. */
    public enum Transactions {
        XA,
        SHARED;

        public String title() {
            return this == XA ? "XA datasource" : "shared transactions";
        }
    }

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final TestSchema tables;
    private final @Nullable WildFlyCluster cluster;
    private final List<WildFlyServer> servers;

    /** The server that takes the requests. */
    private volatile WildFlyServer server;

    /** Creates the tables and configures a single server, with further system properties. */
    public Shop(EmbeddedMariaDb database, MailService mail, Transactions transactions, Map<String, String> properties)
            throws SQLException {
        this(database, mail, transactions, properties, 1, List.of());
    }

    /**
     * @param nodes 1 for a single server, or the size of a cluster
     * @param additions further CLI commands for each server
     */
    public Shop(
            EmbeddedMariaDb database,
            MailService mail,
            Transactions transactions,
            Map<String, String> properties,
            int nodes,
            List<String> additions)
            throws SQLException {
        new TestSchema(database.jdbcUrl(), database.user(), database.password()).execute("CREATE DATABASE shop");
        tables = new TestSchema(database.jdbcUrl("shop"), database.user(), database.password());
        tables.execute(ORDERS_TABLE);
        ServerSettings settings = ServerSettings.in(
                        Path.of("target", "it", "shop-" + transactions + "-" + database.port()))
                .withConfiguration(ServerConfiguration.reprise().withAllSubsystems())
                .withJavaOptions(
                        Stream.concat(Stream.of(JavaProcess.serverOptions()), Stream.of("-XX:ActiveProcessorCount=16"))
                                .toArray(String[]::new))
                .withDatabase(database)
                .withUser(OWNER)
                .withProperty("jboss.https.port", "0")
                .withProperty(MailBean.SERVICE_PROPERTY, mail.url());
        ServerSettings complete = withDataSource(settings, transactions).withProperties(properties);
        List<String> commands = Stream.concat(commands(transactions).stream(), additions.stream())
                .toList();
        cluster = nodes == 1 ? null : WildFlyCluster.create(complete, nodes, commands);
        servers = cluster == null
                ? List.of(WildFlyServer.create(complete, commands))
                : cluster.nodes().stream().map(ClusterNode::server).toList();
        server = servers.get(0);
    }

    /** Returns the system properties with which the broker and the application reach their database through another port. */
    public static Map<String, String> databaseAt(int port) {
        String address = "jdbc:mariadb://127.0.0.1:" + port + "/";
        return Map.of(
                "reprise.db.url", address + EmbeddedMariaDb.DATABASE + "?" + ServerSettings.JDBC_OPTIONS,
                "reprise.datasource.shop.url", address + "shop");
    }

    /** Starts the servers, and deploys the broker and the application. */
    public void start() {
        if (cluster == null) {
            server.start();
            server.management().deploy(BrokerEar.file());
        } else {
            cluster.start(BrokerEar.file());
        }
        RepriseClient broker = broker();
        broker.awaitReady(TIMEOUT);
        QUEUES.forEach(queue -> broker.createQueue(
                queue,
                Map.of(
                        "accessType",
                        "non-exclusive",
                        "maxRedelivery",
                        MAX_ATTEMPTS,
                        "respectMsgPriorityEnabled",
                        true)));
        servers.forEach(each -> each.management().deploy(archive()));
        QUEUES.forEach(queue -> broker.awaitConsumers(queue, servers.size(), TIMEOUT));
    }

    /** Returns the server that takes the requests. */
    public WildFlyServer server() {
        return server;
    }

    public WildFlyCluster cluster() {
        return Objects.requireNonNull(cluster, "The shop runs on a single server");
    }

    /** Sends all further requests to the node with this index, as a load balancer would. At first they go to node 0. */
    public void useNode(int index) {
        server = servers.get(index);
    }

    /** Returns the {@code reprise} command, as the owner runs it. */
    public Cli command() {
        return Cli.at(server.httpUri(), OWNER.name(), OWNER.password());
    }

    /** Creates a restore point of the shop's queues, and dumps its tables into {@code shop.sql} in the output folder. */
    public void backUp(String point, Path dumpProgram, Path output) {
        command()
                .run(
                        "restore-point create " + point + QUEUE_OPTIONS + " --exec",
                        "'%s' --single-transaction --databases shop > '%s/shop.sql'".formatted(dumpProgram, output))
                .ok();
    }

    public void deploy(WebArchive another) {
        servers.forEach(each -> each.management().deploy(another));
    }

    public Api api() {
        return Api.at(server.httpUri(), OWNER);
    }

    public RepriseClient broker() {
        return new RepriseClient(server.httpUri(), OWNER.name(), OWNER.password());
    }

    /** Places orders of the form {@code <id>,<invoice>,<customer>,<PAID or UNPAID>}. */
    public void order(Stream<String> orders) throws IOException, InterruptedException {
        post("/shop/orders", orders);
    }

    public void cancel(IntStream ids) throws IOException, InterruptedException {
        post("/shop/cancellations", ids.mapToObj(Integer::toString));
    }

    /** Returns the ids of the orders that meet an SQL condition, in ascending order. */
    public List<Integer> ordersWhere(String condition) throws SQLException {
        return tables.column("SELECT id FROM shop_order WHERE " + condition + " ORDER BY id").stream()
                .map(Integer::valueOf)
                .toList();
    }

    /** Returns the first 100 dead letters, as the monitor API describes them. */
    public List<JsonObject> deadLetters() {
        return api().get("SEMP/v2/monitor/msgVpns/default/queues/%23DEAD_MSG_QUEUE/msgs?count=100")
                .json()
                .getJsonArray("data")
                .getValuesAs(JsonObject.class);
    }

    /** Returns the ids of the records in the transaction logs of all servers. */
    public List<ModelNode> transactionRecords() {
        return servers.stream()
                .flatMap(each -> transactionRecords(each).stream())
                .toList();
    }

    private static List<ModelNode> transactionRecords(WildFlyServer server) {
        ModelNode store = Operations.createAddress("subsystem", "transactions", "log-store", "log-store");
        server.management().call(Operations.createOperation("probe", store));
        ModelNode list = Operations.createOperation("read-children-names", store);
        list.get("child-type").set("transactions");
        return server.management().call(list).asList();
    }

    public int failedMailCalls() throws IOException, InterruptedException {
        return Integer.parseInt(
                get(server.httpUri().resolve("/shop/failed-calls")).body());
    }

    /** Returns the HTTP statuses of the broker's readiness probe and of the server's MicroProfile probe. */
    public List<Integer> readiness() throws IOException, InterruptedException {
        return List.of(
                api().get("health/ready").status(),
                get(URI.create("http://127.0.0.1:" + server.managementPort() + "/health/ready"))
                        .statusCode());
    }

    @Override
    public void close() {
        if (cluster == null) {
            server.close();
        } else {
            cluster.close();
        }
    }

    private ServerSettings withDataSource(ServerSettings settings, Transactions transactions) {
        boolean shared = transactions == Transactions.SHARED;
        ApplicationDatasource datasource = new ApplicationDatasource(
                "Shop",
                shared ? ApplicationDatasource.Kind.LAST_RESOURCE : ApplicationDatasource.Kind.XA,
                tables.jdbcUrl(),
                tables.user(),
                tables.password());
        return settings.withConfiguration(settings.configuration().with(datasource))
                .withProperties(shared ? Map.of("reprise.sharedDataSource", DATASOURCE) : Map.of());
    }

    /** The manual's commands for XA recovery and MicroProfile Health, and the stock pool in place of the test kit's larger one. */
    private static List<String> commands(Transactions transactions) {
        return List.of(
                "/system-property=RecoveryEnvironmentBean.periodicRecoveryPeriod:add(value=10)",
                "/extension=org.wildfly.extension.microprofile.health-smallrye:add",
                "/subsystem=microprofile-health-smallrye:add(security-enabled=false)",
                "/subsystem=datasources/%s=Shop:undefine-attribute(name=max-pool-size)"
                        .formatted(transactions == Transactions.XA ? "xa-data-source" : "data-source"));
    }

    private static WebArchive archive() {
        return ShrinkWrap.create(WebArchive.class, "shop.war")
                .addPackage(OrderBean.class.getPackage())
                .addAsWebInfResource(EmptyAsset.INSTANCE, "beans.xml")
                .addAsResource(new StringAsset("""
                        <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
                          <persistence-unit name="shop"><jta-data-source>%s</jta-data-source></persistence-unit>
                        </persistence>""".formatted(DATASOURCE)), "META-INF/persistence.xml");
    }

    private HttpResponse<String> get(URI uri) throws IOException, InterruptedException {
        return http.send(HttpRequest.newBuilder(uri).timeout(TIMEOUT).build(), BodyHandlers.ofString());
    }

    private void post(String path, Stream<String> lines) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(server.httpUri().resolve(path))
                .POST(BodyPublishers.ofString(lines.collect(Collectors.joining("\n"))))
                .build();
        HttpResponse<String> response = http.send(request, BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }
}
