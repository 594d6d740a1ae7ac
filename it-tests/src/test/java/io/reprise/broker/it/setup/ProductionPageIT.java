package io.reprise.broker.it.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.database.MariaDbSettings;
import io.reprise.broker.it.manual.ManualPage;
import io.reprise.broker.it.manual.PageShell;
import io.reprise.broker.it.process.FileTree;
import io.reprise.broker.it.shop.MailService;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.TestSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionFactory;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/production.md from a stock WildFly to two teams' applications, which then meet each other's faults, an outage, and the loss of the database. */
@Tag("system")
class ProductionPageIT {
    private static final ManualPage PAGE = ManualPage.named("production.md");
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Pattern ADVICE = Pattern.compile("\"adviceName\": ?\"([^\"]+)\"");
    private static final String PASSWORD = Installation.PASSWORD;
    private static final int BATCH = 5;
    private static final Duration REQUEST_PACE = Duration.ofMillis(40);

    private static final Properties ORIGINAL_PROPERTIES =
            (Properties) System.getProperties().clone();
    private static final List<Team> TEAMS = List.of(Team.values());

    @TempDir
    Path folder = Path.of("");

    private final List<String> webRequests = new ArrayList<>();
    private EmbeddedMariaDb primary;
    private PageShell shell;
    private int sent;

    /** The server must have the version of the page's tools. */
    @BeforeAll
    static void useTheSystemsMariaDb() {
        System.setProperty("reprise.test.mariadb", PageShell.SYSTEM_MARIADB);
    }

    @AfterAll
    static void restoreProperties() {
        System.setProperties(ORIGINAL_PROPERTIES);
    }

    @Test
    void twoTeamsSurviveFailuresAndStayApart() throws Exception {
        assertThat(PAGE.code("cli")).isEmpty();
        assertThat(PAGE.code("sh").stream().flatMap(String::lines))
                .filteredOn(line -> line.contains("jboss-cli"))
                .allMatch(line -> line.matches(".*--command='deploy \\w+\\.war'"));
        try (EmbeddedMariaDb replica = EmbeddedMariaDb.start(withOptions(serverSettings("db2"), options("server_id")));
                EmbeddedMariaDb database = EmbeddedMariaDb.start(serverSettings("db1"));
                MailService mail = new MailService()) {
            primary = database;
            prepare();
            follow("server install");
            LocalDateTime intact;
            try (PageShell.Running server = startWildFly(mail)) {
                awaitReady(server);
                follow("deploy shop.war");
                follow("deploy hr.war");

                surviveOutage(mail);
                TeamFaults.assertEachStaysInItsVpn();
                assertThat(server.output()).containsOnlyOnce("Starting deployment of \"shop.war\"");
                assertThat(advice()).containsOnly("no-replica", "no-recent-restore-point");
                surviveCrashDuringTransactions(mail);
                clearAdvice(replica);
                intact = loseTheDatabase();
            }
            rollForward(intact, mail);
        }
    }

