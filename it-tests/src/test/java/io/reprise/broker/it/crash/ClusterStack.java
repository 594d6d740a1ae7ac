package io.reprise.broker.it.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.ahead.AheadLoad;
import io.reprise.broker.it.campaign.Campaign;
import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.database.GaleraCluster;
import io.reprise.broker.it.database.MariaDbSettings;
import io.reprise.broker.it.manual.ManualPage;
import io.reprise.broker.it.process.FileTree;
import io.reprise.broker.it.server.ApplicationDatasource;
import io.reprise.broker.it.server.ClusterNode;
import io.reprise.broker.it.server.ServerSettings;
import io.reprise.broker.it.server.WildFlyCluster;
import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.it.wire.Listeners;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.awaitility.Awaitility;
import org.jboss.dmr.ModelNode;

/** Two WildFly nodes with the load application, three Galera members and the application's database. Used by one thread. */
final class ClusterStack implements AutoCloseable {
    private static final String BACKLOG = "backlog";
    private static final String REPLAY_LOG = "log";
    private static final String SHARED_SCHEMA = "shop";

    private final Path folder;
    private final GaleraCluster galera;
    private final EmbeddedMariaDb applicationDatabase;
    private final EffectDatabase effects;
    private final WildFlyCluster cluster;
    private int backlog;
    private int replayed;

    /** Starts the databases. Call {@link #start} next. */
    ClusterStack(String name) throws IOException {
        this(name, false);
    }

    /** @param shared whether the beans' table is on Galera, and their datasource is shared instead of XA */
    ClusterStack(String name, boolean shared) throws IOException {
        folder = Path.of("target", "it", name).toAbsolutePath();
        FileTree.delete(folder);
        System.setProperty(
                LoadFolder.PROPERTY,
                Files.createDirectories(folder.resolve("load")).toString());
        galera = GaleraCluster.start(folder.resolve("galera"));
        applicationDatabase = EmbeddedMariaDb.start(MariaDbSettings.temporary(folder.resolve("application-database"))
                .with("--debug-no-sync")
                .with("--innodb-log-file-size=96M"));
        // No fault hits the third member.
        effects = shared
                ? () -> DriverManager.getConnection(
                        galera.members().get(2).jdbcUrl(SHARED_SCHEMA) + "?sessionVariables=wsrep_sync_wait=1",
                        galera.user(),
                        galera.password())
                : applicationDatabase::connect;
        try {
            cluster = shared
                    ? WildFlyCluster.createWithSwitches(sharing(settings()), 2, datasourceCommands())
                    : WildFlyCluster.createWithSwitches(settings(), 2);
        } catch (RuntimeException failure) {
            closeDatabases();
            throw failure;
        }
    }

    /** Replaces the application's datasources with plain ones on Galera, which refuses XA. */
    private ServerSettings sharing(ServerSettings settings) {
        galera.members().get(2).execute("CREATE DATABASE " + SHARED_SCHEMA);
        String url = galera.jdbcUrl(SHARED_SCHEMA).replace("socketTimeout=30000", "socketTimeout=5000");
        return CrashStack.sharing(
                settings, ApplicationDatasource.Kind.LAST_RESOURCE, url, galera.user(), galera.password());
    }

    private static List<String> datasourceCommands() {
        String script = ManualPage.named("galera.md").code("cli", "use-fast-fail");
        return List.of(script.replace("=Shop:", "=CrashXa:"), script.replace("=Shop:", "=CrashLast:"));
    }

    private ServerSettings settings() {
        return CrashStack.settings(folder, applicationDatabase)
                .withDatabase(galera.jdbcUrl(), galera.user(), galera.password())
                .withUser(SuiteUsers.SUITE)
                .withProperties(Listeners.onFreePort("amqp"))
                .withProperties(Listeners.onFreePort("mqtt"))
                .withProperty(LoadPublisher.PAUSE_MILLIS, "300");
    }

