package io.reprise.broker.it.cluster;

import static io.reprise.broker.it.cluster.OrderCluster.LIMIT;
import static io.reprise.broker.it.cluster.OrderCluster.cli;
import static io.reprise.broker.model.documentation.CampaignPage.format;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.reprise.broker.it.campaign.Campaign;
import io.reprise.broker.it.manual.ManualPage;
import io.reprise.broker.it.manual.PageShell;
import io.reprise.broker.it.release.Release;
import io.reprise.broker.it.server.ClusterNode;
import io.reprise.broker.it.server.WildFlyHome;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.it.suite.TestSchema;
import io.reprise.broker.model.documentation.CampaignPage;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/upgrading.md with the real EARs of earlier releases. During each step on one node, all protocols send to the other. */
class RollingUpgradeIT {

    private static final String FINALIZE = "upgrade finalize --yes";

    @TempDir
    private Path folder;

    private Path previous;
    private OrderCluster cluster;
    private ClusterNode first;
    private ClusterNode second;
    private RemoteConsumers consumers;

    private void start(Path release) throws Exception {
        previous = release;
        Campaign.log("starting the previous release");
        cluster = new OrderCluster("upgrade");
        cluster.start(previous);
        first = cluster.first;
        second = cluster.second;
        consumers = new RemoteConsumers(first);
        cli(first).run("queue create ledger").ok();
        cli(first).run("queue create cut").ok();
        process(first, "saved");
        cli(first)
                .run("restore-point create released --queue ledger --exec true")
                .ok();
        process(first, "old-owner");
    }

    private static void process(ClusterNode node, String text) {
        cli(node).run("publish --queue ledger " + text).ok();
        assertThat(cli(node).run("consume ledger --count 1").ok()).isEqualTo(text + "\n");
    }

    @AfterEach
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @Tag("system")
    @Tag("smoke")
    void nothingIsLostWhenOneNodeGoesBackToTheLastRelease() throws Throwable {
        start(PreviousRelease.ear(folder));

        assertAll(
                () -> upgradeSecondAndMakeItTheOwner(this::assertNothingIsLeftToFinalize),
                () -> step("taking back", second, this::takeBack),
                this::upgradeBoth,
                this::audit);
    }

    @Test
    @Tag("system")
    void nothingIsLostWhenOneNodeGoesBackBeforeTheUpgradeIsFinalized() throws Throwable {
        start(PreviousRelease.earOfPreviousLevel(folder));

        assertAll(
                () -> upgradeSecondAndMakeItTheOwner(this::assertOldNodeHoldsTheLevel),
                () -> step("taking back", second, this::takeBack),
                this::upgradeBothAndFinalize);
    }

    @Test
    @Tag("campaign")
    void nothingIsLostWhenBothNodesGoBackBeforeTheUpgradeIsFinalized() throws Throwable {
        start(PreviousRelease.earOfPreviousLevel(folder));

        upgradeSecondAndMakeItTheOwner(this::assertOldNodeHoldsTheLevel);
        step("upgrading", first, ClusterNode::redeploy);
        step("taking back", second, this::takeBack);
        step("taking back", first, this::takeBack);
        upgradeBothAndFinalize();

        CampaignPage.report(
                "Rolling upgrade",
                "Two nodes of release 1.3, with one kill",
                format(
                        "%,d sends were confirmed: 0 lost, 0 twice, 0 out of order.",
                        cluster.ledger.confirmed().size()));
    }

    private void upgradeSecondAndMakeItTheOwner(Executable whileOldNodeOwns) throws Throwable {
        List<String> released = schemaDefinition();
        assertThat(runFromPage(first, "reprise nodes\n")).containsPattern("node2 +member +\\w+ +0 ");
        step("upgrading", second, this::upgradeAsOnThePage);
        assertAll(
                new ProtocolChecks(first, second, SuiteUsers.SUITE)::run,
                whileOldNodeOwns,
                this::assertNewNodePollsItsOwnSends,
                this::assertOldNodeReadsHalfAnEmoji,
                () -> step("handing over to", second, this::handOverAsOnThePage),
                new ProtocolChecks(second, first, SuiteUsers.SUITE)::run,
                () -> consumers.advance(first),
                () -> process(first, "new-owner"),
                this::assertOldNodeReadsHalfAnEmoji,
                this::assertReleasedPointRecovers,
                this::changeConfiguration,
                () -> assertThat(schemaDefinition()).isEqualTo(released));
    }

