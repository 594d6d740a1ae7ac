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
            """)
    void definitionInADescriptorIsAProblemOnlyIfItDoesNotReachReprise(
            String connector, String definition, String expected) throws IOException {
        Files.writeString(
                folder.resolve("web.xml"),
                "<web-app><jms-connection-factory><name>own</name>%s</jms-connection-factory></web-app>"
                        .formatted(definition.replace("ADAPTER", ADAPTER)));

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
        assertThat(aboutFactories(report.notes())).hasLineCount(1).contains("named", "After a crash");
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
