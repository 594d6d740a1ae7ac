package io.reprise.broker.cli.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verdicts on an application's own connection factories. */
class FactoryChecksTest {
    private static final String SERVER = """
            <server xmlns="urn:jboss:domain:20.0"><profile>
              <subsystem xmlns="urn:jboss:domain:messaging-activemq:17.0"><server name="default">
                <http-connector name="http-connector"/><http-connector name="http-connector-throughput"/>
                <in-vm-connector name="in-vm"/>%s
              </server></subsystem>
            </profile></server>
            """;
    private static final String ADAPTER = "<resource-adapter>broker-ear.ear#broker-rar.rar</resource-adapter>";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', emptyValue = "", textBlock = """
            '' | <user>${unknown}</user><password>${secret}</password> | ''
            '' | '' | without a user
            '' | <user/> | without a user
            <in-vm-connector name="near"/> | <user>ann</user> | may send to Artemis
            <in-vm-connector name="near"/> | <property><name>connector</name><value>near</value></property> | It sends to Artemis
            '' | <user>ann</user><property><name>connectors</name><value>http-connector, in-vm</value></property> | It sends to Artemis
            '' | <user>ann</user><property><name>connectors</name><value>http-connector</value></property> | ''
            '' | <resource-adapter>wmq.rar</resource-adapter> | ''
            '' | ADAPTER<user/><password/><client-id/> | ''
            '' | ADAPTER<user>ann</user> | password, client-id Without these elements
            '' | ADAPTER<user/><password/><client-id/><interface-name>jakarta.jms.TopicConnectionFactory</interface-name> | ''
            '' | ADAPTER<user/><password/><client-id/><interface-name>jakarta.jms.XAConnectionFactory</interface-name> | that interface
            '' | NAMED<property><name>reconnect-attempts</name><value>${unknown}</value></property> | reconnect-attempts The application does not deploy
            '' | NAMED<property><name>blockOnDurableSend</name><value>true</value></property> | blockOnDurableSend The application does not deploy
            '' | NAMED<property><name>mcf.vpnName</name><value>shop</value></property> | mcf.vpnName The application does not deploy
            '' | NAMED<property><name>connectors</name><value>in-vm</value></property> | ''
            '' | NAMED<property><name>mcf.Vpn</name><value>shop</value></property> | ''
            '' | NAMED<property><name>ra.drainTimeout</name><value>PT1S</value></property> | ''
            '' | NAMED<property><name>ironjacamar.security</name><value>application</value></property> | ''
            """)
    void definitionInADescriptorIsAProblemOnlyIfItDoesNotReachReprise(
            String connector, String definition, String expected) throws IOException {
        Files.writeString(
                folder.resolve("web.xml"),
                "<web-app><jms-connection-factory><name>own</name>%s</jms-connection-factory></web-app>"
                        .formatted(definition
                                .replace("NAMED", "ADAPTER<user/><password/><client-id/>")
                                .replace("ADAPTER", ADAPTER)));

        String problems = aboutFactories(check(connector).problems());

        assertThat(problems).contains(expected).hasLineCount(expected.isEmpty() ? 0 : 1);
    }

    @Test
    void annotationsAreSafeWithAUserOrWithTheAdapterWhoseRecoveryGetsANote() throws IOException {
        Path source = Files.writeString(folder.resolve("Sender.java"), """
                package jakarta.jms;
                @java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy.RUNTIME)
                @interface JMSConnectionFactoryDefinition {
                    String name(); String user() default ""; String resourceAdapter() default "";
                }
                @JMSConnectionFactoryDefinition(name = "plain", user = "ann") class Plain {}
                @JMSConnectionFactoryDefinition(name = "named", resourceAdapter = "broker-ear.ear#broker-rar.rar") class Named {}
                """);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()))
                .isZero();

        Report report = check("");

        assertThat(aboutFactories(report.problems())).isEmpty();
        assertThat(aboutFactories(report.notes())).isEmpty();
    }

    @Test
    void eachPropertyOfAnAnnotationThatTheAdapterLacksGetsItsFix() throws IOException {
        Path source = Files.writeString(folder.resolve("Sender.java"), """
                package jakarta.jms;
                @java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy.RUNTIME)
                @interface JMSConnectionFactoryDefinition { String name(); String resourceAdapter(); String[] properties(); }
                @java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy.RUNTIME)
                @interface JMSDestinationDefinition { String name(); String resourceAdapter(); String[] properties(); }
                @JMSConnectionFactoryDefinition(name = "own", resourceAdapter = "broker-ear.ear#broker-rar.rar", properties = {
                    "connectors=in-vm", "connectionMode=managed", "password=${secret}",
                    "call-timeout=5", "client-id=shop", "deserialization-block-list=org.evil", "max-pool-size=3"})
                @JMSDestinationDefinition(name = "orders", resourceAdapter = "broker-ear.ear#broker-rar.rar",
                    properties = {"name=orders", "durable=true"})
                class Sender {}
                """);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()))
                .isZero();

        Report report = check("");

        assertThat(report.problems())
                .filteredOn(item -> item.finding().element().contains(" definition "))
                .map(item -> item.finding().setting() + ": " + item.finding().fix())
                .satisfiesExactlyInAnyOrder(
                        fix -> assertThat(fix).startsWith("call-timeout: Remove it"),
                        fix -> assertThat(fix).startsWith("client-id: ").contains("clientId"),
                        fix -> assertThat(fix)
                                .startsWith("deserialization-block-list: ")
                                .contains("deserializationDenyList"),
                        fix -> assertThat(fix).startsWith("max-pool-size: ").contains("maxPoolSize"),
                        fix -> assertThat(fix).startsWith("durable: Remove it"));
        assertThat(aboutFactories(report.notes())).contains("connectors It has no effect");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            org.slf4j, deployment.broker-ear.ear.broker-rar.rar export | 1
            deployment.broker-ear.ear.adapter | 0
            deployment.broker-ear.ear | 0
            """)
    void manifestThatExposesTheAdaptersLibrariesGetsANote(String dependencies, int notes) throws IOException {
        String folded = dependencies.substring(0, 20) + "\r\n " + dependencies.substring(20);
        Files.writeString(
                Files.createDirectory(folder.resolve("META-INF")).resolve("MANIFEST.MF"),
                "Manifest-Version: 1.0\r\nDependencies: " + folded + "\r\n");

        assertThat(check("").notes())
                .filteredOn(item -> item.finding().fix().contains("deployment.broker-ear.ear.adapter"))
                .hasSize(notes);
    }

    private Report check(String connector) {
        return new MigrationCheck(folder.resolve("standalone.xml"), Map.of(), name -> Optional.empty())
                .run(SERVER.formatted(connector).getBytes(StandardCharsets.UTF_8), List.of(folder));
    }

    private static String aboutFactories(List<Report.Item> items) {
        return items.stream()
                .map(item -> item.finding().subject() + " " + item.finding().consequence())
                .filter(text -> text.startsWith("connection factory definition"))
                .collect(Collectors.joining("\n"));
    }
}
