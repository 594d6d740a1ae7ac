package io.reprise.broker.it.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.EmbeddedBroker;
import io.reprise.broker.it.process.JavaProcess;
import io.reprise.broker.it.suite.BrokerDatabase;
import io.reprise.broker.it.suite.SharedDatabase;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The kit and the embedded broker in a project that has Connector/J 4.0, which requires TLS by default. */
@Tag("system")
class KitWithNewestDriverIT {
    private static final Path DRIVER =
            Path.of("target/newest-driver/mariadb-java-client.jar").toAbsolutePath();

    @Test
    void theKitAndTheEmbeddedBrokerConnect() throws Exception {
        try (JavaProcess project = JavaProcess.startWith(DRIVER, KitWithNewestDriverIT.class)) {
            assertThat(project.awaitLine("connected with ")).startsWith("4.0.");
            assertThat(project.exitStatus()).isZero();
        }
    }

    public static void main(String[] arguments) throws SQLException {
        EmbeddedMariaDb server = SharedDatabase.server();
        EmbeddedBroker.start(server.jdbcUrl(), server.user(), server.password()).close();

        BrokerDatabase ofKit = BrokerDatabase.embedded(SharedDatabase.newSchema());
        DriverManager.getConnection(ofKit.url(), ofKit.user(), ofKit.password()).close();

        Properties named = new Properties();
        named.setProperty(ExistingMariaDb.URL_PROPERTY, server.jdbcUrl(""));
        named.setProperty("reprise.db.password", server.password());
        ExistingMariaDb.of(named).orElseThrow().newSchema();

        try (Connection connection = server.connect()) {
            System.out.println("connected with " + connection.getMetaData().getDriverVersion());
        }
    }
}
