package io.reprise.broker.it.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.manual.ManualPage;
import io.reprise.broker.it.manual.PageShell;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SharedBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.as.arquillian.api.ServerSetup;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.EmptyAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of docs/recovery.md, on beans that are at work. {@link RecoveryCampaignIT} is the long form. */
@ArquillianTest
@ServerSetup(SharedBroker.class)
@RunAsClient
@Tag("system")
class ApplicationRecoveryIT {

    private static final String XA = XaBooking.NAME;

    @TempDir
    private static Path folder;

    @SuppressWarnings("NullAway.Init")
    private static Bookings bookings;

    @Deployment(testable = false)
    static WebArchive nothing() {
        return ShrinkWrap.create(WebArchive.class, "recovery.war")
                .addAsWebInfResource(EmptyAsset.INSTANCE, "beans.xml");
    }

    @BeforeAll
    static void deploy() throws Exception {
        bookings = new Bookings(SharedBroker.httpUri(), SharedBroker.database(), folder);
        Bookings.applications().forEach(SharedBroker.management()::deploy);
        bookings.send(20);
        bookings.assertTablesEqual();
    }

    @AfterAll
    static void undeploy() {
        Bookings.applications().forEach(archive -> SharedBroker.management().undeploy(archive.getName()));
        bookings.close();
    }

    @Test
    void backupsUnderLoadRollForwardExactlyAndInAnyOrder() {
        BackupRounds rounds = new BackupRounds(bookings);

        rounds.run("first", () -> {});
        rounds.run("second", () -> {});
        rounds.recover("first");
        rounds.recover("second");

        assertThat(rounds.redone.sum()).isPositive();
    }

    @Test
    void theManualsProceduresRecoverTheTables() throws Exception {
        // PageExamplesIT runs the rest, which needs no application.
        List<String> blocks = ManualPage.named("recovery.md").code("sh").stream()
                .takeWhile(block -> !block.contains("queue create"))
                .toList();
        PageShell shell = new PageShell(folder).with(bookings.environment);
        assertThat(blocks).hasSize(5);

        for (String block : blocks) {
            bookings.send(15);
            shell.run(block.replace("--broker-schema reprise", "--broker-schema " + bookings.brokerSchema()));
            bookings.assertTablesEqual();
        }
    }

    @Test
    void theManualsBackupCommandKeepsTheEarlierFileIfTheDumpFails(@TempDir Path backups) throws Exception {
        Path earlier = Files.writeString(backups.resolve("monday.sql.gz"), "the earlier backup");
        Path dump =
                Files.writeString(backups.resolve("mariadb-dump"), "#!/bin/sh\necho 'Lost connection' >&2; exit 2\n");
        assertThat(dump.toFile().setExecutable(true)).isTrue();
        String backup = ManualPage.named("recovery.md").commands("restore-point create");

        try (PageShell.Running shell = new PageShell(backups)
                .with(bookings.environment)
                .withPrograms(backups)
                .start(backup)) {
            assertThat(shell.process().waitFor()).isOne();
            assertThat(shell.output()).contains("Lost connection");
        }

        assertThat(earlier).hasContent("the earlier backup");
    }

