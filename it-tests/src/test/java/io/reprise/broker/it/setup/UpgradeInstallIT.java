package io.reprise.broker.it.setup;

import static io.reprise.broker.it.cluster.PreviousRelease.openQueue;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.cluster.PreviousRelease;
import io.reprise.broker.it.release.Release;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.TestSchema;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Upgrades a running server that the previous release's own installer has set up. */
@Tag("system")
class UpgradeInstallIT {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"--yes", "--yes --production --hold-format-level"})
    void oneCommandUpgradesTheServerAndKeepsItsMessages(String firstOptions) throws Exception {
        UnpackedArchive previous = new UnpackedArchive(folder, PreviousRelease.archive(folder));
        UnpackedArchive current = new UnpackedArchive(folder);
        TestSchema schema = TestSchema.create();
        try (ShippedServer server = ShippedServer.unpack()) {
            previous.install(server, schema, firstOptions.split(" ")).assertSuccess();
            server.start("");
            RepriseClient broker = Installation.client();
            broker.awaitReady(Duration.ofMinutes(2));
            broker.createQueue("orders", openQueue(Map.of()));
            broker.sendToQueue("orders", "tea");
            String identifier = server.nodeIdentifier();

            ShippedServer.ProgramResult upgrade = current.install(
                    server,
                    schema,
                    firstOptions.replace(" --hold-format-level", "").split(" "));

            upgrade.assertSuccess();
            assertThat(upgrade.output())
                    .contains(
                            "upgrade from " + Release.last().name(),
                            "only a backup leads back",
                            "a message was stored");
            assertThat(server.nodeIdentifier()).isEqualTo(identifier);
            Cli cli = Cli.at(ShippedServer.HTTP_URI, Installation.USER, Installation.PASSWORD);
            assertThat(cli.run("status").ok()).contains("Format level 7").doesNotContain("finalize", "unknown-");
            assertThat(cli.run("consume orders --count 1").ok()).isEqualTo("tea\n");
        }
    }
}
