package io.reprise.broker.cli.migrate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Single changes to a configuration that is safe. {@code MigrateCheckIT} runs the packaged command on WildFly's own. */
class MigrationCheckTest {
    private static final String SAFE = """
            <server xmlns="urn:jboss:domain:20.0">
              <system-properties></system-properties>
              <socket-binding-group><outbound-socket-binding name="far"/></socket-binding-group>
              <profile>
                <subsystem xmlns="urn:jboss:domain:jaxrs:5.0"/>
                <subsystem xmlns="urn:jboss:domain:jpa:1.1"/>
                <subsystem xmlns="urn:jboss:domain:weld:5.0"/>
                <subsystem xmlns="urn:jboss:domain:ee:6.0">
                  <default-bindings jms-connection-factory="java:jboss/DefaultJMSConnectionFactory"/>
                </subsystem>
                <subsystem xmlns="urn:jboss:domain:ejb3:10.0">
                  <mdb><bean-instance-pool-ref pool-name="mdb-strict-max-pool"/></mdb>
                </subsystem>
                <subsystem xmlns="urn:jboss:domain:undertow:14.0">
                  <server name="default-server"><http-listener name="default"/><https-listener name="https"/></server>
                  <application-security-domains><application-security-domain name="other"/></application-security-domains>
                </subsystem>
                <subsystem xmlns="urn:jboss:domain:messaging-activemq:17.0">
                  <!--subsystem-->
                  <server name="default">
                    <address-setting name="#" max-delivery-attempts="${attempts:10}"/>
                    <in-vm-connector name="in-vm" server-id="0"/>
                    <http-acceptor name="http-acceptor" http-listener="default"/>
                    <http-acceptor name="http-acceptor-throughput" http-listener="default">
                      <param name="batch-delay" value="50"/><param name="direct-deliver" value="false"/>
                    </http-acceptor>
                    <jms-queue name="orders" entries="java:/orders"/>
                    <connection-factory name="InVmConnectionFactory" entries="java:/ConnectionFactory" connectors="in-vm"/>
                    <pooled-connection-factory name="activemq-ra" connectors="in-vm"
                        entries="java:/JmsXA java:jboss/DefaultJMSConnectionFactory"/>
                    <!--more-->
                  </server>
                </subsystem>
              </profile>
            </server>
            """;

    @TempDir
    Path folder;

    private Report check(String configuration, Map<String, String> properties, Path... applications) {
        return new MigrationCheck(folder.resolve("standalone.xml"), properties, name -> Optional.empty())
                .run(configuration.getBytes(StandardCharsets.UTF_8), List.of(applications));
    }

    private List<String> problems(String configuration, Path... applications) {
        return check(configuration, Map.of(), applications).problems().stream()
                .map(problem -> problem.finding().subject())
                .toList();
    }

    @Test
    void aDeserializationListOfAStockFactoryCarriesOver() {
        assertThat(problems(SAFE.replace("name=\"activemq-ra\"", "name='activemq-ra' deserialization-block-list='a'")))
                .isEmpty();
    }

