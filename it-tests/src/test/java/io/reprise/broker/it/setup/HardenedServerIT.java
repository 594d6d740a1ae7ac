package io.reprise.broker.it.setup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.TestSchema;
import io.reprise.broker.model.spi.management.ServerHook;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.awaitility.core.ThrowingRunnable;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Installs on a stopped WildFly with management RBAC and without a console log, and asks {@code reprise status} about it. */
@Tag("system")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HardenedServerIT {
    private static final Cli CLI = Cli.at(ShippedServer.HTTP_URI, Installation.USER, Installation.PASSWORD);
    private static final RepriseClient BROKER = Installation.client();
    private static final String MODULES = "modules/system/layers/base/";
    private static final String FILE_HANDLER = "<handler name=\"FILE\"/>";
    private static final String CONSOLE_HANDLER = "<handler name=\"CONSOLE\"/>";

    private static ShippedServer server;

    @BeforeAll
    static void install(@TempDir Path folder) throws IOException {
        server = ShippedServer.unpack();
        ShippedServer.editConfiguration("provider=\"simple\"", "provider=\"rbac\"");
        ShippedServer.editConfiguration(CONSOLE_HANDLER, "");
        String stockIdentifier = server.nodeIdentifier();
        new UnpackedArchive(folder).install(server, TestSchema.create()).assertSuccess();

        // ShippedServer itself waits for a line on the console.
        ShippedServer.editConfiguration(FILE_HANDLER, FILE_HANDLER + CONSOLE_HANDLER);
        ShippedServer.editConfiguration(server.nodeIdentifier(), stockIdentifier);
        ShippedServer.editConfiguration("periodicRecoveryPeriod:10}", "periodicRecoveryPeriod:120}");
        ShippedServer.editConfiguration("<max-pool-size>50<", "<max-pool-size>5<");
        addDataSources(TestSchema.create());
        server.run(folder, "add-user.sh", "-a", "-u", "till", "-p", Installation.PASSWORD, "-g", "guest")
                .assertSuccess();
        start();
        BROKER.createQueue("careless", Map.of("accessType", "non-exclusive"));
        try (ServerManagement management = ShippedServer.management()) {
            management.deploy(
                    ShrinkWrap.create(WebArchive.class, "careless.war").addClass(CarelessBean.class));
        }
    }

    private static void addDataSources(TestSchema schema) throws IOException {
        ShippedServer.editConfiguration("<drivers>", """
                <xa-datasource jndi-name="java:/Careless" pool-name="Careless">
                  <xa-datasource-property name="Url">%s</xa-datasource-property>
                  <xa-datasource-class>org.mariadb.jdbc.MariaDbDataSource</xa-datasource-class>
                  <driver>reprise-mariadb-driver.jar</driver>
                  <security user-name="%s" password="%s"/>
                </xa-datasource>
                <drivers>""".formatted(schema.jdbcUrl(), schema.user(), schema.password()));
        ShippedServer.editConfiguration(
                "</extensions>", "<extension module=\"org.wildfly.extension.datasources-agroal\"/></extensions>");
        ShippedServer.editConfiguration(
                "</profile>", "<subsystem xmlns=\"urn:jboss:domain:datasources-agroal:2.0\"/></profile>");
    }

    private static void start(String... options) {
        server.start("", options);
        BROKER.awaitReady(Duration.ofMinutes(1));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void aGuestHasExactlyTheRightsOfTheSecuritySettings() {
        String url = "tcp://" + ShippedServer.HTTP_URI.getAuthority() + "?httpUpgradeEnabled=true&useEpoll=false";
        BROKER.createQueue("sales", Map.of());

        try (var factory = new ActiveMQConnectionFactory(url);
                JMSContext guest = factory.createContext("till", Installation.PASSWORD)) {
            guest.createProducer().send(guest.createQueue("jms.queue.sales"), "one");

            assertThat(BROKER.depth("sales")).isOne();
            assertThatThrownBy(() -> guest.createSharedDurableConsumer(guest.createTopic("jms.topic.news"), "kept"))
                    .hasMessageContaining("create-durable-queue");
        }
    }

    @Test
    void aFactoryOfArtemisRaisesDestinationSplit() {
        eventually(() -> assertThat(status()).contains("destination-split", "careless.war sends to Artemis"));
    }

    @Test
    void theRealPoolLimitsTheVpns() {
        assertThatThrownBy(() -> BROKER.createVpn("second")).hasMessageContaining("the pool of 5 ");
    }

    @Test
    void everyHookIsCheckedAndWorks() {
        eventually(() -> assertThat(ModelNode.fromJSONString(
                                Installation.get("SEMP/v2/monitor/diagnostics").body())
                        .get("data", "serverHooks")
                        .asPropertyList())
                .extracting(hook -> hook.getName() + " " + hook.getValue().asString())
                .containsExactlyInAnyOrderElementsOf(Stream.of(ServerHook.values())
                        .map(hook -> hook.slug() + " ok")
                        .toList()));
        assertThat(ShippedServer.HOME.resolve("standalone/log/server.log"))
                .content(ISO_8859_1)
                .doesNotContain("server-hook-failed", "WFLYCTL0013");
    }

    @Test
    void statusAdvisesWithoutFailing() {
        BROKER.sendToQueue("careless", "one");
        BROKER.awaitDrained("careless", Duration.ofSeconds(30));

        assertThat(CLI.run("status").ok())
                .contains(
                        "no-replica",
                        "default-node-identifier",
                        "no-replay-log",
                        "no-outage-settings",
                        "no-delivery-limit",
                        "java:/Careless: It lacks validate-on-match",
                        "java:/Careless: It has 20 connections for 70 sessions",
                        "CarelessBean: Its pool has 64 instances for 70 sessions",
                        "every 120 s")
                .doesNotContain("ExampleDS", "RepriseDS", "not-checked", "async-prepare");
        assertThat(ModelNode.fromJSONString(CLI.run("status --json").ok())
                        .get("advice")
                        .asList())
                .extracting(advice -> advice.get("adviceName").asString())
                .contains("datasource-unvalidated", "datasource-too-small", "bean-pool-too-small", "slow-xa-recovery");
    }

    /** Runs last, because it restarts the server. */
    @Test
    @Order(Integer.MAX_VALUE)
    void statusFollowsAServerWithOtherInternalsAndSettings() throws IOException {
        server.close();
        renameMember(
                MODULES + "org/jboss/jts",
                "com/arjuna/.*/jta/transaction/arjunacore/TransactionImple",
                "_rollbackOnlyCallerStacktrace");
        renameMember(MODULES + "io/undertow/core", ".*/Http2ServerConnection", "channel");
        renameMember(MODULES + "org/apache/activemq/artemis/main", ".*/artemis/core/.*", "deleteFromCache");
        renameMember(MODULES + "org/wildfly/security/elytron-base", ".*/LdapSecurityRealm", "filterName");
        renameMember("standalone/data/content", ".*org/mariadb/.*", "getConf");
        ShippedServer.removeFromConfiguration(
                "(?s)<subsystem xmlns=\"urn:jboss:domain:(jmx[^>]*>.*?</subsystem>|sar[^>]*>)");

        start(
                "-DRecoveryEnvironmentBean.periodicRecoveryPeriod=10",
                "-Djboss.tx.node.id=own",
                "-DCoordinatorEnvironmentBean.asyncPrepare=true",
                "-Dreprise.outageExceptions=java.net.SocketException");
        BROKER.changeQueue("careless", Map.of("maxRedelivery", 5));

        eventually(() -> assertThat(CLI.run("status").ok())
                .contains("server-hook-failed", "rollback-caller", "_rollbackOnlyCallerStacktrace", "setRollbackOnly")
                .contains("http2-connection", "destination-split", "bean-pool-too-small", "async-prepare")
                .doesNotContain(
                        "slow-xa-recovery", "default-node-identifier", "no-outage-settings", "no-delivery-limit"));
        eventually(() -> assertThat(status())
                .contains("deleteFromCache", "ldap-realm", "filterName", "mariadb-driver", "getConf"));
        assertThat(BROKER.alarms("server-hook-failed")).hasSize(5);

        BROKER.sendToQueue("careless", CarelessBean.OUTAGE);
        eventually(() -> assertThat(status())
                .containsPattern("adapter +DOWN +\\S+CarelessBean#1: paused: ")
                .doesNotContain("\"detail\""));
    }

    /** Renames a field or method in this server's copy of some jars, as a later version might. */
    private static void renameMember(String folder, String classRegex, String member) throws IOException {
        String length = "\0" + (char) member.length();
        for (Path jar : list(ShippedServer.HOME.resolve(folder), ".*(\\.jar|/content)")) {
            // A module's jar is a hard link into the distribution.
            byte[] shipped = Files.readAllBytes(jar);
            if (!new String(shipped, ISO_8859_1).startsWith("PK")) {
                continue;
            }
            Files.delete(jar);
            try (FileSystem zip = FileSystems.newFileSystem(Files.write(jar, shipped))) {
                for (Path file : list(zip.getPath("/"), "/" + classRegex + "(\\$.*)?\\.class")) {
                    String bytes = Files.readString(file, ISO_8859_1);
                    if (bytes.contains(length + member)) {
                        Files.writeString(
                                file,
                                bytes.replace(length + member, length + member.toUpperCase(Locale.ROOT)),
                                ISO_8859_1);
                    }
                }
            }
        }
    }

    private static List<Path> list(Path folder, String regex) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().matches(regex) && Files.isRegularFile(file))
                    .toList();
        }
    }

    private static String status() {
        return CLI.run("status").out();
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(assertion);
    }
}
