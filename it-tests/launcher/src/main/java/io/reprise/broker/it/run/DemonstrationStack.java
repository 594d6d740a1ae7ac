package io.reprise.broker.it.run;

import io.reprise.broker.it.demo.AllEarthquakes;
import io.reprise.broker.it.demo.ClusterReceipts;
import io.reprise.broker.it.demo.DemonstrationArchive;
import io.reprise.broker.it.demo.EarthquakeRecorder;
import io.reprise.broker.it.demo.ReceiptCollector;
import io.reprise.broker.it.demo.StrongEarthquakes;
import io.reprise.broker.it.server.ApplicationDatasource;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.ClusterNode;
import io.reprise.broker.it.server.ServerConfiguration;
import io.reprise.broker.it.server.ServerSettings;
import io.reprise.broker.it.server.WildFlyCluster;
import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.suite.BrokerDatabase;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SubjectClient;
import io.reprise.broker.model.spi.wire.Protocol;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.Nullable;

/**
 * Starts the database, the server, the broker and the demonstration in that order, and stops them in reverse. One
 * thread starts it, and any thread may close it.
 */
final class DemonstrationStack {

    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);
    private static final ApplicationUser ADMIN = ApplicationUser.withGeneratedPassword(
            "admin", "reprise-admin", "reprise-operator", "reprise-monitor", "reprise-client");

    private final PrintStream out;
    private final Map<Protocol, URI> listeners = new EnumMap<>(Protocol.class);
    private volatile @Nullable RunDatabase database;
    private volatile @Nullable WildFlyServer server;
    private volatile @Nullable WildFlyCluster cluster;
    private boolean closed;

    DemonstrationStack(PrintStream out) {
        this.out = out;
    }

    /** Starts everything, runs the demonstration, and returns whether its counts matched. */
    boolean start(RunOptions options) {
        RunDatabase startedDatabase = Step.get("start the database", () -> startDatabase(options));
        if (options.nodes() == 1) {
            WildFlyServer single = Step.get("start the server", () -> startServer(options, startedDatabase));
            out.println("Broker: deploying " + BrokerEar.NAME + " …");
            Step.run("deploy the broker", () -> single.management().deploy(BrokerEar.file()));
            return demonstrate(single, DemonstrationArchive.create(), null, options);
        }
        WildFlyCluster nodes = Step.get("start the cluster", () -> startCluster(options, startedDatabase));
        Failover failover = new Failover(nodes.node(0), nodes.node(1), out);
        Step.run("prepare the failover", failover::prepare);
        boolean matched = demonstrate(
                nodes.node(1).server(),
                DemonstrationArchive.create().addClasses(ClusterReceipts.class, ReceiptCollector.class),
                failover,
                options);
        Step.run("restart the first node", () -> rejoin(nodes.node(0)));
        return matched;
    }

    private boolean demonstrate(
            WildFlyServer startedServer, WebArchive application, @Nullable Failover failover, RunOptions options) {
        RepriseClient client = Step.get("deploy the demonstration", () -> deploy(startedServer, application));
        SubjectClient subjects = new SubjectClient(startedServer.httpUri(), ADMIN.name(), ADMIN.password());
        return new Demonstration(
                        startedServer,
                        Objects.requireNonNull(database).access(),
                        client,
                        subjects,
                        new MessageOutput(out, options.verbose()))
                .runAndVerify(failover);
    }

    void printConnectionDetails() {
        WildFlyServer running = server;
        RunDatabase runningDatabase = database;
        if (running == null || runningDatabase == null) {
            return;
        }
        String root = running.httpUri() + "/reprise";
        out.println();
        out.println("Reprise is running. User " + ADMIN.name() + ", password " + ADMIN.password());
        out.println("  console     " + root + "/console/");
        out.println("  cli         REPRISE_URL=" + root + " REPRISE_USER=" + ADMIN.name() + " REPRISE_PASSWORD="
                + ADMIN.password() + " broker-ear/target/server/reprise status");
        out.println("  health      " + root + "/health");
        out.println("  metrics     " + root + "/metrics");
        out.println("  queues      " + root + "/SEMP/v2/monitor/msgVpns/default/queues");
        out.println("  replay log  " + root + "/SEMP/v2/monitor/msgVpns/default/replayLogs");
        out.println("  send        curl -u " + ADMIN.name() + ":" + ADMIN.password() + " -d hello " + root
                + "/rest/v1/default/TOPIC/quakes/xx/earthquake/strong");
        out.println("  last value  curl -u " + ADMIN.name() + ":" + ADMIN.password() + " '" + root
                + "/rest/consume?subject=/Stocks/NYSE/IBM'");
        out.println("  live        curl -N -u " + ADMIN.name() + ":" + ADMIN.password() + " '" + root
                + "/rest/subscribe?subject=/Stocks/%3E'");
        out.println("  publish     curl -u " + ADMIN.name() + ":" + ADMIN.password() + " -d 130 '" + root
                + "/rest/produce?subject=/Stocks/NYSE/IBM'");
        listeners.forEach((protocol, uri) -> out.println("  " + protocol + "        " + uri));
        URI mqtt = Objects.requireNonNull(listeners.get(Protocol.MQTT));
        out.println("  prices      mosquitto_sub -h " + mqtt.getHost() + " -p " + mqtt.getPort() + " -u " + ADMIN.name()
                + " -P " + ADMIN.password() + " -v -t '/Stocks/#'");
        out.println("  remote JNDI remote+" + running.httpUri() + ", jms/RemoteConnectionFactory");
        out.println("  rerun demo  curl -X POST " + running.httpUri() + "/demo/run");
        out.println("  server log  " + running.log());
        out.println("  database    " + runningDatabase.description());
        printPathHint();
        out.println("Press Ctrl-C to stop.");
    }

    void printPathHint() {
        Path folder = BrokerEar.file().toAbsolutePath().normalize().resolveSibling("server");
        out.println(PathHint.of(System.getProperty("os.name"), folder.toString()));
    }

    /** Stops the server and then the database. A second call waits for the first and does nothing. */
    synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        WildFlyServer runningServer = server;
        WildFlyCluster runningCluster = cluster;
        if (runningCluster != null) {
            out.println("Stopping the servers …");
            runningCluster.close();
        } else if (runningServer != null) {
            out.println("Stopping the server …");
            runningServer.close();
        }
        RunDatabase runningDatabase = database;
        if (runningDatabase != null) {
            runningDatabase.stop(out);
        }
    }

    /** Runs an action and then closes the stack. Called by the shutdown hook. */
    void runThenClose(Runnable action) {
        action.run();
        close();
    }

    // Holds the lock, so that a concurrent {@link #close} never sees a partly started database.
    private synchronized RunDatabase startDatabase(RunOptions options) {
        requireOpen();
        RunDatabase started = RunDatabase.start(options, out);
        database = started;
        return started;
    }

    private synchronized WildFlyServer startServer(RunOptions options, RunDatabase startedDatabase) {
        requireOpen();
        out.println("Server: starting WildFly with Reprise in place of Artemis …");
        WildFlyServer created =
                WildFlyServer.create(withChosenPorts(options, settings(options, startedDatabase, "server", "run")));
        server = created;
        created.start();
        out.println("Server: up on port " + created.httpUri().getPort());
        return created;
    }

    /** The demonstration kills the first node, so the second gets the ports that the user chose. */
    private synchronized WildFlyCluster startCluster(RunOptions options, RunDatabase startedDatabase) {
        requireOpen();
        out.println("Cluster: starting two WildFly servers with Reprise in place of Artemis …");
        WildFlyCluster created = WildFlyCluster.create(List.of(
                settings(options, startedDatabase, "node1", "node1"),
                withChosenPorts(options, settings(options, startedDatabase, "node2", "node2"))));
        cluster = created;
        server = created.node(1).server();
        created.start();
        created.nodes().forEach(this::announce);
        return created;
    }

    private synchronized void rejoin(ClusterNode node) {
        requireOpen();
        out.println("Cluster: restarting " + node.name() + " …");
        node.restart();
        announce(node);
    }

    private void announce(ClusterNode node) {
        out.println("Cluster: " + node.name() + " is ready at " + node.server().httpUri() + ", process "
                + node.server().pid());
    }

    private static ServerSettings settings(
            RunOptions options, RunDatabase database, String folder, String transactionNodeId) {
        BrokerDatabase access = database.access();
        ApplicationDatasource earthquakes = new ApplicationDatasource(
                EarthquakeRecorder.DATASOURCE,
                ApplicationDatasource.Kind.LAST_RESOURCE,
                access.url(),
                access.user(),
                access.password());
        return ServerSettings.in(options.data().resolve(folder))
                .withConfiguration(ServerConfiguration.replacingArtemis()
                        .withAllSubsystems()
                        .with(earthquakes))
                .withData(options.data().resolve(folder + "-data"), transactionNodeId)
                .withJavaOptions(options.serverOptions())
                .withDatabase(access.url(), access.user(), access.password())
                // Any free port, because two nodes cannot both have 8443.
                .withProperty("jboss.https.port", "0")
                .withUser(ADMIN);
    }

    private static ServerSettings withChosenPorts(RunOptions options, ServerSettings settings) {
        return settings.withPorts(options.httpPort(), options.managementPort())
                .withProperties(options.listenerProperties());
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("startup was interrupted");
        }
    }

    private RepriseClient deploy(WildFlyServer running, WebArchive application) {
        RepriseClient client = new RepriseClient(running.httpUri(), ADMIN.name(), ADMIN.password());
        client.awaitReady(READY_TIMEOUT);
        out.println("Broker: ready");
        for (Protocol protocol : Protocol.values()) {
            listeners.put(protocol, client.awaitListener(protocol.slug(), READY_TIMEOUT));
            out.println("Broker: listening on " + listeners.get(protocol));
        }
        out.println("Demonstration: deploying " + DemonstrationArchive.NAME + " …");
        running.management().deploy(application);
        subscribe(client, AllEarthquakes.QUEUE, "quakes/>");
        subscribe(client, StrongEarthquakes.QUEUE, "quakes/*/earthquake/strong");
        return client;
    }

    /** Routing topics to the application's queues is an administrator's task. An earlier run may have done it already. */
    private void subscribe(RepriseClient client, String queue, String filter) {
        client.awaitConsumers(queue, 1, READY_TIMEOUT);
        boolean subscribed = client.configure("GET", "queues/" + queue + "/subscriptions", Map.of()).asList().stream()
                .anyMatch(subscription ->
                        subscription.get("subscriptionTopic").asString().equals(filter));
        if (!subscribed) {
            client.subscribe(queue, filter);
        }
        out.println("Demonstration: queue " + queue + " subscribes to " + filter);
    }
}
