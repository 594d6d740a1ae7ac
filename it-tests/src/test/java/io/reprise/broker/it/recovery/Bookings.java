package io.reprise.broker.it.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.manual.PageShell;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SharedDatabase;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.it.suite.TestSchema;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** Three beans that book the same orders. Each has a queue and a schema of its own name, on the broker's database server. */
final class Bookings implements AutoCloseable {

    static final Duration LIMIT = Duration.ofMinutes(2);
    static final List<String> RESTORED = List.of(SharedBooking.NAME, XaBooking.NAME);

    private static final List<String> ALL = List.of(SharedBooking.NAME, XaBooking.NAME, ReferenceBooking.NAME);

    final RepriseClient client;
    final Cli cli = new Cli();
    final Path folder;
    final Map<String, String> environment;

    private final TestSchema database;
    private int sent;

    Bookings(URI server, TestSchema database, Path folder) throws IOException, SQLException {
        this.client = new RepriseClient(server, SuiteUsers.SUITE.name(), SuiteUsers.SUITE.password());
        this.database = database;
        this.folder = folder;
        this.environment = Map.of(
                "REPRISE_URL", server.toString(),
                "REPRISE_USER", SuiteUsers.SUITE.name(),
                "REPRISE_PASSWORD", SuiteUsers.SUITE.password(),
                "PATH",
                        folder + ":" + BrokerEar.file().toAbsolutePath().resolveSibling("server") + ":"
                                + System.getenv("PATH"));
        environment.forEach(cli::with);
        PageShell.wrapDatabaseClients(folder, SharedDatabase.server());
        client.createReplayLog("recovery", Map.of("maxSpoolUsage", 100));
        for (String name : ALL) {
            database.execute("DROP DATABASE IF EXISTS " + name);
            database.execute("CREATE DATABASE " + name);
            database.execute("CREATE TABLE " + name + ".booked (number INT NOT NULL)");
            client.createQueue(name, Map.of("accessType", "non-exclusive", "maxRedelivery", 8));
            client.subscribe(name, "bookings");
        }
    }

    /** Each bean is an application of its own, because their schemas are restored separately. */
    static List<WebArchive> applications() {
        return List.of(
                application(SharedBooking.NAME, SharedBooking.class),
                application(XaBooking.NAME, XaBooking.class),
                application(ReferenceBooking.NAME, ReferenceBooking.class));
    }

    private static WebArchive application(String name, Class<?> bean) {
        return ShrinkWrap.create(WebArchive.class, name + ".war")
                .addClasses(Booking.class, bean)
                .addAsWebInfResource(
                        new StringAsset(
                                "<jboss xmlns='urn:jboss:1.0'><jboss-deployment-dependencies xmlns='urn:jboss:deployment-dependencies:1.0'><dependency name='"
                                        + BrokerEar.NAME + "'/></jboss-deployment-dependencies></jboss>"),
                        "jboss-all.xml");
    }

    String brokerSchema() {
        return column("SELECT DATABASE()").get(0);
    }

    void send(int orders) {
        cli.pipe(
                        IntStream.rangeClosed(sent + 1, sent + orders)
                                .mapToObj(order -> order + "\n")
                                .collect(Collectors.joining()),
                        "publish bookings")
                .ok();
        sent += orders;
    }

    /** Takes a backup in the way that suits the bean, and replaces any earlier one with the label. */
    void backUp(String bean, String label) {
        String point = label + "-" + bean + " --replace --queue " + bean;
        Path output = folder.resolve(label);
        if (bean.equals(SharedBooking.NAME)) {
            cli.run(
                            "restore-point backup " + point + " --schema " + bean + " --broker-schema "
                                    + brokerSchema(),
                            "--output=" + output,
                            "--dump-program=" + folder.resolve("mariadb-dump"))
                    .ok();
        } else {
            cli.run(
                            "restore-point create " + point + " --exec",
                            "mkdir -p '%1$s' && mariadb-dump --single-transaction --databases %2$s > '%1$s/%2$s.sql'"
                                    .formatted(output, bean))
                    .ok();
        }
    }

    /** Restores a backup and rolls it forward. Returns the number of redone messages. */
    long recover(String bean, String label) {
        cli.run(
                        "recover " + label + "-" + bean + " --yes --exec",
                        "mariadb < '%s/%s.sql'".formatted(folder.resolve(label), bean))
                .ok();
        return client.statistic(bean, "replayedAckedMsgCount");
    }

    void awaitNoneInDoubt() {
        await().atMost(LIMIT)
                .until(() ->
                        client.preparedBranches() == 0 && column("XA RECOVER").isEmpty());
    }

    void assertTablesEqual() {
        ALL.forEach(queue -> client.awaitDrained(queue, LIMIT));
        awaitNoneInDoubt();
        assertThat(column("SELECT number FROM " + ReferenceBooking.NAME + ".booked ORDER BY 1"))
                .isEqualTo(IntStream.rangeClosed(1, sent)
                        .filter(order -> !Booking.alwaysFails(order))
                        .mapToObj(String::valueOf)
                        .toList());
        for (String bean : RESTORED) {
            assertThat(surplus(ReferenceBooking.NAME, bean))
                    .as("rows missing in " + bean)
                    .isEmpty();
            assertThat(surplus(bean, ReferenceBooking.NAME))
                    .as("rows twice in " + bean)
                    .isEmpty();
        }
    }

    private List<String> surplus(String schema, String other) {
        return column("SELECT number FROM " + schema + ".booked EXCEPT ALL SELECT number FROM " + other + ".booked");
    }

    private List<String> column(String query) {
        try {
            return database.column(query);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        ALL.forEach(SharedDatabase::drop);
    }
}
