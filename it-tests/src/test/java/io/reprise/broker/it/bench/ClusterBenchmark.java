package io.reprise.broker.it.bench;

import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.database.GaleraCluster;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.ClusterNode;
import io.reprise.broker.it.server.ServerSettings;
import io.reprise.broker.it.server.WildFlyCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;

/**
 * Runs the same load on the owner and on the other node in turn, first on one MariaDB server and then on Galera. Not
 * thread-safe.
 */
final class ClusterBenchmark {
    private static final ApplicationUser USER =
            ApplicationUser.withGeneratedPassword("bench", "reprise-admin", "reprise-client");
    private static final BenchBean BEAN = BenchBean.STANDARD;
    private static final Duration COMPILATION = Duration.ofSeconds(Integer.getInteger("bench.clusterWarmUp", 30));

    private final HttpClient http = HttpClient.newHttpClient();
    private final BenchOptions options;
    private final Report report;
    private final List<Row> rows;

    private record Row(String name, String workload, String action, Traffic traffic) {}

    private ClusterBenchmark(BenchOptions options, Report report, String prefix) {
        this.options = options;
        this.report = report;
        this.rows = Stream.of(
                        new Row(
                                prefix + "-mdb-15",
                                "Transacted bean, 15 sessions",
                                "deliver&ahead=" + options.ahead(),
                                Traffic.to(BEAN)),
                        new Row(
                                prefix + "-publish-1",
                                "Single sends, 1 thread",
                                "send",
                                Traffic.to(BenchRow.PUBLISH_QUEUE, 1)))
                .filter(row -> options.selects(row.name()))
                .toList();
    }

    static void run(BenchOptions options, Path folder, Report report) throws Exception {
        ServerSettings nodes = ServerSettings.in(folder.resolve("cluster"))
                .withJavaOptions("-Xms1g", "-Xmx1g", "-XX:+AlwaysPreTouch", "-XX:+UseTransparentHugePages")
                .withProperties(BenchOptions.engineProperties())
                .withUser(USER);
        ClusterBenchmark single = new ClusterBenchmark(options, report, "cluster-mariadb");
        if (!single.rows.isEmpty()) {
            try (EmbeddedMariaDb database =
                    EmbeddedMariaDb.start(options.database(Files.createTempDirectory("reprise-bench")))) {
                single.measure(nodes.withDatabase(database));
            }
        }
        ClusterBenchmark replicated = new ClusterBenchmark(options, report, "cluster-galera");
        if (!replicated.rows.isEmpty()) {
            try (GaleraCluster galera = GaleraCluster.start(folder.resolve("galera"))) {
                replicated.measure(nodes.withDatabase(galera.jdbcUrl(), galera.user(), galera.password()));
            }
        }
    }

    private void measure(ServerSettings settings) throws Exception {
        try (WildFlyCluster cluster = WildFlyCluster.create(settings, 2)) {
            cluster.start();
            Stream.of(BEAN.queue(), BenchRow.PUBLISH_QUEUE)
                    .forEach(queue -> cluster.node(0).client().createQueue(queue, Map.of()));
            // InsertingBean would require an application datasource.
            cluster.deploy(BenchArchive.of(Peer.REPRISE, BEAN).deleteClass(InsertingBean.class));
            cluster.nodes().forEach(node -> invokeOnBean(node, "stop-delivery"));
            // Warm up the JIT compilers. The owner needs less time, because the other node's load also runs most of its
            // code.
            load(cluster.node(0), rows.get(0), COMPILATION.dividedBy(2));
            load(cluster.node(1), rows.get(0), COMPILATION);
            for (Row row : rows) {
                for (int round = 1; round <= options.rounds(); round++) {
                    double owner = sample(cluster.node(0), "owner", row, round);
                    double other = sample(cluster.node(1), "non-owner", row, round);
                    report.add(row.name() + "-ratio", "% of the owner's rate", Report.REPRISE, 100 * other / owner);
                }
            }
        }
    }

    private double sample(ClusterNode node, String role, Row row, int round) throws Exception {
        Sample sample = load(node, row, options.window());
        sample.print(round, row.name(), role);
        report.addRate(row.name() + "-" + role, row.workload(), Report.REPRISE, sample);
        return sample.perSecond();
    }

    /** The senders and the only active bean run on the given node. */
    private Sample load(ClusterNode node, Row row, Duration window) throws Exception {
        URI address = node.server()
                .httpUri()
                .resolve("/bench-reprise/measure?action=%s&%s&warmUpMillis=%d&windowMillis=%d"
                        .formatted(
                                row.action(),
                                row.traffic().query(),
                                options.warmUp().toMillis(),
                                window.toMillis()));
        invokeOnBean(node, "start-delivery");
        Sample sample = Sample.during(Window.after(options.warmUp(), window), () -> {
            HttpResponse<String> response =
                    http.send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofString());
            if (response.statusCode() != 200) {
                throw new IllegalStateException(
                        row.name() + " failed: see " + node.server().log());
            }
            return LoadResult.parse(response.body());
        });
        invokeOnBean(node, "stop-delivery");
        return sample;
    }

    private static void invokeOnBean(ClusterNode node, String operation) {
        ModelNode bean = Operations.createAddress(
                "deployment", Peer.REPRISE.application(), "subsystem", "ejb3", "message-driven-bean", BEAN.queue());
        node.server().management().call(Operations.createOperation(operation, bean));
    }
}
