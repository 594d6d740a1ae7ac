package io.reprise.broker.it.erasure;

import static io.reprise.broker.it.erasure.Clients.PROTOCOLS;
import static io.reprise.broker.it.erasure.Clients.WAIT;
import static io.reprise.broker.it.erasure.Clients.assertOk;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.database.DatabaseDump;
import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SuiteServer;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.it.suite.TestSchema;
import io.reprise.broker.model.erasure.ErasurePlace;
import io.reprise.broker.model.testing.MqttPeer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.transaction.xa.Xid;
import org.assertj.core.api.SoftAssertions;
import org.assertj.core.api.junit.jupiter.SoftAssertionsExtension;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Plants two customers' messages in every place, erases one customer's, kills the server during the job, and searches a dump. */
@Tag("system")
@ExtendWith(SoftAssertionsExtension.class)
class ErasureKillIT {

    private static final Path FOLDER = Path.of("target", "it", "erasure");
    private static final String MONITOR = "SEMP/v2/monitor/msgVpns/default/";
    private static final String SELECTOR = "customer = '" + Marked.ERASED + "'";
    private static final List<String> PLACES =
            List.of("backlog", "aside", "delayed", "large", "keyed", "failing", "session", "logged");

    private final EmbeddedMariaDb database = EmbeddedMariaDb.startTemporary();
    private final TestSchema schema = new TestSchema(database.jdbcUrl(), database.user(), database.password());
    private final WildFlyServer server = WildFlyServer.create(
            SuiteServer.settings(FOLDER, schema).withProperty("reprise.sharedDataSource", SlotSender.DATASOURCE));
    private final ApplicationUser admin = SuiteUsers.SUITE;
    private final Cli cli = new Cli().with("REPRISE_USER", admin.name()).with("REPRISE_PASSWORD", admin.password());
    private RepriseClient broker;
    private Api api;
    private Clients clients;

    @BeforeEach
    void start() {
        server.start();
        broker = new RepriseClient(server.httpUri(), admin.name(), admin.password());
        api = Api.at(server.httpUri(), admin);
        clients = new Clients(broker, api);
        cli.with("REPRISE_URL", server.httpUri() + "/reprise");
        server.management().deploy(BrokerEar.file());
        broker.awaitReady(WAIT);
        broker.changeVpn(Map.of("maxMsgHistoryUsage", 10, "cacheExpireTime", 3_600));
        cli.run("log create").ok();
        List.of("backlog", "aside", "delayed", "large", "keyed", "failing", "dead", "will", "prepared")
                .forEach(this::createQueue);
        broker.changeQueue("delayed", Map.of("deliveryDelay", 3_600));
        broker.changeQueue("keyed", Map.of("lastValueKey", "key"));
        broker.changeQueue("failing", Map.of("maxRedelivery", 1, "deadMsgQueue", "dead"));
        Path application = FOLDER.resolve("erasure.war");
        ShrinkWrap.create(WebArchive.class)
                .addClasses(FailingBean.class, SlotSender.class, Marked.class)
                .as(ZipExporter.class)
                .exportTo(application.toFile(), true);
        server.management().deploy(application);
    }

    @AfterEach
    void stop() {
        server.close();
        database.close();
    }

    @Test
    void erasedHalfLeavesNoByteAndTheOtherHalfArrives(SoftAssertions softly) throws Exception {
        plant();
        List<String> devices = clients.leaveWills();
        Xid prepared = clients.prepare();
        List<String> sealedSlots = sealedSlots();
        softly.assertThat(sealedSlots).isNotEmpty();
        softly.assertThat(dump()).contains(markers(Marked.ERASED));
        softly.assertThat(cli.run("message erase --selector", SELECTOR).failed(2))
                .contains("--yes")
                .contains(EnumSet.complementOf(EnumSet.of(ErasurePlace.UNRECLAIMED)).stream()
                        .map(ErasurePlace::text)
                        .toList());

        cli.run("message erase --yes --no-wait --selector", SELECTOR).ok();
        // The prepared transaction keeps the job from completing before the kill.
        await().atMost(WAIT).untilAsserted(() -> assertThat(job("waitingFor")).contains("transaction"));
        softly.assertThat(log()).contains("user " + admin.name() + ": eraseMsgs", SELECTOR + "\",\"dryRun\":false}");
        server.kill();
        server.start();
        broker.awaitReady(WAIT);
        softly.assertThat(job("state")).isNotEqualTo("complete");
        clients.commit(prepared);
        await().atMost(WAIT)
                .untilAsserted(
                        () -> assertThat(cli.run("message erasures").ok()).contains(" complete "));

        softly.assertThat(dump())
                .noneMatch(marker -> marker.startsWith(Marked.ERASED))
                .contains(markers(Marked.KEPT));
        softly.assertThat(sealedSlots()).doesNotContainAnyElementsOf(sealedSlots);
        await().atMost(WAIT)
                .untilAsserted(() -> assertThat(log().lines())
                        .anyMatch(line -> line.contains("broker.audit") && line.contains("deadLetter")));
        softly.assertThat(
                        cli.run("message erase --dry-run --selector", SELECTOR).ok())
                .startsWith("Would erase 0 messages.");
        devices.forEach(device -> act("mqttSessions/" + device + "/delete"));
        assertKeptHalfArrives(softly);

        softly.assertThat(cli.run("message erase --yes --topic >").ok()).startsWith("Erased ");
        softly.assertThat(dump()).isEmpty();
    }

