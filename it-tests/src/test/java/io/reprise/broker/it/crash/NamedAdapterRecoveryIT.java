package io.reprise.broker.it.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.crash.CrashPoint.CommitPhase;
import io.reprise.broker.it.server.ServerConfiguration;
import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SuiteServer;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.it.suite.TestSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.EmptyAsset;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Halts a server in replace mode while a bean that names Artemis's adapter commits, before and after the decision. */
@Tag("system")
class NamedAdapterRecoveryIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @Test
    void eachMessageIsForwardedOnce(@TempDir Path folder) throws IOException {
        try (WildFlyServer server =
                WildFlyServer.create(SuiteServer.settings(Path.of("target", "it", "named-adapter"), TestSchema.create())
                        .withConfiguration(ServerConfiguration.replacingArtemis())
                        .withProperty(LoadFolder.PROPERTY, folder.toString()))) {
            server.start();
            server.management().deploy(BrokerEar.file());
            RepriseClient broker =
                    new RepriseClient(server.httpUri(), SuiteUsers.SUITE.name(), SuiteUsers.SUITE.password());
            broker.awaitReady(TIMEOUT);
            broker.createQueue("in", Map.of());
            broker.createQueue("out", Map.of());
            server.management().deploy(archive());

            for (CommitPhase phase : List.of(CommitPhase.LAST_PREPARE, CommitPhase.FIRST_COMMIT)) {
                Files.createFile(folder.resolve("armed"));
                // The server may halt before it answers. It halts only if it has stored the message.
                var unused = catchThrowable(() -> broker.sendToQueue("in", phase.name()));
                await().atMost(TIMEOUT).until(() -> !server.isRunning());

                server.start();

                broker.awaitReady(TIMEOUT);
                await().atMost(TIMEOUT).until(() -> broker.depth("in") == 0 && broker.preparedBranches() == 0);
                assertThat(broker.purge("out")).as("%s", phase).isOne();
            }
        }
    }

    private static WebArchive archive() {
        return ShrinkWrap.create(WebArchive.class, "named.war")
                .addClasses(NamedAdapterBean.class, CrashPoint.class, CrashPointRecovery.class)
                .addClasses(LoadFolder.class, PreparedFile.class)
                .addAsWebInfResource(EmptyAsset.INSTANCE, "beans.xml")
                .setManifest(new StringAsset(
                        "Manifest-Version: 1.0\nDependencies: org.jboss.jts, org.jboss.jboss-transaction-spi\n"));
    }
}
