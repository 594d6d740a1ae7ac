package io.reprise.broker.it.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.spi.wire.Protocol;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class RunOptionsTest {
    private static final Map<Protocol, Integer> STANDARD_PORTS = Map.of(Protocol.AMQP, 5672, Protocol.MQTT, 1883);

    private final Properties systemProperties = new Properties();

    @Test
    void defaultsUseHomeFolderAndPort8080() {
        systemProperties.setProperty("user.home", "/home/ada");

        RunOptions options = RunOptions.of(systemProperties);

        assertThat(options)
                .isEqualTo(new RunOptions(
                        Path.of("/home/ada/.local/share/reprise"),
                        8080,
                        0,
                        0,
                        512,
                        false,
                        "",
                        STANDARD_PORTS,
                        1,
                        false,
                        Optional.empty()));
    }

    @Test
    void propertiesOverrideDefaults() {
        systemProperties.setProperty("run.data", "/srv/reprise");
        systemProperties.setProperty("run.http.port", "0");
        systemProperties.setProperty("run.management.port", "9990");
        systemProperties.setProperty("run.db.port", "3307");
        systemProperties.setProperty("run.heap", "1024");
        systemProperties.setProperty("run.exit", "true");
        systemProperties.setProperty("run.jvm.args", "-Da=1  -Db=2");

        assertThat(RunOptions.of(systemProperties))
                .isEqualTo(new RunOptions(
                        Path.of("/srv/reprise"),
                        0,
                        9990,
                        3307,
                        1024,
                        true,
                        "-Da=1  -Db=2",
                        STANDARD_PORTS,
                        1,
                        false,
                        Optional.empty()));
        assertThat(RunOptions.of(systemProperties).serverOptions()).containsExactly("-Xmx1024m", "-Da=1", "-Db=2");
    }

    @Test
    void exitWithoutValueMeansTrue() {
        systemProperties.setProperty("run.exit", "");

        assertThat(RunOptions.of(systemProperties).exit()).isTrue();
    }

    @Test
    void invalidPortFailsNamingOptionAndAllowedRange() {
        systemProperties.setProperty("run.db.port", "70000");

        assertThatThrownBy(() -> RunOptions.of(systemProperties))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("-Drun.db.port=70000: it must be a number from 0 to 65535");
    }

    @Test
    void portOfTheEmbeddedDatabaseContradictsAnExistingOne() {
        systemProperties.setProperty("run.db.port", "3307");
        systemProperties.setProperty("reprise.db.url", "jdbc:mariadb://db.invalid/");

        assertThatThrownBy(() -> RunOptions.of(systemProperties)).hasMessageContaining("put the port in");
    }

    @Test
    void nonBooleanExitIsRejected() {
        systemProperties.setProperty("run.exit", "perhaps");

        assertThatThrownBy(() -> RunOptions.of(systemProperties))
                .hasMessage("-Drun.exit=perhaps: it must be true or false");
    }

    @Test
    void aListenerWhosePortIsTakenGetsAFreeOne() throws IOException {
        try (ServerSocket occupied = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Properties properties = new Properties();
            properties.setProperty("run.amqp.port", Integer.toString(occupied.getLocalPort()));
            properties.setProperty("run.mqtt.port", "0");

            assertThat(RunOptions.of(properties).listenerProperties())
                    .containsEntry("reprise.wire.amqp.enabled", "true")
                    .containsEntry("reprise.wire.amqp.port", "0");
        }
    }
}