    private void plant() throws IOException {
        await().atMost(WAIT).until(() -> log().contains("senders: transactions that use"));
        try (MqttPeer subscriber = clients.session()) {
            subscriber.subscribe("session/#", 1);
            subscriber.disconnect();
        }
        clients.publishThroughEveryProtocol(PLACES);
        broker.awaitDrained("failing", WAIT);
        broker.startReplay("aside", Map.of("keepBacklog", false));
        // Leaves the first messages in flight.
        String consumers = "rest/v1/default/QUEUE/backlog/consumers";
        String id = assertOk(api.json("POST", consumers, "{}")).json().getString("consumerId");
        assertOk(api.json("POST", consumers + "/" + id + "/messages", "{'max':2,'wait':'PT1M'}"));
    }

    private void assertKeptHalfArrives(SoftAssertions softly) throws Exception {
        broker.cancelReplay("aside");
        act("queues/delayed/releaseMsgs");
        createQueue("logged");
        broker.startReplay("logged", Map.of());
        for (String place : List.of("backlog", "aside", "delayed", "large", "keyed", "logged")) {
            clients.assertDeliversKept(place, place, PROTOCOLS);
        }
        softly.assertThat(broker.statistic("logged", "replaySkippedMsgCount")).isEqualTo(PROTOCOLS.size());
        clients.assertDeliversKept("dead", "failing", PROTOCOLS);
        clients.assertDeliversKept("will", "will", List.of("mqtt"));
        clients.assertDeliversKept("prepared", "prepared", List.of("core"));
        try (MqttPeer subscriber = clients.session()) {
            for (String protocol : PROTOCOLS) {
                softly.assertThat(subscriber.receive().payload())
                        .isEqualTo(new Marked(Marked.KEPT, protocol, "session").body());
            }
            subscriber.subscribe("logged/mqtt/#", 1);
            softly.assertThat(subscriber.receive().payload())
                    .isEqualTo(new Marked(Marked.KEPT, "mqtt", "logged").body());
        }
    }

    /** Returns what a dump must show while a customer's messages are stored, which proves that the search can find them. */
    private static String[] markers(String customer) {
        Stream<Marked> everywhere = PROTOCOLS.stream()
                .flatMap(protocol -> PLACES.stream().map(place -> new Marked(customer, protocol, place)));
        Stream<Marked> others =
                Stream.of(new Marked(customer, "mqtt", "will"), new Marked(customer, "core", "prepared"));
        return Stream.concat(
                        Stream.concat(everywhere, others)
                                .flatMap(message ->
                                        Stream.of("body", "key", "correlation").map(message::marker)),
                        Stream.of(new Marked(customer, "http", "failing").marker("correlation-exception")))
                .toArray(String[]::new);
    }

    /** Returns the customers' names and markers in a dump. Dropping zero bytes also reveals text in UTF-16. */
    private Set<String> dump() throws IOException {
        Path file = FOLDER.resolve("dump.sql");
        DatabaseDump.write(database, EmbeddedMariaDb.DATABASE, file);
        String text = Pattern.compile("0x([0-9A-F]+)(?=[,)])")
                .matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                .replaceAll(blob -> Matcher.quoteReplacement(
                        new String(HexFormat.of().parseHex(blob.group(1)), StandardCharsets.ISO_8859_1)))
                .replace("\0", "");
        return Pattern.compile("(Erased|Kept)Customer(-[a-z]+-[a-z]+-(body|key|duplicate|correlation(-exception)?))?")
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }

    /** Slots are encrypted, so no search finds the markers in them. */
    private List<String> sealedSlots() throws SQLException {
        return schema.column("SELECT MD5(unit) FROM commit_slot WHERE LENGTH(unit) > 200");
    }

    private String log() throws IOException {
        return Files.readString(server.log(), StandardCharsets.ISO_8859_1);
    }

    private String job(String attribute) {
        return assertOk(api.get(MONITOR + "erasures?where=dryRun==false"))
                .column(attribute)
                .get(0);
    }

    private void createQueue(String name) {
        broker.createQueue(name, Map.of("permission", "consume"));
        broker.subscribe(name, name + "/>");
    }

    private void act(String path) {
        assertOk(api.json("PUT", "SEMP/v2/action/msgVpns/default/" + path, "{}"));
    }
}
