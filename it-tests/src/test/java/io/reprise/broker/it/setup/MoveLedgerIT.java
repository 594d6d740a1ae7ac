package io.reprise.broker.it.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.reprise.broker.it.campaign.Campaign;
import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.manual.ManualPage;
import io.reprise.broker.it.manual.PageShell;
import io.reprise.broker.it.move.NewsSubscribers;
import io.reprise.broker.it.move.Shop;
import io.reprise.broker.it.process.JavaProcess;
import io.reprise.broker.it.suite.RepriseClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of docs/migrating.md under load: a move, a move back and a second move, with kills during the drains. On queues and
 * durable subscriptions, each message of every body type must arrive once, in order and unchanged.
 */
@Tag("system")
class MoveLedgerIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final ManualPage PAGE = ManualPage.named("migrating.md");
    private static final String DRAIN = "migrate drain\n";
    private static final String LEFT_BEHIND = "messages-left-behind";

    /** The messages that expire around each move to Reprise. */
    private static final int FLEETING = 500;

    private final Shop shop = new Shop("java:/ConnectionFactory");
    private final RepriseClient broker = Installation.client();
    private final Random random = new Random(Campaign.seed());
    private EmbeddedMariaDb database;
    private ShippedServer server;
    private PageShell shell;

    private enum Victim {
        SERVER,
        DATABASE
    }

    @BeforeEach
    void startOnArtemis(@TempDir Path parent) throws IOException {
        database = EmbeddedMariaDb.startTemporary();
        server = ShippedServer.unpack();
        declareDestinations();
        server.run(
                        parent,
                        "add-user.sh",
                        "-a",
                        "-u",
                        NewsSubscribers.USER,
                        "-p",
                        NewsSubscribers.PASSWORD,
                        "-g",
                        "guest")
                .assertSuccess();
        Path folder = new UnpackedArchive(parent).folder();
        Shop.archive().as(ZipExporter.class).exportTo(folder.resolve("shop.war").toFile());
        shell = new PageShell(folder)
                .withLongConnectTimeout()
                .withPrograms(folder)
                .with(Map.of(
                        "JBOSS_HOME",
                        ShippedServer.HOME.toString(),
                        "JAVA_HOME",
                        System.getProperty("java.home"),
                        "JAVA_OPTS",
                        String.join(" ", JavaProcess.serverOptions()),
                        "REPRISE_URL",
                        ShippedServer.HTTP_URI.toString(),
                        "REPRISE_USER",
                        Installation.USER,
                        "REPRISE_PASSWORD",
                        Installation.PASSWORD,
                        "REPRISE_DB_PASSWORD",
                        database.password()));
        server.start(database.password());
        SetupScriptIT.manage(management -> management.deploy(Shop.archive()));
    }

    /** Artemis pages most of the orders, and dead-letters the messages of two queues at their first rollback. */
    private static void declareDestinations() throws IOException {
        String queues = Stream.of("orders", "invoices", "fleeting", "later", "poison", "returned")
                .map(name -> "<jms-queue name='%s' entries='java:/jms/%1$s'/>".formatted(name))
                .collect(Collectors.joining());
        // It has the JNDI name of the page's bridge, because the shop's bean would consume the messages of its own
        // queue.
        queues += "<jms-queue name='bridged' entries='java:/jms/bridged java:/jms/queue/orders'/>";
        ShippedServer.editConfiguration(
                "<jms-queue name=\"DLQ\"",
                queues + "<jms-topic name='news' entries='java:/jms/news'/><jms-queue name=\"DLQ\"");
        ShippedServer.editConfiguration(
                "<security elytron-domain", "<message-expiry scan-period='50'/><security elytron-domain");
        ShippedServer.editConfiguration(
                "<role name=\"guest\"", "<role name='guest' create-durable-queue='true' delete-durable-queue='true'");
        ShippedServer.editConfiguration("<address-setting ", """
            <address-setting name="jms.queue.orders" max-size-bytes="400000" page-size-bytes="200000"/>
            <address-setting name="jms.queue.poison" max-delivery-attempts="1"/>
            <address-setting name="jms.queue.bridged" max-delivery-attempts="1"/>
            <address-setting\s""");
    }

    @AfterEach
    void stop() {
        shop.close();
        server.close();
        database.close();
    }

    @Test
    @Tag("smoke")
    void everyMessageArrivesOnceAndInOrder() throws Exception {
        moveThreeTimes(2_000, List.of(Victim.SERVER), List.of(Victim.DATABASE), List.of());
        bridgeBothWays();
    }

    @Test
    @Tag("campaign")
    void eachDrainSurvivesKillsOfBothSides() throws Exception {
        List<Victim> victims = List.of(Victim.SERVER, Victim.DATABASE, Victim.SERVER);
        moveThreeTimes(10_000, victims, victims, victims);
        bridgeBothWays();
    }

    @Test
    void subscribersFindTheirMessagesAfterEachMove() throws Exception {
        shop.receive("audit", 0);
        shop.sendOversized("news");
        follow("server install");

        assertAll(this::drainTheOversizedMessage, this::moveNewSubscribersBack);
    }

    private void drainTheOversizedMessage() throws InterruptedException {
        assertThat(follow("drain --dry-run")).doesNotContain("maxMsgSize");

        assertThat(follow(DRAIN)).contains("Left in Artemis: 0.");
        assertThat(shop.receive("audit", 1)).singleElement().asString().contains("intact");
    }

    private void moveNewSubscribersBack() throws Exception {
        NewsSubscribers subscribers = new NewsSubscribers(shop);
        SetupScriptIT.manage(management -> management.deploy(NewsSubscribers.beans()));
        subscribers.subscribeClients();
        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            String listed = shell.run("reprise topic-endpoint list");
            NewsSubscribers.BEANS.forEach(bean -> assertThat(listed).containsPattern(bean + "\\.news +\\w+ +0 +[12]"));
        });
        SetupScriptIT.manage(management -> management.undeploy("news.war"));
        shop.send("news", 100);

        follow("drain --back");
        follow("server uninstall");

        SetupScriptIT.manage(management -> management.deploy(NewsSubscribers.beans()));
        subscribers.assertEachReceives(100);
    }

    private void moveThreeTimes(int backlog, List<Victim> first, List<Victim> back, List<Victim> second)
            throws Exception {
        fillArtemis(backlog);
        shop.startLoad();
        assertThat(follow("migrate check")).contains("The move is safe.");
        move(first);
        shop.receive("newcomer", 0);
        int firstForNewcomer = shop.send("news", 1);
        shop.send("later", 6);
        shop.awaitTraffic();

        assertThat(drain("drain --back", back)).contains("Left in Reprise: 0.");
        follow("server uninstall");
        shop.awaitTraffic();
        assertThat(ShippedServer.artemisCounter("later", "scheduled-count")).isEqualTo(12);
        assertThat(ShippedServer.artemisCounter("DLQ", "message-count")).isEqualTo(6);
        await().atMost(TIMEOUT).until(() -> !shop.receive("fifths", 120).isEmpty());
        await().atMost(TIMEOUT).until(() -> !shop.receive("newcomer", 1).isEmpty());

        move(second);
        shop.close();
        assertThat(broker.statistic("later", "delayedMsgCount")).isEqualTo(12);
        shell.run("reprise dead retry poison");
        shop.verifyBean(() -> broker.statistic("invoices", "spooledMsgCount") == 0);
        await().atMost(TIMEOUT).until(() -> broker.statistic("fleeting", "spooledMsgCount") == 0);
        assertThat(broker.statistic("ExpiryQueue", "spooledMsgCount")).isEqualTo(2 * FLEETING);
        shop.verify("poison", "poison", number -> true);
        shop.verify("orders", "orders", number -> true);
        shop.verify("audit", "news", number -> true);
        shop.verify("fifths", "news", number -> number % 5 == 0);
        shop.verify("newcomer", "news", number -> number % 5 == 0 && number >= firstForNewcomer);
    }

    private void fillArtemis(int backlog) {
        shop.receive("audit", 0);
        shop.receive("fifths", 0);
        for (int sent = 0; sent < backlog; sent += 500) {
            shop.send("orders", 500);
            shop.send("news", 250);
        }
        shop.send("invoices", 200);
        shop.send("later", 6);
        shop.send("poison", 6);
        await().atMost(TIMEOUT)
                .until(() -> shop.rollBack("poison", 1).isEmpty()
                        && ShippedServer.artemisCounter("DLQ", "message-count") == 6);
    }

    private void move(List<Victim> victims) throws Exception {
        follow("server install");
        shop.awaitTraffic();
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(String.join("\n", broker.alarms(LEFT_BEHIND)))
                        .contains(
                                "queue 'orders'",
                                "subscription 'shop.audit'",
                                "#HOLD/queue/orders",
                                "#HOLD/queue/invoices"));
        long waiting = ordersInArtemis();
        assertThat(follow("drain --dry-run")).containsPattern("orders +" + waiting + " .* held");

        new Shop("java:/ArtemisConnectionFactory").send("fleeting", FLEETING);
        assertThat(drain(DRAIN, victims))
                .containsPattern("orders +%d +%1$d +0 ".formatted(waiting))
                .contains("Left in Artemis: 0.");

        shop.awaitTraffic();
        assertThat(follow("reprise status")).doesNotContain(LEFT_BEHIND);
    }

    /** Each kill follows some progress. The command must finish by itself. */
    private String drain(String command, List<Victim> victims) throws Exception {
        long before = ordersInArtemis();
        try (PageShell.Running drain = shell.start(onThisServer(command))) {
            for (Victim victim : victims) {
                long from = before;
                int messages = random.nextInt(400);
                await().atMost(TIMEOUT)
                        .pollInterval(Duration.ofMillis(1))
                        .until(() -> Math.abs(ordersInArtemis() - from) > messages
                                || !drain.process().isAlive());
                killAndRestart(victim);
                before = ordersInArtemis();
            }
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(drain.process().isAlive())
                            .as(drain::output)
                            .isFalse());
            assertThat(drain.process().exitValue()).as(drain::output).isZero();
            Campaign.log(drain.output());
            return drain.output();
        }
    }

    private void killAndRestart(Victim victim) {
        if (victim == Victim.SERVER) {
            server.kill();
            server.start(database.password());
        } else {
            database.kill();
            database.start();
        }
    }

    /** Neither bridge can load the class of the ObjectMessage, and the first finds its target full. */
    private void bridgeBothWays() throws Exception {
        Shop onArtemis = new Shop("java:/ArtemisConnectionFactory");
        onArtemis.send("bridged", 6);
        broker.changeQueue("bridged", Map.of("maxMsgSpoolBytes", 1));

        shell.run(onThisServer("reprise-bridge.cli"));
        await().atMost(TIMEOUT)
                .until(() -> broker.statistic("bridged", "maxMsgSpoolUsageExceededDiscardedMsgCount") > 1
                        || ShippedServer.artemisCounter("DLQ", "message-count") > 0);
        assertThat(ShippedServer.artemisCounter("DLQ", "message-count")).isZero();
        broker.changeQueue("bridged", Map.of("maxMsgSpoolBytes", 0));
        SetupScriptIT.manage(management -> management.call(bridgeToArtemis()));

        List<String> returned = new ArrayList<>();
        await().atMost(TIMEOUT).until(() -> returned.addAll(onArtemis.receive("returned", 6)) && returned.size() >= 6);
        assertThat(returned)
                .map(line -> line.substring(0, 8))
                .containsExactlyInAnyOrder("0 intact", "1 intact", "2 intact", "3 intact", "4 intact", "5 intact");
    }

    private static ModelNode bridgeToArtemis() {
        ModelNode add = Operations.createAddOperation(
                Operations.createAddress("subsystem", "messaging-activemq", "jms-bridge", "back"));
        Map.of(
                        "source-connection-factory",
                        "java:/ConnectionFactory",
                        "source-destination",
                        "java:/jms/bridged",
                        "target-connection-factory",
                        "java:/ArtemisConnectionFactory",
                        "target-destination",
                        "java:/jms/returned",
                        "quality-of-service",
                        "DUPLICATES_OK",
                        "failure-retry-interval",
                        "500",
                        "max-retries",
                        "-1",
                        "max-batch-size",
                        "6",
                        "max-batch-time",
                        "100")
                .forEach((name, value) -> add.get(name).set(value));
        add.get("module").set("org.apache.activemq.artemis");
        return add;
    }

    private static long ordersInArtemis() {
        return ShippedServer.artemisCounter("orders", "message-count");
    }

    private String follow(String command) throws InterruptedException {
        return shell.run(onThisServer(command));
    }

    /** Returns the page's block with this server's ports, and with the confirmations that a person would type. */
    private String onThisServer(String command) {
        String controller = " --controller=127.0.0.1:" + ShippedServer.MANAGEMENT_PORT;
        String commands = PAGE.commands(command)
                .replace("localhost:3306", "127.0.0.1:" + database.port())
                .replaceAll("server (un)?install|--connect", "$0" + controller);
        return command.matches(".*(install|--back)") ? PageShell.confirming(commands) : commands;
    }
}
