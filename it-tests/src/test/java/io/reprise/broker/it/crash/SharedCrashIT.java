package io.reprise.broker.it.crash;

import static io.reprise.broker.model.documentation.CampaignPage.format;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.campaign.Campaign;
import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.process.FaultyProxy;
import io.reprise.broker.it.process.FaultyProxy.Fault;
import io.reprise.broker.it.server.ApplicationDatasource.Kind;
import io.reprise.broker.it.server.ServerSettings;
import io.reprise.broker.model.documentation.CampaignPage;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs the load of {@link CrashIT} on a shared datasource. Each round kills MariaDB twice and the server once. Just before each kill, a
 * proxy cuts twelve of the beans' commits: before the request, during it, or before the reply. The kill may therefore find them unresolved.
 * No row may be missing or repeated. Delivery counts are not checked.
 */
class SharedCrashIT {
    private static final List<Fault> CUTS = List.of(Fault.CUT_BEFORE, Fault.CUT_AFTER, Fault.CUT_WHILE);
    private static final int CUTS_OF_EACH_KIND = 4;
    private static final String SHOP = "shop";
    private static final String PASSWORD = "secret";

    private final long seed = Campaign.seed();
    private final Random random = new Random(seed);
    private final List<String> publishers = new ArrayList<>();
    private int interruptedCommits;

    private record Size(int rounds, int databaseKillsPerRound) {}

    @Test
    @Tag("system")
    @Tag("smoke")
    void oneKillOfEachProcessLeavesOneRowAndOneOutputPerMessage() throws Exception {
        run(Kind.LAST_RESOURCE, new Size(1, 1));
    }

    @ParameterizedTest
    @EnumSource
    @Tag("campaign")
    void everyAcknowledgedMessageHasOneRowAndOneOutput(Kind kind) throws Exception {
        Size size = new Size(Campaign.rounds(), 2);

        Ledger ledger = run(kind, size);

        CampaignPage.report(
                "Kills, shared " + (kind == Kind.XA ? "XA" : "non-XA") + " datasource",
                format(
                        "%,d server kills, %,d database kills, %,d interrupted commits",
                        size.rounds(), size.rounds() * size.databaseKillsPerRound(), interruptedCommits),
                ledger.summary());
    }

    private Ledger run(Kind kind, Size size) throws Exception {
        try (EmbeddedMariaDb database = CrashStack.startDatabase();
                FaultyProxy commits = new FaultyProxy(database.port(), kind == Kind.XA ? "ONE PHASE" : "\3COMMIT")) {
            execute(
                    database,
                    "CREATE DATABASE shop",
                    "GRANT ALL ON shop.* TO shop IDENTIFIED BY '" + PASSWORD + "'",
                    "GRANT EXECUTE ON reprise.* TO shop");
            EffectDatabase effects =
                    () -> DriverManager.getConnection(database.jdbcUrl(SHOP), database.user(), database.password());
            String url = "jdbc:mariadb://127.0.0.1:" + commits.port() + "/shop?" + ServerSettings.JDBC_OPTIONS;
            try (CrashStack stack = CrashStack.startShared(
                    database,
                    effects,
                    settings -> CrashStack.sharing(settings, kind, url, SHOP, PASSWORD)
                            .withProperty(LoadPublisher.PAUSE_MILLIS, "10"))) {
                execute(
                        database,
                        "CREATE TABLE shop.slot_write (id BIGINT AUTO_INCREMENT PRIMARY KEY)",
                        "CREATE TRIGGER reprise.count_writes AFTER UPDATE ON reprise.commit_slot FOR EACH ROW"
                                + " IF NEW.seq <> OLD.seq THEN INSERT INTO shop.slot_write VALUES (); END IF");

                for (int round = 1; round <= size.rounds(); round++) {
                    runRound(round, size, stack, commits);
                }

                return audit(stack, effects);
            }
        }
    }

    private void runRound(int round, Size size, CrashStack stack, FaultyProxy commits) {
        Publishers load = Publishers.start(stack.server().httpUri(), "s" + round, random, false);
        publishers.addAll(load.names());
        for (int kill = 1; kill <= size.databaseKillsPerRound(); kill++) {
            interruptCommits(load, commits);
            Campaign.log("round " + round + " of seed " + seed + ": database kill " + kill);
            stack.database().kill();
            stack.database().start();
        }
        interruptCommits(load, commits);
        Campaign.log("round " + round + " of seed " + seed + ": server kill");
        stack.killServer();
        load.awaitRequestsEnded();
        stack.restartServer();
    }

    /** After a random number of messages, cuts the connections of the next commits. Returns when the last has begun. */
    private void interruptCommits(Publishers load, FaultyProxy commits) {
        load.awaitAcknowledged(load.acknowledged() + Campaign.randomMessageCount(random));
        List<Fault> cuts = new ArrayList<>();
        Collections.nCopies(CUTS_OF_EACH_KIND, CUTS).forEach(cuts::addAll);
        Collections.shuffle(cuts, random);
        commits.arm(cuts.toArray(Fault[]::new));
        int last = commits.markedCount() + cuts.size();
        Awaitility.await("the interrupted commits")
                .atMost(CrashStack.TIMEOUT)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> commits.markedCount() >= last);
        interruptedCommits += cuts.size();
    }

    private Ledger audit(CrashStack stack, EffectDatabase effects) throws IOException, SQLException {
        Campaign.log("waiting for empty queues and transaction logs");
        stack.awaitSettled();
        Ledger ledger = Ledger.withoutLastResources(effects);
        for (String publisher : publishers) {
            ledger.check(publisher);
        }
        long rows = CrashStack.countRows(effects, "SELECT 1 FROM effect");
        long slotCommits = CrashStack.countRows(effects, "SELECT 1 FROM slot_write");
        // Each row has its own transaction. The tests of the datasource also write slots.
        assertThat(slotCommits).as("commits through slots").isGreaterThanOrEqualTo(rows);
        for (String alarm : List.of("shared-datasource-unusable", "slot-locked")) {
            assertThat(stack.client().alarms(alarm)).as(alarm).isEmpty();
        }
        return ledger;
    }

    private static void execute(EmbeddedMariaDb database, String... statements) throws SQLException {
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }
}
