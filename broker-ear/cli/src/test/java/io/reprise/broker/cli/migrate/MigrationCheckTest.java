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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Single changes to a configuration that is safe. {@code MigrateCheckIT} runs the packaged command on WildFly's own. */
class MigrationCheckTest {
    private static final String SAFE = """
            <server xmlns="urn:jboss:domain:20.0">
              <system-properties></system-properties>
              <profile>
                <subsystem xmlns="urn:jboss:domain:ejb3:10.0">
                  <mdb><bean-instance-pool-ref pool-name="mdb-strict-max-pool"/></mdb>
                </subsystem>
                <subsystem xmlns="urn:jboss:domain:undertow:14.0">
                  <server name="default-server"><http-listener name="default"/><https-listener name="https"/></server>
                </subsystem>
                <subsystem xmlns="urn:jboss:domain:messaging-activemq:13.0">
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
    void byteOrderMarkAndWindowsLineEndsAreAccepted() {
        assertThat(problems("\uFEFF" + SAFE.replace("\n", "\r\n"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mdb-strict-max-pool | own | mdb: bean-instance-pool-ref
            <https-listener name="https"/> | <!----> | https-listener https
            <http-listener | <http-listener max-post-size="20000000" | http-listener default: max-post-size
            value="50" | value="5" | http-acceptor http-acceptor, http-acceptor http-acceptor-throughput
            <!--more--> | <jms-topic name="news.#" entries="java:/all"/> | jms-topic news.#: name
            <!--more--> | <queue name="jobs" address="jobs"/> | queue jobs
            <!--more--> | <queue name="copy" address="jms.queue.orders"/> | queue copy
            <!--more--> | </server><server name="two"><jms-queue name="orders"/> | address jms.queue.orders
            <!--more--> | <legacy-connection-factory name="old"/> | legacy-connection-factory old
            <!--more--> | <connection-factory name="f" connectors="in-vm" deserialization-white-list="a"/> | connection-factory f: deserialization-white-list
            """)
    void changeThatDoesNotCarryOverIsAProblem(String text, String replacement, String expected) {
        assertThat(String.join(", ", problems(SAFE.replace(text, replacement)))).isEqualTo(expected);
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
