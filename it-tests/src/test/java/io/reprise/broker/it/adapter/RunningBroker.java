package io.reprise.broker.it.adapter;

import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SuiteServer;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.it.suite.TestSchema;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** A separate server with the broker on it, for a suite that kills the server. */
record RunningBroker(TestSchema database, WildFlyServer server, RepriseClient client) implements AutoCloseable {

    /** Starts the server in {@code target/it/<folder>}, on a new schema. */
    static RunningBroker alone(String folder) {
        return alone(folder, Map.of());
    }

    static RunningBroker alone(String folder, Map<String, String> properties) {
        TestSchema database = TestSchema.create();
        WildFlyServer server = WildFlyServer.create(
                SuiteServer.settings(Path.of("target", "it", folder), database).withProperties(properties));
        server.start();
        SuiteServer.install(server.management(), BrokerEar.file());
        RepriseClient client =
                new RepriseClient(server.httpUri(), SuiteUsers.SUITE.name(), SuiteUsers.SUITE.password());
        client.awaitReady(Duration.ofMinutes(2));
        return new RunningBroker(database, server, client);
    }

    ProbeApplication application(String name) {
        return new ProbeApplication(server::management, server.httpUri(), name);
    }

    @Override
    public void close() {
        server.close();
    }
}