    @Test
    void aFinishedDumpIsKeptBesideTheEarlierOneIfItsPointIsRefused(@TempDir Path backups) throws Exception {
        Path earlier = Files.writeString(backups.resolve(XA + ".sql"), "the earlier backup");
        Path program = Files.writeString(
                backups.resolve("dump"), "#!/bin/sh\nreprise queue delete doomed --yes >&2 && mariadb-dump \"$@\"\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
        bookings.cli.run("queue create doomed").ok();
        String backup =
                "reprise restore-point backup refused --replace --queue doomed --dump-program ./dump --output . --schema %s --broker-schema %s";

        String output = new PageShell(backups)
                .with(bookings.environment)
                .run(backup.formatted(XA, bookings.brokerSchema()) + " || echo failed");

        assertThat(output).contains("The dump is kept in", "failed");
        assertThat(backups.resolve(output.replaceFirst("(?s).*, (\\S+\\.sql).*", "$1")))
                .content()
                .contains("INSERT INTO");
        assertThat(earlier).hasContent("the earlier backup");
    }

    @Test
    void theFileOfAnotherPointIsRefusedBeforeTheRedo() {
        String bean = SharedBooking.NAME;
        for (String day : List.of("mon", "tue")) {
            bookings.backUp(bean, day);
            bookings.send(5);
            bookings.assertTablesEqual();
        }

        Cli.Result refused = bookings.cli.run(
                "recover tue-" + bean + " --yes --exec",
                "mariadb < '%s/%s.sql'".formatted(folder.resolve("mon"), bean));

        assertThat(refused.exitCode()).isOne();
        assertThat(refused.err()).contains("from the file of restore point 'mon-" + bean, "stays stopped");
        assertThat(bookings.recover(bean, "tue")).isPositive();
        bookings.assertTablesEqual();
    }

    @Test
    void aFileThatCannotReportItselfLoadsAndIsCalledUnverified() throws InterruptedException {
        PageShell shell = new PageShell(folder).with(bookings.environment);
        bookings.backUp(SharedBooking.NAME, "silent");

        String result = shell.run("""
                mariadb -e "DELETE FROM %2$s.loaded_backup; GRANT ALL ON %1$s.* TO loader@'127.0.0.1' IDENTIFIED BY 'loader'"
                reprise recover silent-%1$s --yes --exec 'mariadb --user=loader --password=loader < silent/%1$s.sql'
                mariadb -e "DROP USER loader@'127.0.0.1'"
                """.formatted(SharedBooking.NAME, bookings.brokerSchema()));

        assertThat(result).contains("cannot tell which file");
        bookings.assertTablesEqual();
    }

    @Test
    void aRecoverySaysHowManyMessagesStillWait() {
        Cli cli = bookings.cli;
        cli.run("queue create backlog").ok();
        cli.run("restore-point create backlog --queue backlog").ok();
        String recover = "recover backlog --exec true --yes";
        assertThat(cli.run(recover).err()).doesNotContain("still has");

        List.of("first", "second").forEach(text -> bookings.client.sendToQueue("backlog", text));
        Cli.Result recovered = cli.run(recover);

        assertThat(recovered.ok()).contains("Redid 0 messages.");
        assertThat(recovered.err()).contains("backlog still has 2 messages to process.");
    }

    @Test
    void aBackupThatFailsOrHangsLeavesNoPointAndDeliveryResumes() {
        Cli cli = bookings.cli;
        String dump = "restore-point backup broken --dump-program " + folder.resolve("mariadb-dump") + " --output "
                + folder.resolve("broken") + " --schema " + XA;

        assertThat(cli.run("restore-point create broken --timeout 1h --exec", "exit 3")
                        .failed(1))
                .contains("exit code 3", "No restore point");
        assertThat(cli.run("restore-point create broken --timeout 1s --exec", "sleep 600")
                        .failed(1))
                .contains("--timeout");
        assertThat(cli.run("restore-point create", "bro*ken", "--exec", "exit 3")
                        .failed(2))
                .contains("bro*ken");
        assertThat(cli.run(dump + " --broker-schema absent").failed(1))
                .contains("Nothing was stored", "'absent' (--broker-schema)");

        assertThat(folder.resolve("broken")).isEmptyDirectory();
        assertThat(cli.run(dump + " --broker-schema " + ReferenceBooking.NAME).failed(1))
                .contains("--broker-schema", "The dump is kept");
        assertThat(cli.run("restore-point list").ok()).doesNotContain("broken");
        bookings.send(5);
        bookings.assertTablesEqual();
    }

    @Test
    void aFailedRestoreLeavesDeliveryStoppedUntilTheRecoveryIsRepeated() {
        Cli cli = bookings.cli;
        String point = "again-" + XA;
        bookings.backUp(XA, "again");
        bookings.send(5);
        bookings.assertTablesEqual();

        assertThat(cli.run("recover " + point + " --restored").failed(1)).contains("is not stopped");
        assertThat(cli.run("recover " + point + " --exec false").failed(2)).contains("--yes");
        assertThat(cli.run("recover " + point + " --yes --exec", "zcat typo.gz | cat")
                        .failed(1))
                .contains("stays stopped");
        assertThat(cli.run("queue show --json " + XA).ok()).contains("\"egressEnabled\":false");

        assertThat(bookings.recover(XA, "again")).isPositive();
        bookings.assertTablesEqual();
    }

    @Test
    void aRecoveryPointsOutTheDeadLettersOfItsOwnQueues() throws InterruptedException {
        Cli cli = bookings.cli;
        cli.run("queue create outage-dead").ok();
        for (String queue : List.of("outage", "unrelated")) {
            cli.run("queue create " + queue + " --set deadMsgQueue=outage-dead").ok();
        }
        cli.run("restore-point create outage --queue outage").ok();
        String recover = "recover outage --exec true --yes";
        deadLetterOneMessage("unrelated");

        Cli.Result withoutDeadLetters = cli.run(recover);
        deadLetterOneMessage("outage");
        Cli.Result withDeadLetters = cli.run(recover);

        assertThat(withoutDeadLetters.ok()).contains("Your tables were not checked.");
        assertThat(withoutDeadLetters.err()).doesNotContain("reprise dead");
        assertThat(withDeadLetters.ok()).contains("Redid 0 messages.");
        assertThat(withDeadLetters.err()).contains("outage-dead holds messages from outage");
        assertThat(followAdvice(withDeadLetters.err())).contains("Retried 1 message.");
        assertThat(bookings.client.depth("outage")).isOne();
        assertThat(bookings.client.depth("unrelated")).isZero();
    }

    @Test
    void theAdviceAlsoRetriesTheDeadLettersOfATopicEndpoint() throws InterruptedException {
        RepriseClient client = bookings.client;
        client.configure(
                "POST",
                "topicEndpoints",
                Map.of(
                        "topicEndpointName",
                        "shop news",
                        "ingressEnabled",
                        true,
                        "egressEnabled",
                        true,
                        "maxTtl",
                        1,
                        "respectTtlEnabled",
                        true));
        client.configure("PUT", "topicEndpoints/shop%20news/subscriptions/news", Map.of());
        bookings.cli
                .run("restore-point create news --topic-endpoint", "shop news")
                .ok();
        bookings.cli.run("publish news expires").ok();
        Awaitility.await()
                .atMost(Bookings.LIMIT)
                .untilAsserted(
                        () -> assertThat(bookings.cli.run("dead list").ok()).contains("shop news"));

        Cli.Result recovered = bookings.cli.run("recover news --exec true --yes");

        assertThat(recovered.err()).contains("reprise dead retry 'shop news'\n");
        assertThat(bookings.cli.run("dead list", "shop news").ok()).contains("shop news");
        assertThat(bookings.cli.run("dead causes", "shop news").ok()).contains("shop news");

        // A queue of the same name, with another dead message queue, must not mislead the advice.
        bookings.cli.run("queue create news-dead").ok();
        bookings.cli
                .run("queue create --set deadMsgQueue=news-dead", "shop news")
                .ok();
        assertThat(followAdvice(
                        bookings.cli.run("recover news --exec true --yes").err()))
                .contains("Retried 1 message.");
        client.configure("DELETE", "topicEndpoints/shop%20news", Map.of());
    }

    @Test
    void suggestedCommandsKeepTheVpnAndTheEndpoints() throws InterruptedException {
        Cli cli = bookings.cli;
        Api.as("admin").json("PUT", "SEMP/v2/config/msgVpns/branch", "{}");
        assertThat(cli.run("log show --vpn branch").failed(5)).contains("'reprise log create --vpn=branch'");
        cli.run("log create --vpn branch --quota 1").ok();
        cli.run("queue create --vpn branch -- -late").ok();
        cli.run("restore-point create whole --vpn branch").ok();
        cli.run("publish --vpn branch --queue -- -late refused").ok();
        Api.as("admin").json("PUT", "SEMP/v2/action/msgVpns/branch/queues/-late/deadLetterMsgs", "{}");

        Cli.Result paused = cli.run("recover whole --vpn branch --queue=-late --pause --yes");
        String recovered = followAdvice(paused.err());

        assertThat(recovered).contains("Your tables were not checked.");
        assertThat(followAdvice(recovered)).contains("Retried 1 message.");
        assertThat(cli.run("dead retry --vpn branch --cause 0").failed(5))
                .contains("'reprise dead causes --vpn=branch'");
    }

    @Test
    void theCommandThatContinuesAFailedRestoreKeepsItsLimits() throws InterruptedException {
        Cli cli = bookings.cli;
        cli.run("queue create limited").ok();
        cli.run("restore-point create limited --queue limited").ok();

        String failure = cli.run("recover limited --exec false --yes --rate 7 --timeout 90s --no-wait")
                .failed(1);

        assertThat(failure).contains(" --rate=7 ", " --timeout=");
        assertThat(followAdvice(failure)).contains("Delivery has resumed.");
        awaitEndOfRecoveries();
    }

    @Test
    void aStoppedRecoveryWarnsWhoeverEnablesDeliveryAndKeepsItsOptionsForAnotherBackup() {
        Cli cli = bookings.cli;
        cli.run("queue create fallback --set egressEnabled=false").ok();
        cli.run("restore-point create older --queue fallback").ok();
        cli.run("restore-point create unreadable --queue fallback").ok();
        String enable = "queue update fallback --set egressEnabled=true";
        assertThat(cli.run(enable).err()).isEmpty();
        cli.run("recover unreadable --drop-sends --pause --yes").ok();

        assertThat(cli.run(enable).err()).contains("Delivery has not resumed", "reprise recovery list");
        assertThat(cli.run("recover older --restored").ok()).contains("is dropped", "Your tables were not checked.");
        assertThat(cli.run("recovery list").ok()).containsPattern("older +complete");
        assertThat(cli.run("recover older --restored").failed(1)).contains("has already ended");
    }

    /** Until then, no point can be taken for the whole VPN. */
    private static void awaitEndOfRecoveries() {
        Awaitility.await().until(() -> !bookings.cli.run("recovery list").ok().contains("redoing"));
    }

    private static String followAdvice(String output) throws InterruptedException {
        return new PageShell(folder).with(bookings.environment).run(output.replaceFirst("(?s).*run: ([^\n]*).*", "$1"));
    }

    @Test
    void aRecoveryResumesDeliveryThatTheUserHadStopped() {
        Cli cli = bookings.cli;
        cli.run("queue create stopped --set egressEnabled=false").ok();
        cli.run("restore-point create stopped --queue stopped").ok();

        cli.run("recover stopped --exec true --yes").ok();

        assertThat(bookings.client.statistics("stopped").get("egressEnabled")).hasToString("true");
    }

    private static void deadLetterOneMessage(String queue) {
        Cli cli = bookings.cli;
        cli.run("publish --queue " + queue + " failed").ok();
        String id = cli.run("queue browse --json " + queue).ok().replaceFirst("(?s).*\"msgId\":\"?(\\d+).*", "$1");
        cli.run("message dead-letter " + queue + " " + id).ok();
    }

    @Test
    void aRecoveryPassesErasedMessages() {
        Cli cli = bookings.cli;
        cli.run("queue create holes").ok();
        cli.run("restore-point create holes").ok();
        cli.run("publish --queue holes --property forgotten=yes erased").ok();
        cli.run("publish --queue holes kept").ok();
        cli.run("consume holes --count 2").ok();
        cli.run("message erase --yes --selector", "forgotten = 'yes'").ok();
        cli.run("recover holes --queue holes --pause --yes").ok();

        CompletableFuture<Cli.Result> recovery =
                CompletableFuture.supplyAsync(() -> cli.run("recover holes --queue holes --restored --yes"));
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> recovery.isDone()
                        || cli.run("queue show --json holes").ok().contains("\"egressEnabled\":true"));

        assertThat(cli.run("consume holes --count 1").ok()).isEqualTo("kept\n");
        assertThat(recovery).succeedsWithin(Duration.ofMinutes(1));
        assertThat(recovery.join().failed(1)).contains("Erased messages of queue 'holes' cannot be redone: 1.");
        assertThat(recovery.join().out()).containsPattern("holes +1 +0 +1").doesNotContain("Redid");
    }