    @Test
    void byteOrderMarkAndWindowsLineEndsAreAccepted() {
        assertThat(problems("\uFEFF" + SAFE.replace("\n", "\r\n"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            domain:jpa | domain:mail | subsystem jpa
            name="other" | name="own" | application-security-domain other
            factory="java:jboss/ | factory="java:/ibm/ | default-bindings: jms-connection-factory
            java:/JmsXA | ${name:java:/JmsXA} | connection factory activemq-ra: entries
            <in-vm-connector | <remote-connector socket-binding="far" | connection factory activemq-ra: connectors
            <!--subsystem--> | <pooled-connection-factory name="activemq-ra" connectors="far"/> | connection factory activemq-ra: connectors
            <http-listener | <http-listener max-post-size="20000000" | http-listener default: max-post-size
            value="50" | value="5" | http-acceptor http-acceptor, http-acceptor http-acceptor-throughput
            <!--more--> | <jms-topic name="news.#" entries="java:/all"/> | jms-topic news.#: name
            <!--more--> | <queue name="jobs" address="jobs"/> | queue jobs
            <!--more--> | <queue name="copy" address="jms.queue.orders"/> | queue copy
            <!--more--> | </server><server name="two"><jms-queue name="orders"/> | address jms.queue.orders
            <!--more--> | <connection-factory name="f" connectors="http-connector" reconnect-attempts="-1" confirmation-window-size="1024" block-on-durable-send="false"/> | connection-factory f: block-on-durable-send=false
            <!--more--> | <management address="admin"/> | management: address=admin
            <!--more--> | <pooled-connection-factory name="f" connectors="in-vm" consumer-max-rate="2" producer-max-rate="-1"><inbound-config use-jndi="false"/></pooled-connection-factory> | pooled-connection-factory f: consumer-max-rate, pooled-connection-factory f: use-jndi
            <!--more--> | <legacy-connection-factory name="old"/> | legacy-connection-factory old
            <!--more--> | <connection-factory name="f" connectors="in-vm" deserialization-white-list="a"/> | connection-factory f: deserialization-white-list
            <!--more--> | <in-vm-connector name="c" server-id="1"/><connection-factory name="f" connectors="c"/> | connection-factory f: server-id=1
            <!--subsystem--> | <in-vm-connector name="c" server-id="0"/><pooled-connection-factory name="f" connectors="c"/> | pooled-connection-factory f: outside a server
            <!--subsystem--> | <jms-bridge name="b"><target connection-factory="ConnectionFactory" user="ann"/></jms-bridge> | target of jms-bridge b: user=ann
            """)
    void changeThatDoesNotCarryOverIsAProblem(String text, String replacement, String expected) {
        assertThat(String.join(", ", problems(SAFE.replace(text, replacement)))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mdb-strict-max-pool | own
            <https-listener name="https"/> | <!---->
            InVmConnectionFactory | Other
            factory="java:jboss/DefaultJMSConnectionFactory" | factory="java:/JmsXA"
            jms-connection-factory= | datasource=
            domain:20.0 | domain:community:20.0
            """)
    void changeThatTheSetUpAcceptsIsSafe(String text, String replacement) {
        assertThat(SAFE).contains(text);
        assertThat(problems(SAFE.replace(text, replacement))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            <mdb> | <mdb><resource-adapter-ref resource-adapter-name="wmq.rar"/> | default resource adapter wmq
            activemq:17.0 | activemq:14.0 | server version
            """)
    void changeThatNeedsNoActionIsANote(String text, String replacement, String expected) {
        Report report = check(SAFE.replace(text, replacement), Map.of());

        assertThat(report.problems()).isEmpty();
        assertThat(report.notes()).extracting(note -> note.finding().subject()).contains(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "19.0, messaging-activemq:13.1, or use a separate Reprise",
        "10.0, messaging-activemq:7.0, or use a separate Reprise",
        "10.0, messaging-activemq:6.0, a newer Artemis client",
        "1.7, messaging:1.4, a newer Artemis client"
    })
    void oldServerIsAProblemWithTheWayThatWorksForIt(String schema, String messaging, String fix) {
        String old = SAFE.replace("20.0", schema).replace("messaging-activemq:17.0", messaging);

        assertThat(problems(old)).containsExactly("server version: urn:jboss:domain:" + schema);
        assertThat(check(old, Map.of()).problems().get(0).finding().fix()).contains(fix, "artemis.md");
    }

    @ParameterizedTest
    @CsvSource({
        "WEB-INF/classes/org/jboss/as/quickstarts, shop.war",
        "WEB-INF/lib/own.jar/com/shop, own.jar",
        "WEB-INF/lib/spring-jms.jar/org/springframework/jms, spring-jms.jar",
        "WEB-INF/lib/log4j-core.jar/org/apache/logging,",
        "WEB-INF/lib/api.jar/javax/jms,"
    })
    void useOfJavaxIsReportedOncePerArchiveUnlessItIsOptional(String place, @Nullable String archive)
            throws IOException {
        Path classes = Files.createDirectories(folder.resolve("shop.war").resolve(place));
        Files.writeString(classes.resolve("Sender.class"), "Ljavax/jms/Queue;");
        Files.writeString(classes.resolve("Listener.class"), "javax/jms/MessageListener");

        assertThat(check(SAFE, Map.of(), folder).problems())
                .map(problem -> problem.finding().subject() + " in "
                        + Path.of(problem.file()).getFileName())
                .isEqualTo(archive == null ? List.of() : List.of("use of javax.jms in " + archive));
    }

    @Test
    void classThatReadsTheRedeliveredFlagIsANote() throws IOException {
        Path classes = Files.createDirectories(folder.resolve("shop.war/WEB-INF/classes"));
        Files.writeString(classes.resolve("OrderBean.class"), "getJMSRedelivered");
        Files.writeString(classes.resolve("MessageWrapper.class"), "getJMSRedelivered setJMSRedelivered");

        Report report = check(SAFE, Map.of(), folder);

        assertThat(report.problems()).isEmpty();
        assertThat(report.notes())
                .filteredOn(note -> note.finding().subject().equals("use of JMSRedelivered"))
                .map(note -> Path.of(note.file()).getFileName().toString())
                .containsExactly("OrderBean.class");
    }

    @Test
    void javaxTypeInADescriptorIsAProblem() throws IOException {
        Path descriptor = Files.writeString(
                folder.resolve("web.xml"),
                "<web-app><resource-ref><res-type>javax.jms.Queue</res-type></resource-ref></web-app>");

        assertThat(problems(SAFE, descriptor)).containsExactly("use of javax.jms");
    }

    @ParameterizedTest
    @CsvSource({"3, attempts, 3", "${attempts:3}, attempts, 5", "${attempts:3}, other, 3"})
    void configurationsPropertyReplacesThatOfTheCommandLine(String declared, String given, long expected) {
        String configuration = SAFE.replace(
                "<system-properties>",
                "<system-properties><property name='unused' value='${secret}'/><property name='attempts' value='%s'/>"
                        .formatted(declared));

        assertThat(check(configuration, Map.of(given, "5")).destinations())
                .flatMap(Report.Destination::settings)
                .contains(new Report.Setting("maxRedelivery", expected, "address-setting #"));
    }

    @ParameterizedTest
    @CsvSource({"block-on-durable-send, false", "confirmation-window-size, 1024"})
    void remoteFactoryThatCanLoseSendsIsANote(String attribute, String value) {
        Report report = check(
                SAFE.replace(
                        "<!--more-->",
                        "<connection-factory name='f' connectors='http-connector' %s='%s'/>"
                                .formatted(attribute, value)),
                Map.of());

        assertThat(report.problems()).isEmpty();
        assertThat(report.notes())
                .anyMatch(note -> note.finding().subject().startsWith("connection-factory f: " + attribute));
    }

    @Test
    void userOfABeanIsCheckedUnderItsOtherName() throws IOException {
        Path descriptor = Files.writeString(folder.resolve("ejb-jar.xml"), """
                <ejb-jar><message-driven><ejb-name>Mailer</ejb-name><activation-config><activation-config-property>
                  <activation-config-property-name>userName</activation-config-property-name>
                  <activation-config-property-value>ann</activation-config-property-value>
                </activation-config-property></activation-config></message-driven></ejb-jar>
                """);

        assertThat(problems(SAFE, descriptor)).containsExactly("bean Mailer: user=ann");
    }

    @ParameterizedTest
    @CsvSource({
        "useLocalTx, true, 1",
        "useLocalTx, False, 0",
        "useLocalTx, ${local.tx:false}, 0",
        "useLocalTx, ${local.tx:true}, 1",
        "preAcknowledge, ${early:false}, 0",
        "enable1xPrefixes, ${old:false}, 0",
        "preAcknowledge, true, 1",
        "deserializationDenyList, com.shop, 0",
        "deserializationWhiteList, com.shop, 0",
        "queuePrefix, eu., 1",
        "jndiParams, password=${secret}, 1",
        "consumerMaxRate, 2, 0",
        "consumerWindowSize, 0, 0",
        "callTimeout, 100, 0"
    })
    void ignoredPropertyOfABeanIsAProblemIfItChangesBehaviour(String name, String value, int expected)
            throws IOException {
        Path descriptor = Files.writeString(folder.resolve("ejb-jar.xml"), """
                <ejb-jar><message-driven><ejb-name>Mailer</ejb-name><activation-config><activation-config-property>
                  <activation-config-property-name>%s</activation-config-property-name>
                  <activation-config-property-value>%s</activation-config-property-value>
                </activation-config-property></activation-config></message-driven></ejb-jar>
                """.formatted(name, value));

        assertThat(problems(SAFE, descriptor)).hasSize(expected).allMatch(("bean Mailer: " + name)::equals);
    }

    @ParameterizedTest
    @CsvSource({
        "orders/new, true, 1",
        "jms/topic/orders/new, true, 1",
        "orders/new, false, 0",
        "jms/topic/new, true, 0",
        "/shop/declared, true, 0",
        "java:app/shop/defined, true, 0"
    })
    void anUnboundNameThatArtemisShortensOtherwiseIsAProblem(String name, String useJndi, int expected)
            throws IOException {
        String property = "<activation-config-property><activation-config-property-name>%s"
                + "</activation-config-property-name><activation-config-property-value>%s"
                + "</activation-config-property-value></activation-config-property>";
        Path bean = Files.writeString(
                folder.resolve("ejb-jar.xml"),
                "<ejb-jar><message-driven><ejb-name>Mailer</ejb-name><activation-config>"
                        + property.formatted("destination", name) + property.formatted("useJNDI", useJndi)
                        + "</activation-config></message-driven></ejb-jar>");
        Path definition = Files.writeString(folder.resolve("web.xml"), """
                <web-app><jms-destination><name>java:app/shop/defined</name>
                  <interface-name>jakarta.jms.Queue</interface-name><destination-name>defined</destination-name>
                </jms-destination></web-app>
                """);
        String server = SAFE.replace("<!--more-->", "<jms-topic name='declared' entries='a java:/shop/declared'/>");

        assertThat(problems(server, bean, definition))
                .hasSize(expected)
                .allMatch(("bean Mailer: destination=" + name)::equals);
    }

    @ParameterizedTest
    @CsvSource({
        "1, clientId, a, '', true",
        "${sessions:1}, clientId, a, '', true",
        "${sessions}, clientId, a, '', false",
        "2, clientId, a, '', false",
        "1, acknowledgeMode, Dups-ok-acknowledge, '', false",
        "1, maxUnconfirmedMessages, 100, '', false",
        "1, clientId, a, 100, false"
    })
    void aBeanThatWaitsForEachCommitIsANote(
            String sessions, String name, String value, String systemProperty, boolean expected) throws IOException {
        String property = "<activation-config-property><activation-config-property-name>%s"
                + "</activation-config-property-name><activation-config-property-value>%s"
                + "</activation-config-property-value></activation-config-property>";
        Path descriptor = Files.writeString(
                folder.resolve("ejb-jar.xml"),
                "<ejb-jar><message-driven><ejb-name>Mailer</ejb-name><activation-config>"
                        + property.formatted("maxSession", sessions) + property.formatted(name, value)
                        + "</activation-config></message-driven></ejb-jar>");

        Report report = check(SAFE, Map.of("reprise.maxUnconfirmedMessages", systemProperty), descriptor);

        assertThat(report.problems()).isEmpty();
        assertThat(report.notes())
                .filteredOn(note -> note.finding().subject().equals("bean Mailer: maxSession=1"))
                .hasSize(expected ? 1 : 0);
    }

    @Test
    void bridgeToAnotherServerAndTheDeadMessageQueuesAreNotes() {
        Report report =
                check(SAFE.replace("server-id=\"0\"", "server-id=\"1\"").replace("<!--subsystem-->", """
                <remote-connector name="far" socket-binding="far"/>
                <connection-factory name="far" entries="java:/far" connectors="far"/>
                <jms-bridge name="out">
                  <source connection-factory="java:/ConnectionFactory" destination="java:/orders"/>
                  <target connection-factory="ConnectionFactory" destination="orders" user="ann">
                    <target-context><property name="java.naming.provider.url" value="remote+http://far"/></target-context>
                  </target>
                </jms-bridge>
                """), Map.of());

        assertThat(report.problems()).isEmpty();
        assertThat(report.notes())
                .extracting(note -> note.finding().subject())
                .containsExactly("queues DLQ and ExpiryQueue", "source of jms-bridge out");
    }

    @ParameterizedTest
    @CsvSource({
        "reprise-client, java:/jms/queue/DLQ, 1",
        "reprise-client, jms.queue.ExpiryQueue, 1",
        "reprise-client, java:/OrdersDLQ, 0",
        "reprise-admin, DLQ, 0"
    })
    void beanWithAUserCannotReadTheDeadMessageQueues(String role, String destination, int expected) throws IOException {
        Files.writeString(folder.resolve("application-roles.properties"), "ann=" + role);
        Path descriptor = Files.writeString(folder.resolve("ejb-jar.xml"), """
                <ejb-jar><message-driven><ejb-name>Reader</ejb-name><activation-config><activation-config-property>
                  <activation-config-property-name>user</activation-config-property-name>
                  <activation-config-property-value>ann</activation-config-property-value>
                </activation-config-property><activation-config-property>
                  <activation-config-property-name>destinationLookup</activation-config-property-name>
                  <activation-config-property-value>%s</activation-config-property-value>
                </activation-config-property></activation-config></message-driven></ejb-jar>
                """.formatted(destination));

        assertThat(problems(SAFE, descriptor))
                .hasSize(expected)
                .allMatch(("bean Reader: destination=" + destination)::equals);
    }

    @Test
    void userOfAnInjectedContextIsChecked() throws IOException {
        Path source = Files.writeString(folder.resolve("Sender.java"), """
                package jakarta.jms;
                @java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy.RUNTIME)
                @interface JMSPasswordCredential { String userName(); }
                class Sender { @JMSPasswordCredential(userName = "ann") Object context; }
                """);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()))
                .isZero();

        assertThat(problems(SAFE, folder)).containsExactly("JMSContext of Sender: user=ann");
    }

    @Test
    void damagedModuleIsNotTakenForAnEmptyOne() throws IOException {
        Files.writeString(folder.resolve("web.war"), "<html>Not found</html>");

        assertThatThrownBy(() -> problems(SAFE, folder)).hasMessageContainingAll("web.war", "not an archive");
    }
}
