package io.reprise.broker.it.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.portable.Archives;
import io.reprise.broker.it.setup.ShippedServer.ProgramResult;
import io.reprise.broker.it.suite.TestSchema;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class NewestDriverIT {
    private static final Path DRIVER =
            Path.of("target/newest-driver/mariadb-java-client.jar").toAbsolutePath();

    @Test
    void installsWithConnectorJ4AndRunsAnApplication(@TempDir Path folder) throws Exception {
        TestSchema schema = TestSchema.create();
        // From version 4.0, the driver requires TLS unless the URL turns it off.
        TestSchema withoutTls = new TestSchema(schema.jdbcUrl() + "?sslMode=disable", schema.user(), schema.password());
        try (ShippedServer server = ShippedServer.unpack()) {
            ProgramResult installed = new UnpackedArchive(folder).install(server, withoutTls, "--driver=" + DRIVER);
            installed.assertSuccess();
            assertThat(installed.output()).contains("MariaDB Connector/J 4.0.", "a message was stored");

            server.start("");
            SetupScriptIT.manage(management -> management.deploy(Archives.annotations()));
            Installation.awaitSubscriber();

            SetupScriptIT.greet();
        }
    }
}
