package io.reprise.broker.it.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.database.MariaDbSettings;
import io.reprise.broker.it.manual.ManualPage;
import io.reprise.broker.it.manual.PageShell;
import io.reprise.broker.it.shop.MailService;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.TestSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/production.md from a stock WildFly to two teams' applications, which then meet an outage and restarts of the database. */
@Tag("system")
@Timeout(600)
class ProductionPageIT {
    private static final ManualPage PAGE = ManualPage.named("production.md");
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Pattern ADVICE = Pattern.compile("\"adviceName\": ?\"([^\"]+)\"");
    private static final String PASSWORD = Installation.PASSWORD;
    private static final int BATCH = 5;
    private static final int DENIED = 3;
    private static final Team SHOP = new Team("shop", "default", "orders", "sam", ShopTeamBean.class);
    private static final Team HR = new Team("hr", "hr", "hires", "hanna", HrTeamBean.class);
    private static final List<Team> TEAMS = List.of(SHOP, HR);

    /** @param name of its application, schema and database user */
    private record Team(String name, String vpn, String queue, String user, Class<?> bean) {
        Cli cli() {
            return Cli.at(ShippedServer.HTTP_URI, user, PASSWORD);
        }

        RepriseClient broker() {
            return Installation.client().ofVpn(vpn);
        }

        List<String> items(int from, int to) {
            return IntStream.range(from, to).mapToObj(item -> name + "-" + item).toList();
        }
    }

    @TempDir
    Path folder = Path.of("");

    private EmbeddedMariaDb primary;
    private PageShell shell;
    private int sent;

    @Test
    void twoTeamsSurviveFailuresAndStayApart() throws Exception {
        assertThat(PAGE.code("cli")).isEmpty();
        assertThat(PAGE.code("sh").stream().flatMap(String::lines))
                .filteredOn(line -> line.contains("jboss-cli"))
                .allMatch(line -> line.matches(".*--command='deploy \\w+\\.war'"));
        try (EmbeddedMariaDb replica = EmbeddedMariaDb.start(withOptions(serverSettings("db2"), "server_id"));
                EmbeddedMariaDb database = EmbeddedMariaDb.start(serverSettings("db1"));
                MailService mail = new MailService()) {
            primary = database;
            prepare();
            follow("server install");
            try (PageShell.Running server = startWildFly(mail)) {
                eventually().untilAsserted(() -> assertThat(server.output()).contains("WFLYSRV0025"));
                Installation.client().awaitReady(LIMIT);
                follow("deploy shop.war");
                follow("deploy hr.war");

                surviveOutage(mail);
                assertThat(advice()).containsOnly("no-replica", "no-recent-restore-point");
                surviveCrashDuringTransactions(mail);
                clearAdvice(replica);
                assertKeptOut(SHOP, HR);
                assertKeptOut(HR, SHOP);
                TEAMS.forEach(this::assertEachItemConfirmedOnce);
            }
        }
    }

    /** Creates what the page takes for granted. The variables answer the commands' prompts. */
    private void prepare() throws IOException, SQLException {
        TestSchema root = rootOf(primary);
        root.execute("GRANT ALL ON reprise.* TO broker IDENTIFIED BY 'broker-password'");
        for (Team team : TEAMS) {
            root.execute("CREATE DATABASE " + team.name());
            root.execute("CREATE TABLE " + team.name() + ".work (item VARCHAR(40))");
            root.execute("GRANT ALL ON %1$s.* TO %1$s IDENTIFIED BY 'team-password'".formatted(team.name()));
            ShrinkWrap.create(WebArchive.class)
                    .addClasses(TeamWork.class, team.bean())
                    .as(ZipExporter.class)
                    .exportTo(folder.resolve(team.name() + ".war").toFile());
        }
        root.execute("GRANT EXECUTE ON reprise.* TO shop");
        ShippedServer.unpackInto(folder.resolve("wildfly"));
        shell = new PageShell(folder)
                .withDatabase(primary)
                .withPrograms(new UnpackedArchive(folder).folder())
                .with(Map.of(
                        "JBOSS_HOME",
                        folder.resolve("wildfly").toString(),
                        "JAVA_OPTS",
                        "",
                        "JDK_JAVA_OPTIONS",
                        "-XX:TieredStopAtLevel=1",
                        "REPRISE_URL",
                        ShippedServer.HTTP_URI.toString(),
                        "REPRISE_USER",
                        Installation.USER,
                        "REPRISE_PASSWORD",
                        PASSWORD,
                        "REPRISE_DB_PASSWORD",
                        "broker-password",
                        "REPRISE_DATASOURCE_PASSWORD",
                        "team-password"));
    }

    private PageShell.Running startWildFly(MailService mail) throws IOException {
        return shell.start(String.join(
                " ",
                "$JBOSS_HOME/bin/standalone.sh -c standalone-full.xml",
                "-Djboss.socket.binding.port-offset=" + ShippedServer.PORT_OFFSET,
                "-D" + TeamWork.MAIL_URL + "=" + mail.url(),
                "| tee '"
                        + Files.createDirectories(Path.of("target", "it"))
                                .resolve("production-page.log")
                                .toAbsolutePath()
                        + "'"));
    }

