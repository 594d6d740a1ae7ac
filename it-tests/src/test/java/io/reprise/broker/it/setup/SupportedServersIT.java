package io.reprise.broker.it.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.portable.ApplicationClient;
import io.reprise.broker.it.portable.Archives;
import io.reprise.broker.it.portable.NamedAdapters;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.server.WildFlyHome;
import io.reprise.broker.it.setup.ShippedServer.ProgramResult;
import io.reprise.broker.it.suite.BrokerEar;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Installs Reprise as the manual describes, on the oldest supported WildFly and on the newest supported JDK, with default settings. */
@Tag("campaign")
class SupportedServersIT {
    private static final Path OWN_JDK = Path.of(System.getProperty("java.home"));

    @Test
    void theOldestWildFlyServesAloneAndRefusesToCluster() throws Exception {
        try (ShippedServer server =
                ShippedServer.unpack(Path.of(System.getProperty("campaign.oldestWildFly")), OWN_JDK)) {
            Installation installation = installAndUse(server);

            ProgramResult cluster =
                    installation.online("reprise-cluster.cli", "-Dreprise.cluster.members=127.0.0.1[7900]");

            assertThat(cluster.status()).isNotZero();
            assertThat(cluster.output()).contains("Refused: a Reprise cluster needs the protocol NAKACK4");
        }
    }

    @Test
    void servesOnJdk25AndKeepsSilentClientsBeyondTheReadTimeout() throws Exception {
        try (ShippedServer server = ShippedServer.unpack(WildFlyHome.fromBuild().folder(), jdk25())) {
            installAndUse(server);
            assertThat(Files.readString(ShippedServer.HOME.resolve("standalone/log/server.log")))
                    .contains("java.version = 25");

            SilentClients.outlast(Duration.ofSeconds(100));
        }
    }

    private static Installation installAndUse(ShippedServer server) throws Exception {
        Installation installation = new Installation(server);
        NamedAdapters.configureServer();
        installation
                .configure(installation.typedProperties(), "offline/reprise-setup.cli")
                .assertSuccess();
        installation.addUser();
        server.start(installation.databasePassword());
        installation
                .configure(
                        installation.typedProperties(),
                        "reprise-lenient-urls.cli",
                        "--",
                        "--timeout=60000",
                        "--controller=127.0.0.1:" + ShippedServer.MANAGEMENT_PORT)
                .assertSuccess();
        ShippedServer.reload();
        try (ServerManagement management = ShippedServer.management()) {
            management.deploy(BrokerEar.file());
            management.deploy(Archives.annotations());
            management.deploy(NamedAdapters.archive());
        }
        Installation.awaitSubscriber();

        ApplicationClient application = new ApplicationClient("/annotations/greet");
        application.run("hello");
        application.awaitReceived("hello", "from queue", "from topic");
        NamedAdapters.assertWorks();
        assertThat(rawGet("/reprise/SEMP/v2/monitor/msgVpns/default/queues?where=spooledMsgCount>5"))
                .startsWith("HTTP/1.1 200");
        return installation;
    }

    /** An HTTP client library would escape the target. */
    private static String rawGet(String target) throws IOException {
        try (Socket socket = new Socket(ShippedServer.HTTP_URI.getHost(), ShippedServer.HTTP_URI.getPort())) {
            String request = "GET " + target + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nAuthorization: "
                    + Installation.AUTHORIZATION + "\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static Path jdk25() throws IOException {
        String given = System.getProperty("campaign.jdk", "");
        if (!given.isEmpty()) {
            return Path.of(given);
        }
        try (Stream<Path> installed = Files.list(OWN_JDK.getParent())) {
            for (Path jdk : installed.sorted().toList()) {
                Path release = jdk.resolve("release");
                if (Files.exists(release) && Files.readString(release).contains("JAVA_VERSION=\"25")) {
                    return jdk;
                }
            }
        }
        throw new AssertionError("Found no JDK 25 beside " + OWN_JDK + ". Name one with -Dcampaign.jdk.");
    }
}
