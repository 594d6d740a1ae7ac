package io.reprise.broker.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.portable.app.GreetingServlet;
import io.reprise.broker.it.portable.app.OwnFactoryServlet;
import io.reprise.broker.it.server.WildFlyHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.exporter.ExplodedExporter;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The packaged {@code reprise migrate check} on variations of WildFly's own configuration. It needs no server. */
class MigrateCheckIT {
    private static final String LAST_QUEUE = "<jms-queue name=\"DLQ\" entries=\"java:/jms/queue/DLQ\"/>";

    @TempDir
    Path folder;

    private String configuration;

    @BeforeEach
    void readStockConfiguration(@TempDir Path base) throws IOException {
        Path copy = Files.createDirectories(base.resolve("configuration")).resolve("standalone-full.xml");
        WildFlyHome.fromBuild().copyFullProfileTo(base);
        configuration = Files.readString(copy);
    }

    private void add(String elements) {
        replace(LAST_QUEUE, LAST_QUEUE + elements);
    }

    private void replace(String text, String replacement) {
        assertThat(configuration).contains(text);
        configuration = configuration.replace(text, replacement);
    }

    private Cli.Result check(String... arguments) throws IOException {
        Path file = Files.writeString(folder.resolve("standalone-full.xml"), configuration);
        return new Cli()
                .with("RETRY_DELAY", "250")
                .run(
                        "migrate check",
                        Stream.concat(Stream.of(file.toString()), Stream.of(arguments))
                                .toArray(String[]::new));
    }

    private static List<String> problems(Cli.Result result) {
        assertThat(result.exitCode()).as(result.err()).isEqualTo(7);
        return result.out()
                .lines()
                .filter(line -> line.startsWith("PROBLEM "))
                .map(line -> line.substring(8))
                .toList();
    }

    @Test
    void stockConfigurationIsSafe() throws IOException {
        assertThat(check().ok())
                .contains("queue ExpiryQueue", "queue DLQ", "NOTE queues DLQ and ExpiryQueue", "permission=consume")
                .containsPattern("jms-queue +remove-message +reprise message delete QUEUE ID")
                .containsOnlyOnce("NOTE")
                .endsWith("The move is safe.\n");
    }

    @Test
    void settingsAreListedWithTheirSourcesAndExpressionsAreResolved() throws IOException {
        add("""
                <jms-queue name="orders" entries="java:/orders"/>
                <address-setting name="jms.queue.orders" max-delivery-attempts="${attempts}"
                    redelivery-delay="${missing,env.RETRY_DELAY}" redelivery-multiplier="${factor:${other:1.5}}"/>
                """);

        assertThat(check().failed(2)).contains("${attempts} has no value", "-Dattempts=VALUE");
        assertThat(check("-Dattempts=3").ok().replaceAll(" +", " "))
                .contains(
                        "maxRedelivery=3 address-setting jms.queue.orders",
                        "redeliveryDelayInitialInterval=250 ",
                        "redeliveryDelayMultiplier=150 ",
                        "expiryMsgQueue=ExpiryQueue address-setting #");
    }

    @Test
    void partsOfTheServerThatDoNotCarryOverAreProblems() throws IOException {
        add("""
                <security-setting name="activemq.management"><role name="ops" manage="true"/></security-setting>
                <address-setting name="jms.queue.DLQ" expiry-delay="1000"/>
                <remote-acceptor name="netty" socket-binding="messaging"/>
                <cluster-connection name="all" address="jms" connector-name="http-connector"/>
                <bridge name="out" queue-name="jms.queue.ExpiryQueue"/>
                <connection-factory name="Named" entries="java:/Named" connectors="in-vm" client-id="me"/>
                <connection-factory name="Plain" entries="java:/Plain" connectors="in-vm"/>
                """);
        replace("elytron-domain=\"ApplicationDomain\"", "elytron-domain=\"Other\"");
        Files.writeString(
                folder.resolve("application-roles.properties"),
                "ann=guest\nbob = ops, guest\ncyd=guest,reprise-client\n");

        Cli.Result result = check();

        assertThat(problems(result))
                .containsExactlyInAnyOrder(
                        "security: elytron-domain=Other",
                        "address-setting jms.queue.DLQ: defaultTtl=1000",
                        "remote-acceptor netty",
                        "cluster-connection all",
                        "bridge out",
                        "connection-factory Named: client-id");
        assertThat(result.out())
                .contains(
                        "NOTE security-setting: users ann, bob\n",
                        "NOTE security-setting activemq.management: manage of role ops",
                        "management messages of bob:");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void annotationsAndDescriptorsAreFoundInNestedArchives(boolean exploded) throws IOException {
        WebArchive war = ShrinkWrap.create(WebArchive.class, "web.war")
                .addClasses(OwnFactoryServlet.class, GreetingServlet.class)
                .addAsWebInfResource("portable/invoices-jms.xml", "invoices-jms.xml")
                .addAsWebInfResource(new StringAsset("""
                        <ejb-jar><enterprise-beans><message-driven><ejb-name>Mailer</ejb-name>
                          <activation-config><activation-config-property>
                            <activation-config-property-name>user</activation-config-property-name>
                            <activation-config-property-value>ann</activation-config-property-value>
                          </activation-config-property></activation-config>
                          <jms-destination><name>java:/mail</name><interface-name>jakarta.jms.Queue</interface-name>
                            <destination-name>mail</destination-name>
                            <property><name>durable</name><value>false</value></property>
                          </jms-destination>
                        </message-driven></enterprise-beans></ejb-jar>
                        """), "ejb-jar.xml");
        EnterpriseArchive ear =
                ShrinkWrap.create(EnterpriseArchive.class, "shop.ear").addAsModule(war);
        if (exploded) {
            ear.as(ExplodedExporter.class).exportExploded(folder.toFile());
        } else {
            ear.as(ZipExporter.class).exportTo(folder.resolve("shop.ear").toFile());
        }

        Cli.Result result = check(folder.resolve("shop.ear").toString());

        assertThat(problems(result))
                .hasSize(3)
                .contains("bean Mailer: user=ann", "jms-queue mail: durable=false")
                .anyMatch(problem -> problem.startsWith("connection factory definition java:"));
        assertThat(result.out())
                .contains("queue Greetings (", "queue Invoices (", "topic shop_web_web_java:app/topic/news (")
                .containsPattern("File: .*shop.ear!?/web.war!?/WEB-INF/classes/.*/OwnFactoryServlet.class");
    }

    @Test
    void unreadableInputIsAUsageErrorThatNamesTheCause() throws IOException {
        Path text = Files.writeString(folder.resolve("app.war"), "not an archive");

        assertThat(check(text.toString()).failed(2)).contains("app.war", "not a readable archive");
        assertThat(check("missing.ear").failed(2)).contains("missing.ear", "does not exist");
        add("<address-setting name=\"x\" redelivery-delay=\"1s\"/>");
        assertThat(check().failed(2)).contains("redelivery-delay of address-setting 'x' is '1s'");
        configuration = "<domain/>";
        assertThat(check().failed(2)).contains("root element is <domain>");
        configuration = "<server>";
        assertThat(check().failed(2)).contains("invalid XML in line 1");
    }
}
