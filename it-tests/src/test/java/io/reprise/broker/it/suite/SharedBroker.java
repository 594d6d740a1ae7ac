package io.reprise.broker.it.suite;

import io.reprise.broker.it.fixture.BrokerReset;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.server.WildFlyServer;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.jboss.as.arquillian.api.ServerSetupTask;
import org.jboss.as.arquillian.container.ManagementClient;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.jspecify.annotations.Nullable;

/**
 * The broker on the Arquillian-managed server: {@code @ServerSetup(SharedBroker.class)}.
 *
 * <p>The EAR is deployed before the first class's first deployment and stays. Whatever a class created in the broker is
 * deleted after that class. The static methods are for the client JVM, not for in-container tests.
 */
public class SharedBroker implements ServerSetupTask {
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(1);

    private static @Nullable TestSchema schema;
    private static @Nullable ServerManagement management;
    private static boolean timedOut;

    static void prepareServer() {
        schema = TestSchema.create();
        Path trustStore =
                LoopbackCertificate.create(trustedCertificate().keyStore()).keyStore();
        WildFlyServer.create(SuiteServer.settings(ManagedServerSession.BASE_DIRECTORY, schema)
                .withProperty("javax.net.ssl.trustStore", trustStore.toString())
                .withProperty("javax.net.ssl.trustStorePassword", LoopbackCertificate.PASSWORD));
    }

    @Override
    public void setup(ManagementClient container, String containerId) {
        management = ServerManagement.wrap(container.getControllerClient());
        if (!management().isDeployed(BrokerEar.NAME)) {
            logToFile();
            SuiteServer.install(management(), BrokerEar.file());
        }
        // After one time-out, the remaining classes fail quickly.
        Duration timeout = timedOut ? Duration.ofSeconds(2) : READY_TIMEOUT;
        timedOut = true;
        client().awaitReady(timeout);
        timedOut = false;
    }

    @Override
    public void tearDown(ManagementClient container, String containerId) {
        BrokerReset.run();
    }

    /** Replaces the EAR while applications are running. */
    public static void redeploy() {
        management().deploy(BrokerEar.file());
        client().awaitReady(READY_TIMEOUT);
    }

    /** Returns a client for {@link SuiteUsers#SUITE}. */
    public static RepriseClient client() {
        return client(SuiteUsers.SUITE.name());
    }

    /** Returns a client for one of the {@link SuiteUsers}. */
    public static RepriseClient client(String user) {
        return new RepriseClient(httpUri(), user, SuiteUsers.password(user));
    }

    public static URI httpUri() {
        return URI.create("http://127.0.0.1:" + ManagedServerSession.HTTP_PORT);
    }

    public static ServerManagement management() {
        return Objects.requireNonNull(management, "Arquillian has not deployed an archive yet");
    }

    /** The schema of the broker and of the application datasources. */
    public static TestSchema database() {
        return Objects.requireNonNull(schema, "Arquillian has not started the server yet");
    }

    /** Returns the only certificate that the server's JVM trusts. */
    public static LoopbackCertificate trustedCertificate() {
        return new LoopbackCertificate(Path.of(ManagedServerSession.BASE_DIRECTORY + ".p12"));
    }

    public static Path log() {
        return ManagedServerSession.BASE_DIRECTORY.resolve("log").resolve("broker.log");
    }

    /** Arquillian discards the console output, and tests need to read the log. */
    private static void logToFile() {
        ModelNode handler =
                Operations.createAddOperation(Operations.createAddress("subsystem", "logging", "file-handler", "FILE"));
        handler.get("file", "path").set(log().toString());
        handler.get("named-formatter").set("PATTERN");
        handler.get("encoding").set("UTF-8");
        management().call(handler);
        ModelNode attach = Operations.createOperation(
                "add-handler", Operations.createAddress("subsystem", "logging", "root-logger", "ROOT"));
        attach.get("name").set("FILE");
        management().call(attach);
    }
}
