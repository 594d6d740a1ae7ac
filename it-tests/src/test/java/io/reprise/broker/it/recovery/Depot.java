package io.reprise.broker.it.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.fixture.PostgreSql;
import io.reprise.broker.it.process.JavaProcess;
import io.reprise.broker.it.recovery.depot.DepotBean;
import io.reprise.broker.it.recovery.depot.Event;
import io.reprise.broker.it.recovery.depot.Invoice;
import io.reprise.broker.it.recovery.depot.Stock;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.ServerConfiguration;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.server.ServerSettings;
import io.reprise.broker.it.server.WildFlyCluster;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.it.suite.TestSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.Archive;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.EmptyAsset;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** An application that was not written for a recovery: JPA with generated ids and a second-level cache, on PostgreSQL, beside two nodes. */
final class Depot implements AutoCloseable {
    static final String ARCHIVE = "depot.war";
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final List<String> INPUTS = List.of("parcels", "notes", "scans", "invoices", "payments");
    private static final ApplicationUser OWNER = SuiteUsers.SUITE;
    static final ApplicationUser HR_ADMIN = ApplicationUser.withGeneratedPassword("hanna", "reprise-admin@hr");
    static final ApplicationUser HR_ADMIN_AND_MONITOR =
            ApplicationUser.withGeneratedPassword("mona", "reprise-admin@hr", "reprise-monitor");
    private static final String DATASOURCE = "java:jboss/datasources/Depot";

    private final PostgreSql database = PostgreSql.startTemporary();
    final TestSchema tables = new TestSchema(database.jdbcUrl(), PostgreSql.USER, PostgreSql.PASSWORD);
    final WildFlyCluster cluster;

    private final Path dump;
    private final List<Runnable> undeployments = new ArrayList<>();
    private int sent;

    Depot(Path folder) throws IOException {
        dump = folder.resolve("depot.sql");
        TestSchema broker = TestSchema.create();
        cluster = WildFlyCluster.create(
                ServerSettings.in(Path.of("target", "it", "depot"))
                        .withConfiguration(ServerConfiguration.reprise().withAllSubsystems())
                        .withJavaOptions(JavaProcess.serverOptions())
                        .withDatabase(
                                broker.jdbcUrl() + "?" + ServerSettings.JDBC_OPTIONS, broker.user(), broker.password())
                        .withUser(OWNER)
                        .withUser(HR_ADMIN)
                        .withUser(HR_ADMIN_AND_MONITOR)
                        .withProperty("jboss.https.port", "0"),
                2,
                List.of(
                        "/extension=org.wildfly.extension.microprofile.health-smallrye:add",
                        "/subsystem=microprofile-health-smallrye:add(security-enabled=false)"));
    }

    void start() {
        cluster.start();
        cluster.nodes().forEach(node -> addDataSources(node.server().management()));
        broker().createReplayLog("all", Map.of("maxSpoolUsage", 10));
        // Each node has its own cache, so only one may count parcels at a time.
        INPUTS.forEach(queue -> broker().createQueue(
                        queue,
                        Map.of(
                                "accessType",
                                queue.equals("parcels") ? "exclusive" : "non-exclusive",
                                "maxRedelivery",
                                2)));
        broker().createQueue("receipts", Map.of());
    }

    private void addDataSources(ServerManagement server) {
        server.deploy(PostgreSql.driverJar(), "postgresql.jar");
        List.of("Depot", "Audit").forEach(pool -> addDataSource(server, pool));
    }

    private void addDataSource(ServerManagement server, String poolName) {
        ModelNode address = Operations.createAddress("subsystem", "datasources", "xa-data-source", poolName);
        ModelNode pool = Operations.createAddOperation(address);
        Map.of(
                        "jndi-name",
                        "java:jboss/datasources/" + poolName,
                        "driver-name",
                        "postgresql.jar",
                        "xa-datasource-class",
                        "org.postgresql.xa.PGXADataSource",
                        "user-name",
                        tables.user(),
                        "password",
                        tables.password())
                .forEach((name, value) -> pool.get(name).set(value));
        ModelNode url = Operations.createAddOperation(address.clone().add("xa-datasource-properties", "Url"));
        url.get("value").set(tables.jdbcUrl());
        server.call(Operations.CompositeOperationBuilder.create()
                .addStep(pool)
                .addStep(url)
                .build()
                .getOperation());
    }

    /** Undeploys the applications, and creates empty tables. */
    void reset() throws SQLException {
        undeployments.forEach(Runnable::run);
        undeployments.clear();
        broker().purge("receipts");
        tables.execute("""
                DROP TABLE IF EXISTS stock, event, invoice;
                CREATE TABLE stock (id INT PRIMARY KEY, parcels INT);
                CREATE TABLE event (id BIGINT PRIMARY KEY, text TEXT);
                CREATE SEQUENCE event_seq INCREMENT 50 OWNED BY event.id;
                CREATE TABLE invoice (id BIGINT GENERATED BY DEFAULT AS IDENTITY PRIMARY KEY, customer TEXT, payer TEXT);
                INSERT INTO stock VALUES (1, 0)""");
    }