    private void assertNothingIsLeftToFinalize() throws InterruptedException {
        assertThat(cli(second).run("nodes").ok())
                .containsPattern("node1 .* " + Release.last().name() + " +6 +6")
                .containsPattern("node2 .* 6 +6");
        assertThat(runFromPage(second, "reprise status"))
                .contains("Format level 6")
                .doesNotContain("upgrade-unfinished");
    }

    private void assertOldNodeHoldsTheLevel() throws InterruptedException {
        assertThat(cli(second).run("nodes").ok())
                .containsPattern("node1 .* 1.3.0 +5 +5")
                .containsPattern("node2 .* 5 +6");
        assertThat(runFromPage(second, "reprise status")).contains("Format level 5", "upgrade-unfinished");
        assertThat(cli(second).run(FINALIZE).err()).contains("node 'node1' runs version 1.3.0");
        assertThat(cli(first).run(FINALIZE).err()).contains("node 'node1' runs an older release");
        assertThat(cli(second).run("watch prices/* --mirror").err())
                .contains("mirror needs release 1.4", "node 'node1'");
    }

    /** The old owner makes no poll wait. It gets a credit of zero, and during the longest run of sends a probe that no reader has asked for. */
    private void assertNewNodePollsItsOwnSends() throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(
                        second.server().httpUri().resolve("/orders/poll?count=1&count=10&count=300&count=2"))
                .timeout(LIMIT)
                .POST(BodyPublishers.noBody())
                .build();
        assertThat(HttpClient.newHttpClient()
                        .send(request, BodyHandlers.ofString())
                        .body()
                        .lines())
                .containsExactly("1 1", "10 10", "300 300", "2 2");
    }

    private void assertOldNodeReadsHalfAnEmoji() throws IOException {
        Path file = Files.writeString(
                folder.resolve("cut.jsonl"),
                "{'destination':'/QUEUE/cut','properties':{'p':'\\ud83d'},'body':'a\\ud83d'}".replace('\'', '"'));
        cli(second).run("publish --from " + file).ok();
        assertThat(cli(first).run("consume cut --count 1").ok()).isEqualTo("a\uFFFD\n");
    }

    /** Writes rows that the previous release must load when it comes back. */
    private void changeConfiguration() {
        second.client().changeVpn(Map.of("maxMsgSpoolUsage", 2_000));
        second.client().changeQueue(OrderBean.QUEUE, Map.of("maxMsgSpoolUsage", 1_000));
        second.client().changeReplayLog("log", Map.of("maxSpoolUsage", 200));
    }

    private void upgradeBoth() throws Throwable {
        step("upgrading", second, ClusterNode::redeploy);
        step("upgrading", first, ClusterNode::redeploy);
    }

    private void upgradeBothAndFinalize() throws Throwable {
        upgradeBoth();
        assertAll(
                () -> step("finalizing on", first, this::finalizeWithAKill),
                this::audit,
                this::assertPreviousReleaseIsRefused);
    }

    private void audit() {
        assertAll(
                () -> cluster.stopAsDocumented(second),
                cluster::assertProcessedOnce,
                () -> consumers.audit(first, cluster.ledger),
                this::assertReleasedPointRecovers);
    }

    private void finalizeWithAKill(ClusterNode node) throws SQLException, InterruptedException {
        killDuringTheMigration(node);
        try {
            assertThat(runFromPage(cluster.other(node), FINALIZE)).contains("at format level 6");
        } finally {
            node.restart();
        }
        assertThat(cli(node).run("status").ok()).contains("Format level 6").doesNotContain("upgrade-unfinished");
    }

    private void assertReleasedPointRecovers() {
        assertThat(cli(first)
                        .run("recover released --exec true --no-wait --yes")
                        .ok())
                .containsPattern("ledger +2 +0 +0");
        assertThat(cli(first).run("consume ledger --count 2").ok()).isEqualTo("old-owner\nnew-owner\n");
    }

    private void assertPreviousReleaseIsRefused() {
        first.server().management().deploy(previous);
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(first.client().health()).contains("this broker supports at most version 29"));
    }

    private void step(String what, ClusterNode node, ThrowingConsumer<ClusterNode> maintenance) throws Throwable {
        Campaign.log(what + " " + node.name());
        cluster.maintain(node, maintenance);
        consumers.advance(node);
    }

    private void upgradeAsOnThePage(ClusterNode node) throws InterruptedException {
        runFromPage(node, "deploy --force");
        node.awaitReady();
    }

    private void handOverAsOnThePage(ClusterNode node) throws InterruptedException {
        runFromPage(cluster.other(node), "nodes hand-over");
        assertThat(OrderCluster.owners(cluster.other(node))).containsEntry("default", node.name());
    }

    /** Runs the page's block with this text against a node, and returns its output. */
    private String runFromPage(ClusterNode node, String text) throws InterruptedException {
        Path ear = BrokerEar.file().toAbsolutePath();
        String commands = ManualPage.named("upgrading.md")
                .commands(text)
                .replace("/path/to/broker-ear.ear", ear.toString())
                .replace(
                        "--connect",
                        "--connect --controller=127.0.0.1:" + node.server().managementPort());
        return new PageShell(folder)
                .withPrograms(ear.resolveSibling("server"))
                .withLongConnectTimeout()
                .with(Map.of(
                        "JBOSS_HOME",
                                WildFlyHome.fromBuild()
                                        .folder()
                                        .toAbsolutePath()
                                        .toString(),
                        "JAVA_OPTS", System.getProperty("test.jit.args", ""),
                        "REPRISE_URL", node.server().httpUri().toString(),
                        "REPRISE_USER", SuiteUsers.SUITE.name(),
                        "REPRISE_PASSWORD", SuiteUsers.SUITE.password()))
                .run(commands);
    }

    private void takeBack(ClusterNode node) {
        node.deployBroker(previous);
    }

    /** A trigger stops the node when it has changed the schema, but has not recorded that yet. */
    private void killDuringTheMigration(ClusterNode node) throws SQLException {
        TestSchema schema = cluster.schema;
        schema.execute(
                "CREATE TRIGGER pause BEFORE INSERT ON reprise_schema_history FOR EACH ROW SET @locked = GET_LOCK(DATABASE(), 600)");
        try (Connection holder = schema.connect();
                Statement lock = holder.createStatement()) {
            lock.execute("DO GET_LOCK(DATABASE(), 600)");
            CompletableFuture<String> error =
                    CompletableFuture.supplyAsync(() -> cli(node).run(FINALIZE).err());
            await("the migration")
                    .atMost(LIMIT)
                    .until(() -> !schema.column(
                                    "SELECT id FROM information_schema.processlist WHERE db = DATABASE() AND state = 'User lock' AND info LIKE '%GET_LOCK(DATABASE()%'")
                            .isEmpty());
            node.server().kill();
            assertThat(error.join()).isNotEmpty();
            assertThat(schema.column("SELECT level FROM format_level")).containsExactly("5");
        }
        schema.execute("DROP TRIGGER pause");
        await("the new view")
                .atMost(LIMIT)
                .until(() -> !cli(cluster.other(node)).run("nodes").ok().contains(node.name()));
    }

    /** Returns the migrations, the columns and the procedure, which exists once the shared bean has started. */
    private List<String> schemaDefinition() throws SQLException {
        String procedures =
                "SELECT MD5(routine_definition) FROM information_schema.routines WHERE routine_schema = DATABASE()";
        List<String> parts = new ArrayList<>(await("the procedure")
                .atMost(LIMIT)
                .until(() -> cluster.schema.column(procedures), found -> !found.isEmpty()));
        parts.addAll(cluster.schema.column("SELECT script FROM reprise_schema_history ORDER BY installed_rank"));
        parts.addAll(
                cluster.schema.column(
                        "SELECT CONCAT_WS(' ', table_name, column_name, column_type) FROM information_schema.columns WHERE table_schema = DATABASE() ORDER BY 1"));
        return parts;
    }
}
