package io.reprise.broker.it.beans;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.manual.PageShell;
import io.reprise.broker.it.process.JavaProcess;
import io.reprise.broker.it.server.ApplicationDatasource;
import io.reprise.broker.it.server.ApplicationDatasource.Kind;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.ServerConfiguration;
import io.reprise.broker.it.server.ServerSettings;
import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.TestSchema;
import jakarta.json.JsonObject;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The server has 16 processors, and no pool that the set-up script does not configure. */
@Tag("system")
class TroubledBeansIT {
    private static final Duration WAIT = Duration.ofMinutes(1);
    private static final String MONITOR = "SEMP/v2/monitor/msgVpns/default/";
    private static final String CEILING = "delivery-threads-exhausted";
    private static final String DATASOURCES = "java:jboss/datasources/";
    private static final ApplicationUser ADMIN = ApplicationUser.withGeneratedPassword("admin", "reprise-admin");

    private static TestSchema ledger;
    private static WildFlyServer server;
    private static RepriseClient broker;
    private static Api api;

    @BeforeAll
    static void start() throws SQLException {
        TestSchema schema = TestSchema.create();
        ledger = TestSchema.create();
        ledger.execute("CREATE TABLE parents (id VARCHAR(40) PRIMARY KEY)");
        ledger.execute("CREATE TABLE entries (id VARCHAR(40) PRIMARY KEY, name VARCHAR(40) UNIQUE, parent VARCHAR(40),"
                + " FOREIGN KEY (parent) REFERENCES parents (id))");
        server = WildFlyServer.create(ServerSettings.in(Path.of("target", "it", "troubled-beans"))
                .withConfiguration(ServerConfiguration.reprise()
                        .withAllSubsystems()
                        .with(new ApplicationDatasource(
                                "Xa", Kind.XA, ledger.jdbcUrl(), ledger.user(), ledger.password()))
                        .with(new ApplicationDatasource(
                                "Local", Kind.LAST_RESOURCE, ledger.jdbcUrl(), ledger.user(), ledger.password())))
                .withJavaOptions(
                        Stream.concat(Stream.of(JavaProcess.serverOptions()), Stream.of("-XX:ActiveProcessorCount=16"))
                                .toArray(String[]::new))
                .withDatabase(schema.jdbcUrl() + "?" + ServerSettings.JDBC_OPTIONS, schema.user(), schema.password())
                .withProperty("jboss.https.port", "0")
                .withUser(ADMIN));
        server.start();
        server.management().deploy(BrokerEar.file());
        broker = new RepriseClient(server.httpUri(), ADMIN.name(), ADMIN.password());
        api = Api.at(server.httpUri(), ADMIN);
        broker.awaitReady(WAIT);
        broker.createQueue("full", Map.of("maxMsgSpoolUsage", 1));
        broker.sendToQueue("full", "x".repeat(900_000));
        List.of("plain", "copies").forEach(queue -> broker.createQueue(queue, Map.of()));
        server.management()
                .deploy(ShrinkWrap.create(WebArchive.class, "listener.war").addClass(ListenerServlet.class));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource({
        "xa,Xa,maxSession=15",
        "shared,Local,sharedDataSource=" + DATASOURCES + "Local",
        "batched,Xa,maxMessagesPerTransaction=5"
    })
    void eachKindOfFailedTransactionHasItsOwnRetryGroup(String queue, String dataSource, String property)
            throws SQLException {
        String dead = queue + "-dead";
        ledger.execute("DELETE FROM entries");
        ledger.execute("INSERT INTO entries VALUES ('first', 'taken', NULL)");
        broker.createQueue(dead, Map.of());
        broker.createQueue(queue, Map.of("maxRedelivery", 1, "deadMsgQueue", dead));
        List.of("good", "duplicate", "long", "good", "full", "rollback", "swallowed", "duplicate", "full", "slow")
                .forEach(text -> broker.sendToQueue(queue, text));

        deployLedger(queue, dataSource, property);
        broker.awaitDrained(queue, WAIT);

        assertThat(texts(dead))
                .map(text -> text.getString("cause"))
                .satisfiesExactlyInAnyOrder(
                        cause -> assertThat(cause).contains("ConstraintViolationException", "Duplicate entry 'taken'"),
                        cause -> assertThat(cause).contains("DataException", "Data too long for column 'name'"),
                        cause -> assertThat(cause).contains("BrokerException", "'full'"),
                        cause -> assertThat(cause).contains("setRollbackOnly", "LedgerBean.onMessage"),
                        cause -> assertThat(cause).contains("setRollbackOnly", "LedgerBean.flushQuietly"),
                        cause -> assertThat(cause).contains("timed out"));
        assertThat(broker.depth(dead)).isEqualTo(8);
        assertThat(ledger.column("SELECT id FROM entries")).hasSize(3);
        assertThat(broker.alarms("shared-datasource-unusable")).isEmpty();
    }

    @Test
    void causesThatADriverOrALibraryThrowsFromOneLineHaveTheirOwnGroups() throws SQLException {
        ledger.execute("REPLACE INTO entries VALUES ('first', 'taken', NULL)");
        List<String> texts = new ArrayList<>(Collections.nCopies(5, "orphan"));
        texts.addAll(List.of("duplicate", "duplicate", "declined", "expired"));

        assertThat(groupSizesAfter("keys", texts)).containsExactly("5", "2", "1", "1");
    }

    @Test
    void theTextSeparatesWhatTheBeanThrowsFromOneLineAndOneIdSelectsItAll() {
        assertThat(groupSizesAfter("customers", List.of("ann", "bob", "bob"))).containsExactly("2", "1");

        String dead = MONITOR + "queues/customers-dead/";
        String line = api.get(dead + "deadLetterLines").column("groupId").get(0);
        assertThat(api.get(dead + "msgs?where=deadLetterGroupId==" + line).column("msgId"))
                .hasSize(3);
    }

    private static List<String> groupSizesAfter(String queue, List<String> texts) {
        broker.createQueue(queue + "-dead", Map.of());
        broker.createQueue(queue, Map.of("maxRedelivery", 1, "deadMsgQueue", queue + "-dead"));
        texts.forEach(text -> broker.sendToQueue(queue, text));
        deployLedger(queue, "Xa", "maxSession=15");
        broker.awaitDrained(queue, WAIT);
        return texts(queue + "-dead").stream()
                .map(text -> text.getInt("msgCount"))
                .sorted(Comparator.reverseOrder())
                .map(String::valueOf)
                .toList();
    }

    private static List<JsonObject> texts(String deadQueue) {
        return api
                .get(MONITOR + "queues/" + deadQueue + "/deadLetterLines")
                .json()
                .getJsonArray("data")
                .getValuesAs(JsonObject.class)
                .stream()
                .flatMap(line -> line.getJsonArray("texts").getValuesAs(JsonObject.class).stream())
                .toList();
    }

    @Test
    void aSharedCommitThatFailsAfterItsLeaseHasACause() {
        broker.createQueue("leased-dead", Map.of());
        broker.createQueue("leased", Map.of("maxRedelivery", 1, "deadMsgQueue", "leased-dead"));
        deployLedger("leased", "Local", "sharedDataSource=" + DATASOURCES + "Local");

        broker.sendToQueue("leased", "truncate");

        broker.awaitDrained("leased", WAIT);
        assertThat(api.get(MONITOR + "queues/leased-dead/msgs").column("cause"))
                .singleElement()
                .asString()
                .contains("ended before the commit");
    }

    @Test
    void blockedBeansStarveNobodyEvenAtTheCeiling() {
        BeanArchive slow = new BeanArchive("slow.war");
        for (int i = 0; i < 12; i++) {
            broker.createQueue("slow" + i, Map.of());
            slow.bean(BlockingBean.class, "destination=slow" + i, "maxSession=15");
        }
        server.management().deploy(slow.build());

        IntStream.range(0, 60).forEach(i -> broker.sendToQueue("slow" + i % 4, "block"));
        await().atMost(WAIT)
                .untilAsserted(() -> assertThat(threadsIn("BlockingBean")).isEqualTo(60));
        assertThat(broker.alarms(CEILING)).isEmpty();

        IntStream.range(0, 105).forEach(i -> broker.sendToQueue("slow" + (4 + i % 7), "block"));
        await().atMost(WAIT).untilAsserted(() -> {
            assertThat(threadsIn("BlockingBean")).isEqualTo(150);
            assertThat(broker.alarms(CEILING))
                    .singleElement()
                    .asString()
                    .contains("reprise.maxDeliveryThreads", "BlockingBean");
        });
        assertThatOthersAreServed();

        broker.sendToQueue("slow11", "release");
        IntStream.range(0, 12).forEach(i -> broker.awaitDrained("slow" + i, WAIT));
        await().atMost(WAIT).until(() -> broker.alarms(CEILING).isEmpty());
    }

    private static void assertThatOthersAreServed() {
        broker.purge("copies");
        server.management()
                .deploy(new BeanArchive("late.war")
                        .bean(CopyingBean.class, "destination=news", "destinationType=jakarta.jms.Topic")
                        .build());
        for (int i = 0; i < 5; i++) {
            broker.publish("news", "right after the deployment");
            broker.sendToQueue("plain", "for the listener");
        }
        await().atMost(WAIT)
                .untilAsserted(() -> assertThat(broker.depth("copies")).isEqualTo(5));
        broker.awaitDrained("plain", WAIT);
    }

    @Test
    void twoHundredBeansAreSubscribedWhenDeployedAndIdleWithoutThreads() {
        broker.purge("copies");
        BeanArchive idle = new BeanArchive("idle.war");
        IntStream.range(0, 200)
                .forEach(i -> idle.bean(CopyingBean.class, "destination=rare", "destinationType=jakarta.jms.Topic"));

        server.management().deploy(idle.build());
        broker.publish("rare", "right after the deployment");

        await().atMost(WAIT)
                .untilAsserted(() -> assertThat(broker.depth("copies")).isEqualTo(200));
        await().atMost(WAIT).until(() -> threadsIn("DeliveryThreads") == 0);
        server.management().undeploy("idle.war");
    }

    @Test
    void theReportedCommandRemovesLeftoverSubscriptions(@TempDir Path folder) throws InterruptedException {
        broker.createVpn("retail");
        RepriseClient retail = broker.ofVpn("retail");
        String monitor = "SEMP/v2/monitor/msgVpns/retail/";
        deploySales("sales/us/>");
        server.management().undeploy("sales.war");
        for (String topic : List.of("sales/>", "-o'brien/$HOME")) {
            retail.subscribe("sales", topic);
        }
        deploySales("sales/eu/>");

        String reason = api.get(monitor + "queues/sales").data().getString("conditionReason");
        assertThat(reason).contains("'sales/>'");
        assertThat(api.get(monitor + "activations").column("reason")).containsExactly(reason);

        new PageShell(folder)
                .withPrograms(BrokerEar.file().resolveSibling("server"))
                .with(Map.of(
                        "REPRISE_URL",
                        server.httpUri().toString(),
                        "REPRISE_USER",
                        ADMIN.name(),
                        "REPRISE_PASSWORD",
                        ADMIN.password()))
                .run(reason.split("run: ", 2)[1]);

        assertThat(api.get(monitor + "queues/sales").data().getString("condition"))
                .isEqualTo("ok");
        assertThat(api.get(monitor + "activations").column("reason")).containsExactly("");
        server.management().undeploy("sales.war");
        List.of("sales/us/2", "sales/eu/1").forEach(topic -> retail.publish(topic, "sold"));
        assertThat(retail.depth("sales")).isOne();
    }

    private static void deploySales(String subscriptions) {
        server.management()
                .deploy(new BeanArchive("sales.war")
                        .bean(
                                CopyingBean.class,
                                "vpn=retail",
                                "destination=sales",
                                "autoCreate=true",
                                "subscriptions=" + subscriptions)
                        .build());
    }

    private static int threadsIn(String type) {
        return Integer.parseInt(
                api.atServerRoot().get("listener/threads?in=" + type).text());
    }

    private static void deployLedger(String queue, String dataSource, String property) {
        server.management()
                .deploy(new BeanArchive(queue + ".war")
                        .bean(LedgerBean.class, "destination=" + queue, "transactionTimeout=8", property)
                        .build()
                        .addAsLibrary(
                                ShrinkWrap.create(JavaArchive.class, "bank.jar").addClass(BankLibrary.class))
                        .addAsResource(
                                new StringAsset("""
                        <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
                          <persistence-unit name="ledger"><jta-data-source>%s</jta-data-source></persistence-unit>
                        </persistence>""".formatted(DATASOURCES + dataSource)), "META-INF/persistence.xml"));
    }
}