    /** Deploys some of the beans, in a WAR or in the EJB module of an EAR. */
    void deploy(int node, String name, Class<?>... beans) {
        deploy(node, archive(name, beans));
    }

    void deploy(int node, Archive<?> archive) {
        server(node).deploy(archive);
        undeployments.add(0, () -> server(node).undeploy(archive.getName()));
    }

    /** Deploys through the folder {@code deployments}. */
    void copyToScanner(int node, Archive<?> archive) {
        Path file = Path.of(
                server(node)
                        .call(Operations.createOperation(
                                "resolve-path",
                                Operations.createAddress("subsystem", "deployment-scanner", "scanner", "default")))
                        .asString(),
                archive.getName());
        archive.as(ZipExporter.class).exportTo(file.toFile());
        Awaitility.await().atMost(TIMEOUT).until(() -> Files.exists(Path.of(file + ".deployed")));
        undeployments.add(() -> {
            assertThat(file.toFile().delete()).isTrue();
            Awaitility.await().atMost(TIMEOUT).until(() -> !server(node).isDeployed(archive.getName()));
        });
    }

    static Archive<?> archive(String name, Class<?>... beans) {
        JavaArchive module = ShrinkWrap.create(JavaArchive.class, "beans.jar")
                .addClasses(DepotBean.class, Stock.class, Event.class, Invoice.class)
                .addClasses(beans)
                .addAsManifestResource(EmptyAsset.INSTANCE, "beans.xml")
                .addAsManifestResource(new StringAsset("""
                        <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
                          <persistence-unit name="depot">
                            <jta-data-source>%s</jta-data-source>
                            <shared-cache-mode>ENABLE_SELECTIVE</shared-cache-mode>
                          </persistence-unit>
                        </persistence>""".formatted(DATASOURCE)), "persistence.xml");
        return name.endsWith(".ear")
                ? ShrinkWrap.create(EnterpriseArchive.class, name).addAsModule(module)
                : ShrinkWrap.create(WebArchive.class, name).addAsLibrary(module);
    }

    void manage(int node, String operation) {
        server(node).call(Operations.createOperation(operation, Operations.createAddress("deployment", ARCHIVE)));
    }

    void stopDelivery(int node, String archive, Class<?> bean) {
        ModelNode address = Operations.createAddress("deployment", archive);
        if (archive.endsWith(".ear")) {
            address.add("subdeployment", "beans.jar");
        }
        address.add("subsystem", "ejb3").add("message-driven-bean", bean.getSimpleName());
        server(node).call(Operations.createOperation("stop-delivery", address));
    }

    /** Counts how often the first node has begun to deploy an archive. */
    long startsOf(String name) throws IOException {
        return Files.readAllLines(cluster.node(0).server().log()).stream()
                .filter(line -> line.contains("Starting deployment of \"" + name + "\""))
                .count();
    }

    ServerManagement server(int node) {
        return cluster.node(node).server().management();
    }

    RepriseClient broker() {
        return cluster.node(1).client();
    }

    /** Returns the {@code reprise} command. It calls the second node, which does not own the VPN at first. */
    Cli command() {
        return command(OWNER);
    }

    Cli command(ApplicationUser user) {
        return Cli.at(cluster.node(1).server().httpUri(), user.name(), user.password());
    }

    /** Sends messages with different texts, and waits until their rows are committed. */
    void process(String queue, int count) {
        RepriseClient broker = broker();
        for (int i = 0; i < count; i++) {
            broker.sendToQueue(queue, queue + "-" + ++sent);
        }
        INPUTS.forEach(input -> broker.awaitDrained(input, TIMEOUT));
        Awaitility.await()
                .atMost(TIMEOUT)
                .until(() -> tables.column("SELECT gid FROM pg_prepared_xacts").isEmpty());
    }

    /** Dumps the tables for the point {@code nightly}. */
    Cli.Result backUp(String options) {
        return command()
                .run(
                        "restore-point create nightly --replace " + options + " --exec",
                        client("pg_dump") + " --clean --if-exists");
    }

    Cli.Result recover(String options) {
        return command()
                .run(
                        ("recover nightly --yes " + options).strip() + " --exec",
                        client("psql") + " --quiet --output=/dev/null --set=ON_ERROR_STOP=1");
    }

    private String client(String program) {
        return "%s --host=127.0.0.1 --port=%d --username=%s --dbname=%s --file='%s'"
                .formatted(PostgreSql.program(program), database.port(), PostgreSql.USER, PostgreSql.DATABASE, dump);
    }

    int parcels() throws SQLException {
        return Integer.parseInt(tables.column("SELECT parcels FROM stock").get(0));
    }

    List<String> events() throws SQLException {
        return tables.column("SELECT text FROM event ORDER BY text");
    }

    @Override
    public void close() throws IOException {
        try (database) {
            cluster.close();
        }
    }
}