    @Test
    void anOperatorSeesWhereARecoveryWaitsAndSkipsOrCancels() {
        Cli cli = bookings.cli;
        cli.run("queue create steered").ok();
        cli.run("restore-point create steered --queue steered").ok();
        cli.pipe("skipped\nredone\ngiven up\n", "publish --queue steered").ok();
        cli.run("consume steered --count 3").ok();
        assertThat(cli.run("recover steered --dry-run --json").ok()).contains("\"matchingMsgCount\":3", "summary");
        cli.run("recover steered --exec true --no-wait --yes").ok();

        String waiting = Awaitility.await()
                .until(
                        () -> cli.run("recovery list").ok(),
                        list -> list.contains("of queue 'steered': there is no consumer"));
        String ids = waiting.replaceFirst("(?s).*\n *(\\d+) +steered.*at message (\\d+).*", "$1 $2");

        assertThat(cli.run("restore-point create nightly --exec true").failed(1))
                .contains("during recovery");
        assertThat(cli.run("recover steered --restored").failed(1)).contains("is already redoing", "recovery list");
        assertThat(cli.run("recovery skip --yes " + ids).ok()).contains("Skipped");
        assertThat(cli.run("consume steered --count 1").ok()).isEqualTo("redone\n");
        assertThat(cli.run("recovery cancel --yes " + ids.split(" ", -1)[0]).ok())
                .contains("resumed");
    }

