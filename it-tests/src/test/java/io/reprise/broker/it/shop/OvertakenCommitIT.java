package io.reprise.broker.it.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.process.FaultyProxy.Fault;
import io.reprise.broker.it.shop.FaultyShop.Driver;
import io.reprise.broker.it.shop.FaultyShop.Step;
import io.reprise.broker.it.suite.RepriseClient;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Work that runs one at a time must not read a row whose {@code XA COMMIT} has lost its connection. */
@Tag("system")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OvertakenCommitIT {
    private static final int MESSAGES = 20;
    private static FaultyShop shop;
    private static RepriseClient broker;

    @BeforeAll
    static void start() throws Exception {
        shop = new FaultyShop(Driver.MARIADB, Duration.ZERO, Map.of());
        shop.start();
        broker = shop.shop.broker();
        broker.createReplayLog("log", Map.of("maxSpoolUsage", 10, "ingressEnabled", true, "egressEnabled", true));
        broker.createQueue(Counter.SERIAL, Map.of());
        broker.createQueue(Counter.PARALLEL, Map.of());
        broker.createQueue(Counter.GROUPED, Map.of("accessType", "non-exclusive"));
        shop.database.tables().execute("CREATE TABLE counter SELECT 0 AS total");
        shop.shop.deploy(ShrinkWrap.create(WebArchive.class, "counter.war")
                .addClasses(Counter.class, SerialCounter.class, ParallelCounter.class, GroupCounter.class));
    }

    @BeforeEach
    void resetCounter() throws SQLException {
        shop.database.tables().execute("UPDATE counter SET total = 0");
    }

    @AfterAll
    static void stop() throws Exception {
        shop.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBeanWithOneSessionWaits(boolean crash) throws Exception {
        shop.at(Step.COMMIT).arm(Fault.CUT_DELIVER_LATE);
        IntStream.range(0, MESSAGES).forEach(i -> broker.sendToQueue(Counter.SERIAL, "count"));

        String shown = finishLate(crash, "queue show " + Counter.SERIAL);

        assertCounted(Counter.SERIAL, 0);
        assertThat(shown).contains("commit-unfinished", FaultyShop.DATASOURCE);
        assertThat(shop.shop.command().run("queue show " + Counter.SERIAL).ok()).doesNotContain("commit-unfinished");
    }

    @ParameterizedTest
    @CsvSource({"'', false", "--batch 5, false", "'', true"})
    void aSerialRecoveryWaits(String options, boolean crash) throws Exception {
        Cli command = shop.shop.command();
        command.run("restore-point create zero --replace --exec true --queue " + Counter.PARALLEL)
                .ok();
        for (int i = 1; i <= MESSAGES; i++) {
            broker.sendToQueue(Counter.PARALLEL, "count");
            await().atMost(FaultyShop.TIMEOUT)
                    .pollInterval(Duration.ofMillis(10))
                    .until(OvertakenCommitIT::total, Integer.valueOf(i)::equals);
        }
        resetCounter();
        shop.at(Step.COMMIT).arm(Fault.CUT_DELIVER_LATE);
        command.run(("recover zero --yes --exec true --no-wait " + options).strip())
                .ok();

        String shown = finishLate(crash, "recovery list --json");

        assertCounted(Counter.PARALLEL, 0);
        await().atMost(FaultyShop.TIMEOUT)
                .until(() -> !command.run("recovery list").ok().contains("redoing"));
        assertThat(shown).contains("has yet to commit in " + FaultyShop.DATASOURCE);
    }

    @ParameterizedTest
    @CsvSource({"0, false", "3, false", "0, true"})
    void aGroupWaitsOnAllSessions(int partitions, boolean crash) throws Exception {
        shop.at(Step.COMMIT).arm(Fault.CUT_DELIVER_LATE);
        sendGroup(partitions, MESSAGES);

        String shown = finishLate(crash, "queue show " + Counter.GROUPED);

        assertCounted(Counter.GROUPED, 0);
        assertThat(shown).contains("commit-unfinished", FaultyShop.DATASOURCE);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void aGroupDoesNotOvertakeAHealthyCommit(int partitions) throws Exception {
        sendGroup(partitions, 10 * MESSAGES);

        broker.awaitDrained(Counter.GROUPED, FaultyShop.TIMEOUT);
        shop.awaitExactTables();

        assertThat(total()).isEqualTo(10 * MESSAGES);
    }

    private static void sendGroup(int partitions, int messages) {
        broker.changeQueue(Counter.GROUPED, Map.of("groupOrderEnabled", partitions == 0, "partitionCount", partitions));
        shop.shop
                .command()
                .pipe("count\n".repeat(messages), "publish --queue " + Counter.GROUPED + " --property JMSXGroupID=ann")
                .ok();
    }

    /** Recovery's own commit is cut too, so that Narayana gives the branch up. The record stays, so this runs last. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aHeuristicRecordBlocksOnlyWhileItsBranchIsPrepared() throws Exception {
        shop.at(Step.COMMIT).arm(Fault.CUT_DELIVER_LATE);
        shop.at(Step.COMMIT).arm(Fault.CUT_BEFORE);
        IntStream.range(0, MESSAGES).forEach(i -> broker.sendToQueue(Counter.SERIAL, "count"));
        shop.assertDecisionIsKept();

        shop.at(Step.COMMIT).deliverLate();

        assertCounted(Counter.SERIAL, 1);
    }

    /** Returns what a command shows while the commit is unfinished. */
    private static String finishLate(boolean crash, String command) throws Exception {
        await().atMost(FaultyShop.TIMEOUT).until(() -> !shop.at(Step.COMMIT).isArmed());
        if (crash) {
            shop.shop.server().kill();
            shop.startServer();
        }
        shop.assertDecisionIsKept();
        String shown = shop.shop.command().run(command).ok();
        shop.at(Step.COMMIT).dropDelayed();
        return shown;
    }

    private static void assertCounted(String queue, int heuristicRecords) throws SQLException {
        broker.awaitDrained(queue, FaultyShop.TIMEOUT);
        shop.awaitExactTables(heuristicRecords);
        assertThat(total()).isEqualTo(MESSAGES);
    }

    private static int total() throws SQLException {
        return Integer.parseInt(
                shop.database.tables().column("SELECT total FROM counter").get(0));
    }
}
