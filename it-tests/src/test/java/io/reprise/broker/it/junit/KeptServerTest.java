package io.reprise.broker.it.junit;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.reprise.broker.it.junit.driver.DriverCall;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.suite.BrokerDatabase;
import io.reprise.broker.model.testing.NeedsPosix;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When a kept server is reused, and what ends it. A mock answers in place of the server's agent. */
class KeptServerTest {
    private static final String CONFIGURATION = "configuration/standalone-full.xml";

    private final HttpServer agent;
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final Properties description = new Properties();
    private volatile DriverCall.Reply reply = new DriverCall.Reply("first boot", null);

    @TempDir
    private Path folder;

    KeptServerTest() throws IOException {
        agent = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1);
    }

    @BeforeEach
    void describeAServer() throws IOException {
        agent.createContext("/", exchange -> {
            calls.add(
                    DriverCall.read(exchange.getRequestBody(), DriverCall.class).method());
            exchange.sendResponseHeaders(200, 0);
            DriverCall.write(reply, exchange.getResponseBody());
        });
        agent.start();
        Files.createDirectory(folder.resolve("configuration"));
        Files.writeString(folder.resolve(CONFIGURATION), "<a/>");
        ApplicationUser user = ApplicationUser.withGeneratedPassword("suite", "reprise-admin");
        ApplicationSchema schema =
                new ApplicationSchema("shop", "copies", new BrokerDatabase("jdbc:mariadb:unused", "u", "p"));
        description.putAll(KeptServer.describe(
                new ServerAccess(folder, agent.getAddress().getPort(), 0, user, "secret", schema), "same"));
    }

    @AfterEach
    void stopTheAgent() {
        agent.stop(0);
    }

    @Test
    void anUnchangedServerIsEmptiedAndReused() {
        assertThat(KeptServer.obstacle(description, "same")).isNull();
        assertThat(calls).contains("beginRun");
    }

    @Test
    void otherSettingsPreventReuse() {
        assertThat(KeptServer.obstacle(description, "other")).contains("a setting has changed");
    }

    @Test
    void aChangedConfigurationPreventsReuse() throws IOException {
        Files.writeString(folder.resolve(CONFIGURATION), "<b/>");

        assertThat(KeptServer.obstacle(description, "same")).contains("another change");
    }

    @Test
    void aReloadPreventsReuse() {
        reply = new DriverCall.Reply("second boot", null);

        assertThat(KeptServer.obstacle(description, "same")).contains("reloaded");
    }

    @Test
    void aServerThatRefusesTheKitIsLeftAlone() {
        reply = new DriverCall.Reply(null, "not in test mode");

        assertThat(KeptServer.obstacle(description, "same")).contains("not in test mode");
        assertThat(calls).doesNotContain("beginRun");
    }

    @Test
    @NeedsPosix
    void aKeepersChildIsKilledButNotALaterProcessWithItsId() throws IOException {
        KeeperChildren children = new KeeperChildren(folder.resolve("processes"));
        children.kill();
        Process child = new ProcessBuilder("cat").start();
        try {
            Files.writeString(children.file(), child.pid() + " 2020-01-01T00:00:00Z");
            children.kill();
            assertThat(child.toHandle().isAlive()).isTrue();

            children.write(Stream.of(child.toHandle()));
            children.kill();
            assertThat(child.toHandle().isAlive()).isFalse();
        } finally {
            child.destroy();
        }
    }
}