    /** Runs a block with this test's addresses. Its MariaDB calls the administrator {@code reprise}, so the broker has another user. */
    private void follow(String text) throws InterruptedException {
        String controller = " --controller=127.0.0.1:" + ShippedServer.MANAGEMENT_PORT;
        System.out.println(shell.run(PAGE.commands(text)
                .replace("db:3306", "127.0.0.1:" + primary.port())
                .replace("server install", "server install --db-user broker" + controller)
                .replace("server datasource", "server datasource" + controller)
                .replace("add-user.sh", "add-user.sh -p " + PASSWORD)
                .replace("jboss-cli.sh", "jboss-cli.sh --timeout=60000" + controller)));
    }

    private void surviveOutage(MailService mail) throws IOException {
        send(BATCH);
        for (Team team : TEAMS) {
            eventually()
                    .untilAsserted(() -> assertThat(team.cli()
                                    .run("queue show " + team.queue(), "--vpn", team.vpn())
                                    .ok())
                            .contains("consumer-paused"));
        }
        mail.start();
        awaitRows(rootOf(primary));
    }

    /** The stalled service holds a transaction of each team open, with its row inserted. */
    private void surviveCrashDuringTransactions(MailService mail) throws IOException {
        mail.stall();
        send(1);
        eventually().until(() -> mail.stalledRequests() >= TEAMS.size());
        primary.kill();
        mail.stop();
        mail.start();
        primary.start();
        awaitRows(rootOf(primary));
    }

    private void clearAdvice(EmbeddedMariaDb replica) throws IOException, SQLException, InterruptedException {
        eventually().until(() -> rootOf(primary).column("XA RECOVER"), List::isEmpty);
        follow("--all-databases");
        new PageShell(folder)
                .withDatabase(replica)
                .run(PAGE.commands("START SLAVE")
                        .replace("'db1'", "'127.0.0.1', MASTER_SSL = 0, MASTER_PORT = " + primary.port()));
        TestSchema copy = new TestSchema(replica.jdbcUrl(), primary.user(), primary.password());
        send(BATCH);
        awaitRows(copy);

        primary.stop();
        primary.start();
        // This MariaDB creates its user at each start, and would wait for the replica before it accepts connections.
        rootOf(primary).execute("SET GLOBAL " + String.join(", GLOBAL ", options("AFTER_SYNC")));
        eventually().untilAsserted(() -> assertThat(advice()).containsOnly("no-recent-restore-point"));

        send(BATCH);
        awaitRows(copy);
        follow("restore-point");
        assertThat(advice()).isEmpty();
    }

    private static void assertKeptOut(Team team, Team other) {
        String vpn = " --vpn " + other.vpn();
        for (String command : List.of(
                "consume confirmations --timeout 1s",
                "queue browse confirmations",
                "queue purge confirmations --yes",
                "replay start " + other.queue() + " --from beginning --yes",
                "publish --queue " + other.queue())) {
            Cli.Result result = team.cli().pipe("foreign", command + vpn);
            assertThat(result.exitCode()).as("%s: %s", command, result).isEqualTo(DENIED);
        }
    }

    private void assertEachItemConfirmedOnce(Team team) {
        String vpn = " --vpn " + team.vpn();
        assertThat(team.cli().run("dead list " + team.queue() + " --json" + vpn).ok())
                .isEqualToIgnoringWhitespace("[]");
        assertThat(team.broker().depth("confirmations")).isEqualTo(sent);
        assertThat(team.cli()
                        .run("consume confirmations --count " + sent + vpn)
                        .ok()
                        .lines())
                .containsExactlyInAnyOrderElementsOf(team.items(0, sent));
    }

    private void send(int count) {
        for (Team team : TEAMS) {
            team.cli()
                    .pipe(
                            String.join("\n", team.items(sent, sent + count)),
                            "publish --queue " + team.queue() + " --vpn " + team.vpn())
                    .ok();
        }
        sent += count;
    }

    private void awaitRows(TestSchema server) {
        for (Team team : TEAMS) {
            eventually()
                    .untilAsserted(() -> assertThat(server.column("SELECT item FROM " + team.name() + ".work"))
                            .containsExactlyInAnyOrderElementsOf(team.items(0, sent)));
            team.broker().awaitDrained(team.queue(), LIMIT);
        }
    }

    /** Returns the names of the advice for both VPNs. */
    private static List<String> advice() {
        Cli administrator = Cli.at(ShippedServer.HTTP_URI, Installation.USER, PASSWORD);
        List<String> reports = TEAMS.stream()
                .map(team ->
                        administrator.run("status --json --vpn " + team.vpn()).out())
                .toList();
        assertThat(reports).allMatch(report -> report.contains("\"advice\""));
        return ADVICE.matcher(reports.toString())
                .results()
                .map(name -> name.group(1))
                .toList();
    }

    private MariaDbSettings serverSettings(String host) {
        return withOptions(MariaDbSettings.kept(folder.resolve(host)), "log_bin");
    }

    /** Returns the lines of the page's option file that has this text. */
    private static List<String> options(String text) {
        return PAGE.code("ini", text).lines().skip(1).toList();
    }

    private static MariaDbSettings withOptions(MariaDbSettings settings, String text) {
        MariaDbSettings result = settings;
        for (String line : options(text)) {
            result = result.with("--" + line.replace(" ", ""));
        }
        return result;
    }

    private static TestSchema rootOf(EmbeddedMariaDb server) {
        return new TestSchema(server.jdbcUrl(), server.user(), server.password());
    }

    private static ConditionFactory eventually() {
        return await().atMost(LIMIT).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(500));
    }
}
