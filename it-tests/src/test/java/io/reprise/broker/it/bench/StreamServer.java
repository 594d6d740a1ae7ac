package io.reprise.broker.it.bench;

import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.ServerSettings;
import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SubjectClient;
import io.reprise.broker.it.wire.Listeners;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;

/** A server that runs only Reprise, configured for many live subscribers. Not thread-safe. */
final class StreamServer implements AutoCloseable {
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);

    /** Closed connections count towards the limit until the server notices that they are closed. */
    private static final int SPARE_CONNECTIONS = 1_000;

    static final ApplicationUser USER =
            ApplicationUser.withGeneratedPassword("bench", "reprise-client", "reprise-monitor");

    private final EmbeddedMariaDb database;
    private final WildFlyServer server;

    private StreamServer(EmbeddedMariaDb database, WildFlyServer server) {
        this.database = database;
        this.server = server;
    }

    static StreamServer start(Path folder, BenchOptions options, int streams) throws IOException {
        EmbeddedMariaDb database = EmbeddedMariaDb.start(options.database(Files.createTempDirectory("reprise-bench")));
        WildFlyServer server = WildFlyServer.create(ServerSettings.in(folder.resolve("stream-server"))
                .withDatabase(database)
                .withJavaOptions("-Xms2g", "-Xmx2g")
                .withProperties(BenchOptions.engineProperties())
                .withProperty("reprise.web.maxConnections", Integer.toString(streams + SPARE_CONNECTIONS))
                .withProperty("reprise.wire.maxConnections", Integer.toString(streams + SPARE_CONNECTIONS))
                .withProperties(Listeners.onFreePort("mqtt"))
                .withUser(USER));
        StreamServer started = new StreamServer(database, server);
        boolean done = false;
        try {
            server.start();
            server.management().deploy(BrokerEar.file());
            started.monitor().awaitReady(READY_TIMEOUT);
            done = true;
            return started;
        } finally {
            if (!done) {
                started.close();
            }
        }
    }

    private RepriseClient monitor() {
        return new RepriseClient(server.httpUri(), USER.name(), USER.password());
    }

    long pid() {
        return server.pid();
    }

    int httpPort() {
        return server.httpUri().getPort();
    }

    int mqttPort() {
        return monitor().awaitListener("mqtt", READY_TIMEOUT).getPort();
    }

    SubjectClient client() {
        return new SubjectClient(server.httpUri(), USER.name(), USER.password());
    }

    SubjectStreams openStreams(int streams, int subjects) throws IOException {
        return SubjectStreams.open(server.httpUri(), USER.name(), USER.password(), streams, subjects);
    }

    /** Returns the server's heap usage after garbage collection. */
    long usedBytes() {
        for (int i = 0; i < 2; i++) {
            server.management().call(Operations.createOperation("gc", platformMbean("memory")));
        }
        return attribute("memory", "heap-memory-usage").get("used").asLong();
    }

    int threads() {
        return attribute("threading", "thread-count").asInt();
    }

    private ModelNode attribute(String type, String name) {
        return server.management().call(Operations.createReadAttributeOperation(platformMbean(type), name));
    }

    private static ModelNode platformMbean(String type) {
        return Operations.createAddress("core-service", "platform-mbean", "type", type);
    }

    @Override
    public void close() {
        server.close();
        database.close();
    }
}