    /** Starts the nodes and their beans, fills a queue that has no consumer, and logs the messages for {@link #startReplay}. */
    void start(int backlogMessages, int replayedMessages) throws SQLException {
        backlog = backlogMessages;
        replayed = replayedMessages;
        CrashStack.createEffectTable(effects);
        Campaign.log("starting the nodes");
        cluster.start(BrokerEar.file());
        ClusterNode owner = owner();
        RepriseClient client = owner.client();
        // The quota holds 100 of the messages, so the replay has to wait for the beans.
        client.createQueue(
                Replayed.QUEUE, Map.of("accessType", "non-exclusive", "permission", "consume", "maxMsgSpoolUsage", 1));
        client.createQueue(BACKLOG, Map.of());
        client.subscribe(BACKLOG, BACKLOG);
        cluster.deploy(LoadArchive.create().addClasses(Replayed.class, Relay.class, Relayed.class));
        client.awaitConsumers(Relay.QUEUE, 2, CrashStack.TIMEOUT);
        client.awaitConsumers(Relayed.QUEUE, 2, CrashStack.TIMEOUT);
        client.awaitConsumers(Work.QUEUE, 2, CrashStack.TIMEOUT);
        client.awaitConsumers(Next.QUEUE, 2, CrashStack.TIMEOUT);
        Campaign.log("filling the backlog");
        Publishers.fill(owner.server().httpUri(), BACKLOG, backlog, 100);
        client.createReplayLog(REPLAY_LOG, Map.of("maxSpoolUsage", 1_000));
        Publishers.fill(owner.server().httpUri(), Replayed.TOPIC, replayed, 10_000);
        client.changeReplayLog(REPLAY_LOG, Map.of("ingressEnabled", false));
        client.subscribe(Replayed.QUEUE, Replayed.TOPIC);
    }

    /** Adds beans that run ahead of their commits. */
    AheadLoad startBeansAhead() throws IOException {
        AheadLoad beans = new AheadLoad(folder.resolve("ahead"), () -> owner().client(), nodes().size());
        beans.start(cluster::deploy);
        return beans;
    }

    void startReplay() {
        other(owner()).client().startReplay(Replayed.QUEUE, Map.of());
    }

    boolean isReplaying() {
        return new ModelNode("active")
                .equals(owner().client().statistics(Replayed.QUEUE).get("replayState"));
    }

    List<ClusterNode> nodes() {
        return cluster.nodes();
    }

    GaleraCluster galera() {
        return galera;
    }

    EffectDatabase applicationDatabase() {
        return effects;
    }

    /** The owner of the default VPN, according to the database. */
    ClusterNode owner() {
        String name = Awaitility.await("the owner's row")
                .atMost(CrashStack.TIMEOUT)
                .pollDelay(Duration.ZERO)
                .ignoreExceptions()
                .until(this::readOwner, Objects::nonNull);
        return nodes().stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    ClusterNode other(ClusterNode node) {
        return cluster.node(1 - nodes().indexOf(node));
    }

    private String readOwner() throws SQLException {
        try (Connection connection = DriverManager.getConnection(galera.jdbcUrl(), galera.user(), galera.password());
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT node FROM vpn_owner WHERE vpn = 'default'")) {
            row.next();
            return row.getString(1);
        }
    }

    /** Suspends a bean's transaction on the node during its two-phase commit, until {@link #releaseTransaction}. */
    void holdTransaction(ClusterNode node, CrashPoint.CommitPhase moment) throws IOException {
        Files.createFile(LoadFolder.holdRequest(node.name(), moment));
        Awaitility.await("a transaction at " + moment)
                .atMost(CrashStack.TIMEOUT)
                .until(() -> Files.exists(LoadFolder.held()));
    }

    void releaseTransaction() throws IOException {
        Files.deleteIfExists(LoadFolder.held());
    }

    /** Waits until all work is done and nothing is in doubt, then checks every message of the stopped publishers and the replay. */
    Ledger audit(List<String> publishers) throws IOException, SQLException {
        Files.createFile(LoadFolder.finishing());
        RepriseClient client = owner().client();
        Awaitility.await("all work to be settled")
                .atMost(CrashStack.TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> {
                    assertThat(client.statistics(Replayed.QUEUE))
                            .containsEntry("replayState", new ModelNode("complete"));
                    assertThat(List.of(Relay.QUEUE, Relayed.QUEUE)).allMatch(queue -> client.depth(queue) == 0);
                    for (ClusterNode node : nodes()) {
                        Path log = folder.resolve("server").resolve(node.name()).resolve("data/tx-object-store");
                        CrashStack.assertSettled(client, effects, new TransactionDecisions(log).pending());
                    }
                });
        Ledger ledger = Ledger.withoutLastResources(effects);
        for (String publisher : publishers) {
            ledger.check(publisher);
            ledger.checkRelayed(publisher);
        }
        ledger.checkReplayed(replayed);
        assertThat(client.depth(BACKLOG)).as("the backlog").isEqualTo(backlog);
        for (ClusterNode node : nodes()) {
            assertThat(node.client().alarms("database-rolled-back")).isEmpty();
            assertThat(node.client().alarms("commit-outcome-unknown")).isEmpty();
            assertThat(node.client().alarms("shared-datasource-unusable")).isEmpty();
        }
        return ledger;
    }

    @Override
    public void close() {
        try {
            nodes().stream()
                    .map(ClusterNode::server)
                    .filter(WildFlyServer::isRunning)
                    .forEach(WildFlyServer::kill);
            cluster.close();
        } finally {
            closeDatabases();
        }
    }

    private void closeDatabases() {
        galera.close();
        applicationDatabase.close();
    }
}
