package io.reprise.broker.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrialAddressTest {
    private static final String OFFSET = "${jboss.socket.binding.port-offset:0}";

    @TempDir
    Path home = Path.of("");

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            port='${jboss.http.port:8080}'      | 127.0.0.1:18080
            port='80' fixed-port='true'         | 127.0.0.1:80
            port='${configured:1}'              | 127.0.0.1:18181
            port='${unset,env.WEB_PORT:1}'      | 127.0.0.1:18282
            port='${unset:${web.port:1}}'       | 127.0.0.1:18282
            port='8080' interface='six'         | [::1]:18080
            port='8080' interface='any'         | 127.0.0.1:18080
            port='${unset}'                     |
            port='${circular}'                  |
            port='0'                            |
            """)
    void followsTheListenersSocketBinding(String binding, String expected) throws IOException {
        assertThat(of(binding, OFFSET).address()).isEqualTo(Optional.ofNullable(expected));
    }

    @Test
    void keepsAFixedOffsetAndPassesOnWhatItAssumed() throws IOException {
        TrialAddress trial = of("port='${jboss.http.port:8080}'", "100");

        assertThat(trial.address()).contains("127.0.0.1:8180");
        assertThat(trial.arguments()).contains("-Djboss.http.port=8080", "-Djboss.bind.address=127.0.0.1");
    }

    private TrialAddress of(String binding, String offset) throws IOException {
        Files.writeString(
                Files.createDirectories(home.resolve("standalone/configuration"))
                        .resolve("own.xml"),
                """
                <server>
                  <system-properties>
                    <property name="configured" value="8181"/>
                    <property name="circular" value="${circular}"/>
                  </system-properties>
                  <http-listener socket-binding="web"/>
                  <interfaces>
                    <interface name="public"><inet-address value="${jboss.bind.address:127.0.0.2}"/></interface>
                    <interface name="six"><inet-address value="::1"/></interface>
                    <interface name="any"><any-address/></interface>
                  </interfaces>
                  <socket-binding-group default-interface="public" port-offset="%s">
                    <socket-binding name="http" port="1"/>
                    <socket-binding name="web" %s/>
                  </socket-binding-group>
                </server>""".formatted(offset, binding));
        return new TrialAddress(ServerState.read(new WildFly(home), "own.xml"), Map.of("WEB_PORT", "8282"), 10_000);
    }
}
