package io.reprise.broker.it.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.console.Playwright;
import io.reprise.broker.it.process.FaultyProxy.Fault;
import io.reprise.broker.it.shop.FaultyShop.Driver;
import io.reprise.broker.it.shop.FaultyShop.Step;
import io.reprise.broker.it.suite.RepriseClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an operator sees, and may do, while the shop's database has not finished a transaction. */
@Tag("system")
class UnfinishedCommitIT {
    private static final String ALARM = "commit-unfinished";
    private static final String HEURISTIC = "heuristic-transaction";
    private static final String BACKUP = "restore-point create nightly --queue orders --timeout 1s --exec true";

    private static FaultyShop shop;
    private static RepriseClient broker;
    private static Cli command;

    @BeforeAll
    static void start() throws Exception {
        shop = new FaultyShop(Driver.MARIADB, Duration.ZERO, Map.of());
        shop.start();
        broker = shop.shop.broker();
        command = shop.shop.command();
        broker.createReplayLog("log", Map.of("maxSpoolUsage", 10, "ingressEnabled", true, "egressEnabled", true));
    }

    @AfterEach
    void endsWithExactTablesAndWithoutAlarms() {
        shop.awaitExactTables();
        await().atMost(FaultyShop.TIMEOUT).until(() -> broker.alarms(ALARM), List::isEmpty);
        assertThat(shop.status())
                .doesNotContain(
                        HEURISTIC,
                        "xa-commit-unprotected",
                        "server-hook-failed",
                        "switchover-unprotected",
                        "datasource-not-atomic");
    }

    @AfterAll
    static void stop() throws Exception {
        shop.close();
    }

    @Test
    void aBackupWaitsAndTheStatusSaysWhy() throws Exception {
        shop.orderWith(Step.COMMIT, Fault.CUT_DELIVER_LATE);

        assertThat(command.run(BACKUP).failed(1)).contains("has yet to commit in " + FaultyShop.DATASOURCE);
        shop.backUpAnotherApplication();
        shop.awaitAlarm(ALARM, FaultyShop.DATASOURCE, "end that session");
        assertThat(shop.status()).contains(ALARM, FaultyShop.DATASOURCE, "reachable and writable");
        Playwright.test(
                "src/test/browser/unfinished-commit.config.js",
                Map.of(
                        "REPRISE_URL",
                        shop.shop.server().httpUri() + "/reprise",
                        "REPRISE_PASSWORD_owner",
                        Shop.OWNER.password(),
                        "DATASOURCE",
                        FaultyShop.DATASOURCE));

        shop.at(Step.COMMIT).dropDelayed();
        shop.awaitExactTables();
        command.run(BACKUP.replace("1s", "1m")).ok();
    }

    @Test
    void theBrokersBranchCannotBeRolledBackWhileTheDatabasePrepares() throws Exception {
        shop.orderWith(Step.PREPARE, Fault.HOLD_REQUEST);
        await().until(() -> broker.preparedBranches() == 1);
        String xid = command.run("transaction list").ok().replaceFirst("(?s).*(131077:\\S+).*", "$1");

        Cli.Result rollback = command.run("transaction rollback --yes", xid);
        shop.at(Step.PREPARE).resume();

        assertThat(rollback.failed(1)).contains("is still running");
    }

    @Test
    void aRowCommitsWhenAReadOnlyDatabaseIsWritableAgain() throws Exception {
        shop.orderWith(Step.COMMIT, Fault.HOLD_REQUEST);
        shop.database.tables().execute("SET GLOBAL read_only = ON");
        shop.at(Step.COMMIT).resume();

        shop.awaitAlarm(ALARM, FaultyShop.DATASOURCE, "read-only");

        shop.database.tables().execute("SET GLOBAL read_only = OFF");
    }

    @Test
    void aHeuristicBranchThatIsStillListedCommitsWithoutAnOperator() throws Exception {
        interruptCommitAndItsRecovery();

        shop.at(Step.COMMIT).dropDelayed();

        shop.awaitExactTables();
    }

    /** The database no longer lists the branch, so the broker cannot tell this commit from a rollback by hand. */
    @Test
    void aHeuristicBranchThatCommitsLateLeavesExactTablesAndAnAlarm() throws Exception {
        interruptCommitAndItsRecovery();

        shop.at(Step.COMMIT).deliverLate();

        shop.awaitAlarm(HEURISTIC, FaultyShop.DATASOURCE, ":delete");
        shop.awaitExactTables(1);
        command.run("restore-point create exact --queue orders --exec true").ok();
        // A recovery scan can write the record back [WILDFLY.md 51].
        await().atMost(FaultyShop.TIMEOUT).pollInterval(Duration.ofSeconds(1)).until(() -> {
            for (Path record : shop.decisions()) {
                Files.deleteIfExists(record);
            }
            return broker.alarms(HEURISTIC).isEmpty();
        });
    }

    /** Recovery's own connection reports its loss with the driver's code, which Narayana takes for a heuristic outcome. */
    private static void interruptCommitAndItsRecovery() throws Exception {
        shop.at(Step.COMMIT).arm(Fault.CUT_DELIVER_LATE);
        shop.orderWith(Step.COMMIT, Fault.CUT_BEFORE);
        shop.assertDecisionIsKept();
    }

    @Test
    void aSendersRowIsKeptToo() throws Exception {
        shop.database.tables().execute("CREATE TABLE notes (id INT)");
        broker.createQueue(NoteServlet.NOTES, Map.of());
        shop.shop.deploy(ShrinkWrap.create(WebArchive.class, "notes.war").addClass(NoteServlet.class));
        shop.at(Step.COMMIT).arm(Fault.CUT_DELIVER_LATE);

        shop.shop.server().httpUri().resolve("/notes/new").toURL().openStream().close();
        shop.assertDecisionIsKept();
        shop.at(Step.COMMIT).dropDelayed();

        shop.awaitExactTables();
        assertThat(shop.database.tables().column("SELECT id FROM notes")).hasSize(1);
        assertThat(broker.depth(NoteServlet.NOTES)).isOne();
        assertThat(shop.shop.server().log()).content().doesNotContain("kept for java:/jms/");
    }
}
