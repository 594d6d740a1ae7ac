package io.reprise.broker.it.suite;

import io.reprise.broker.it.process.JavaProcess;
import io.reprise.broker.it.server.ApplicationDatasource;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.ServerConfiguration;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.server.ServerSettings;
import io.reprise.broker.it.wire.Listeners;
import java.nio.file.Path;

/** The server configuration that the test applications expect, on the shared server and on those that tests kill. */
public final class SuiteServer {
    private SuiteServer() {}

    /** The broker and the datasources {@code Shop} (XA) and {@code Audit} (last resource) all use the given schema. */
    public static ServerSettings settings(Path baseDirectory, TestSchema schema) {
        ServerSettings settings = ServerSettings.in(baseDirectory)
                .withConfiguration(ServerConfiguration.reprise()
                        .with(datasource("Shop", ApplicationDatasource.Kind.XA, schema))
                        .with(datasource("Audit", ApplicationDatasource.Kind.LAST_RESOURCE, schema)))
                .withDatabase(schema.jdbcUrl() + "?" + ServerSettings.JDBC_OPTIONS, schema.user(), schema.password())
                .withJavaOptions(JavaProcess.serverOptions())
                .withProperties(Listeners.onFreePort("mqtt"))
                .withProperties(Listeners.onFreePort("ws"))
                .withProperty("reprise.web.allowedOrigins", "http://dashboard.localhost")
                .withProperty("reprise.web.push.allowedTargets", "127.0.0.1")
                // Recovery otherwise waits 20 seconds before it rolls back a branch that has no commit record.
                .withProperty("JTAEnvironmentBean.orphanSafetyInterval", "3000")
                .withProperties(Listeners.onFreePort("amqp"))
                .withProperty("reprise.wire.core.httpEndpoints", "http-acceptor")
                .withMdbPool(30)
                .withRecoveryEvery(1);
        for (ApplicationUser user : SuiteUsers.ALL) {
            settings = settings.withUser(user);
        }
        return settings;
    }

    /** Binds the destinations that the test applications look up, and deploys the broker. */
    public static void install(ServerManagement management, Path ear) {
        new AdministeredObjects(management)
                .topic("java:/jms/topic/Prices", "it/prices/*")
                .topic("java:/jms/topic/Quotes", "it/quotes/*")
                .queue("java:/jms/queue/Sent", "it.sent");
        management.deploy(ear);
    }

    private static ApplicationDatasource datasource(String name, ApplicationDatasource.Kind kind, TestSchema schema) {
        return new ApplicationDatasource(name, kind, schema.jdbcUrl(), schema.user(), schema.password());
    }
}