    /** Creates what the page takes for granted. The variables answer the commands' prompts. */
    private void prepare() throws IOException, SQLException {
        TestSchema root = rootOf(primary);
        createUsers(root);
        for (Team team : TEAMS) {
            root.execute("CREATE DATABASE " + team.application());
            root.execute("CREATE TABLE " + team.application() + ".work (item VARCHAR(40))");
            WebArchive archive = ShrinkWrap.create(WebArchive.class).addClasses(TeamWork.class, team.bean);
            if (team == Team.HR) {
                archive.addClass(HireServlet.class);
            }
            archive.as(ZipExporter.class)
                    .exportTo(folder.resolve(team.application() + ".war").toFile());
        }

        root.execute("CREATE TABLE hr.request (item VARCHAR(40))");
        ShippedServer.unpackInto(folder.resolve("wildfly"));
        shell = new PageShell(folder)
                .withDatabase(primary)
                .withLongConnectTimeout()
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

    private static void createUsers(TestSchema root) throws SQLException {
        root.execute("GRANT ALL ON reprise.* TO broker IDENTIFIED BY 'broker-password'");
        root.execute(PAGE.code("sql", "BINLOG ADMIN").strip().replace("reprise", "broker"));
        for (Team team : TEAMS) {
            root.execute("GRANT ALL ON %1$s.* TO %1$s IDENTIFIED BY 'team-password'".formatted(team.application()));
        }
        root.execute("GRANT EXECUTE ON reprise.* TO shop");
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
                .replace("server install", "server install" + controller)
                .replace("--db-user reprise", "--db-user broker")
                .replace("server datasource", "server datasource" + controller)
                .replaceAll("a-Password-of-\\w+-1", PASSWORD)
                .replace("jboss-cli.sh", "jboss-cli.sh" + controller)));
    }

    private void surviveOutage(MailService mail) throws IOException {
        sendUntilPaused(Team.SHOP);
        TeamFaults.assertConcernsOnly(Team.SHOP, "activation-paused");
        sendUntilPaused(Team.HR);
        sent += BATCH;
        mail.start();
        awaitRows(rootOf(primary));
    }

    private void sendUntilPaused(Team team) {
        send(team, BATCH);
        eventually()
                .untilAsserted(() ->
                        assertThat(team.run("queue show " + team.queue).ok()).contains("consumer-paused"));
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

    private void clearAdvice(EmbeddedMariaDb replica) throws Exception {
        follow("GRANT REPLICATION");
        followUnderLoad("backup.tmp");
        new PageShell(folder).restoreFiles(replica, PAGE.commands("--copy-back"));
        new PageShell(folder)
                .withDatabase(replica)
                .run(PAGE.commands("START SLAVE").replace("'db1'", "'127.0.0.1', MASTER_PORT = " + primary.port()));
        send(BATCH);
        awaitRows(rootOf(replica));

        primary.stop();
        primary.start();
        // This MariaDB creates its user at each start, and would wait for the replica before it accepts connections.
        rootOf(primary).execute("SET GLOBAL " + String.join(", GLOBAL ", options("AFTER_SYNC")));
        eventually().untilAsserted(() -> assertThat(advice()).containsOnly("no-recent-restore-point"));

        send(BATCH);
        awaitRows(new TestSchema(replica.jdbcUrl(), primary.user(), primary.password()));

        followUnderLoad("backup.tmp", "--application shop.war", "--application hr.war");
        assertThat(advice()).isEmpty();
    }

    /** Both teams' beans work meanwhile, and HR's messages come from web requests. Each block is followed by a new binary log. */
    private void followUnderLoad(String... texts) throws Exception {
        FutureTask<Boolean> commands = new FutureTask<>(() -> {
            for (String text : texts) {
                follow(text);
                rootOf(primary).execute("FLUSH BINARY LOGS");
            }
            return true;
        });
        RepriseClient shop = Team.SHOP.broker();
        new Thread(commands, "checklist").start();
        do {
            shop.sendToQueue(Team.SHOP.queue, Team.SHOP.item(sent));
            String hire = Team.HR.item(sent++);
            ShippedServer.HTTP_URI
                    .resolve("/hr/hire?" + hire)
                    .toURL()
                    .openStream()
                    .close();
            webRequests.add(hire);
            LockSupport.parkNanos(REQUEST_PACE.toNanos());
        } while (!commands.isDone());
        commands.get();
    }

    /** Both teams lose their rows and confirmations by mistake, and then the data folder is lost. Returns a time before that. */
    private LocalDateTime loseTheDatabase() throws SQLException, IOException {
        send(BATCH);
        awaitRows(rootOf(primary));
        LocalDateTime intact = LocalDateTime.now(ZoneOffset.UTC).withNano(0).plusSeconds(1);
        await().until(() -> LocalDateTime.now(ZoneOffset.UTC).isAfter(intact));
        for (Team team : TEAMS) {
            assertEachItemConfirmedOnce(team);
            rootOf(primary).execute("DELETE FROM " + team.application() + ".work");
        }
        primary.kill();
        FileTree.delete(folder.resolve("db1"));
        return intact;
    }

    private void rollForward(LocalDateTime time, MailService mail) throws Exception {
        ManualPage backup = ManualPage.named("backup.md");
        FileTree.copy(folder.resolve("db1-logs"), folder.resolve("binlogs"));
        try (EmbeddedMariaDb replacement =
                EmbeddedMariaDb.start(serverSettings("db3").onPort(primary.port()))) {
            new PageShell(folder).restoreFiles(replacement, backup.commands("--copy-back"));
            new PageShell(folder)
                    .withDatabase(replacement)
                    .with(Map.of("TZ", "UTC"))
                    .run(backup.commands("--stop-datetime")
                                    .replace(
                                            "2026-03-14 10:29:00",
                                            time.format(DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss")))
                            + backup.commands("UPDATE reprise.vpn"));
            try (PageShell.Running server = startWildFly(mail)) {
                awaitReady(server);
                send(BATCH);
                awaitRows(rootOf(replacement));
                TEAMS.forEach(this::assertEachItemConfirmedOnce);
                assertThat(server.output()).contains("VPN 'default' was restored", "VPN 'hr' was restored");
            }
        }
    }

    private static void awaitReady(PageShell.Running server) {
        eventually().untilAsserted(() -> assertThat(server.output()).contains("WFLYSRV0025"));
        Installation.client().awaitReady(LIMIT);
    }

    private void assertEachItemConfirmedOnce(Team team) {
        String vpn = " --vpn " + team.vpn;
        assertThat(team.cli().run("dead list " + team.queue + " --json" + vpn).ok())
                .isEqualToIgnoringWhitespace("[]");
        assertThat(team.broker().depth("confirmations")).isEqualTo(sent);
        assertThat(team.cli()
                        .run("consume confirmations --count " + sent + vpn)
                        .ok()
                        .lines())
                .containsExactlyInAnyOrderElementsOf(team.items(0, sent));
    }

    private void send(int count) {
        TEAMS.forEach(team -> send(team, count));
        sent += count;
    }

    private void send(Team team, int count) {
        team.cli()
                .pipe(
                        String.join("\n", team.items(sent, sent + count)),
                        "publish --queue " + team.queue + " --vpn " + team.vpn)
                .ok();
    }

    private void awaitRows(TestSchema server) {
        eventually()
                .ignoreExceptionsInstanceOf(SQLException.class)
                .untilAsserted(() -> assertThat(server.column("SELECT item FROM hr.request"))
                        .containsExactlyInAnyOrderElementsOf(webRequests));
        for (Team team : TEAMS) {
            eventually()
                    .untilAsserted(() -> assertThat(server.column("SELECT item FROM " + team.application() + ".work"))
                            .containsExactlyInAnyOrderElementsOf(team.items(0, sent)));
            team.broker().awaitDrained(team.queue, LIMIT);
        }
    }

    /** Returns the names of the advice for both VPNs. */
    private static List<String> advice() {
        Cli administrator = Cli.at(ShippedServer.HTTP_URI, Installation.USER, PASSWORD);
        List<String> reports = TEAMS.stream()
                .map(team ->
                        administrator.run("status --json --vpn " + team.vpn).out())
                .toList();
        assertThat(reports).allMatch(report -> report.contains("\"advice\""));
        return ADVICE.matcher(reports.toString())
                .results()
                .map(name -> name.group(1))
                .toList();
    }

    private MariaDbSettings serverSettings(String host) throws IOException {
        String logs = Files.createDirectory(folder.resolve(host + "-logs")).toString();
        return withOptions(
                MariaDbSettings.kept(folder.resolve(host)),
                options("log_bin").stream()
                        .map(line -> line.replace("/var/log/mysql", logs))
                        .toList());
    }

    /** Returns the lines of the page's option file that has this text. */
    private static List<String> options(String text) {
        return PAGE.code("ini", text).lines().skip(1).toList();
    }

    private static MariaDbSettings withOptions(MariaDbSettings settings, List<String> options) {
        MariaDbSettings result = settings;
        for (String line : options) {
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