    @Test
    void aPointIsReplayedOnlyToNamedQueuesAndAGapIsRefusedBeforeDeliveryStops() {
        Cli cli = bookings.cli;
        cli.run("queue create plain").ok();
        cli.run("restore-point create whole").ok();
        cli.run("publish --queue plain logged").ok();
        bookings.client.changeReplayLog("recovery", Map.of("ingressEnabled", false));
        cli.run("publish --queue plain unlogged").ok();
        bookings.client.changeReplayLog("recovery", Map.of("ingressEnabled", true));
        cli.run("consume plain --count 2").ok();

        assertThat(cli.run("restore-point create whole").failed(1)).contains("--replace");
        assertThat(cli.run("recover whole --dry-run").failed(2)).contains("--queue");
        assertThat(cli.run("recover whole --queue plain --dry-run").ok())
                .containsPattern("plain +1 +0 +1")
                .contains("is dropped");
        assertThat(cli.run("recover whole --queue plain --pause --yes").failed(1))
                .contains("--accept-gap");
        cli.run("replay start plain --restore-point whole --accept-gap").ok();
        assertThat(cli.run("consume plain --count 1").ok()).isEqualTo("logged\n");

        cli.run("recover whole --queue plain --accept-gap --exec true --no-wait --rate 100 --yes")
                .ok();
        assertThat(cli.run("consume plain --count 1").ok()).isEqualTo("logged\n");
        awaitEndOfRecoveries();
    }

    @Test
    void dryRunsReportAPointThatFollowsLostWork() {
        Cli cli = bookings.cli;
        cli.run("queue create redone").ok();
        cli.run("restore-point create early --queue redone").ok();
        cli.run("publish --queue redone work").ok();
        cli.run("consume redone --count 1").ok();
        cli.run("replay start redone --restore-point early").ok();
        cli.run("replay cancel redone --yes").ok();
        cli.run("restore-point create late --queue redone").ok();
        cli.run("recover early --exec true --no-wait --yes").ok();
        cli.run("consume redone --count 1").ok();
        awaitEndOfRecoveries();

        assertThat(cli.run("recover late --dry-run --json").ok()).contains("lostWork", "may lack work");
        assertThat(cli.run("replay start redone --restore-point late --dry-run").ok())
                .contains("may lack work");
        assertThat(cli.run("replay start redone --restore-point late").failed(1))
                .contains("may lack work", "--accept-gap");
    }
}
