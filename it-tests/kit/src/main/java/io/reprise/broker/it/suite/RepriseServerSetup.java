package io.reprise.broker.it.suite;

import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.ServerManagement;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jboss.as.arquillian.api.ServerSetupTask;
import org.jboss.as.arquillian.container.ManagementClient;
import org.jspecify.annotations.Nullable;

/**
 * Installs the broker on an Arquillian server for one test class: {@code @ServerSetup(RepriseServerSetup.class)}.
 *
 * <p>It adds the MariaDB driver, the broker's datasource, a user for the HTTP API and {@code broker-ear.ear} (see
 * {@link BrokerEar#file}). It makes the broker's adapter the default for message-driven beans, and allows webhooks to
 * this machine. All changes are reverted afterwards. The server needs the messaging subsystem, as in {@code
 * standalone-full.xml}.
 *
 * <p>The broker gets a new database on an embedded MariaDB, unless a subclass supplies another. Arquillian calls this
 * task in the test's JVM, once before and once after the class's deployments.
 */
public class RepriseServerSetup implements ServerSetupTask {

    private static final Duration READY_TIMEOUT = Duration.ofMinutes(1);

    private static @Nullable RepriseClient client;

    private @Nullable String schema;
    private Optional<String> previousAdapter = Optional.empty();

    /** Returns the database to use, or empty for a new one on the embedded server. */
    protected Optional<BrokerDatabase> database() {
        return Optional.empty();
    }

    /** Returns a client of the broker that was most recently set up in this process. */
    public static RepriseClient client() {
        if (client == null) {
            throw new IllegalStateException("No test class with @ServerSetup(RepriseServerSetup.class) is running");
        }
        return client;
    }

    @Override
    public final void setup(ManagementClient container, String containerId) throws Exception {
        Path ear = BrokerEar.file();
        BrokerInstaller server = new BrokerInstaller(ServerManagement.wrap(container.getControllerClient()));
        ApplicationUser user = ApplicationUser.withGeneratedPassword(
                "suite", "reprise-admin", "reprise-operator", "reprise-monitor", "reprise-client");
        server.addDatasource(database().orElseGet(this::createEmbeddedDatabase));
        previousAdapter = server.setDefaultAdapter(Optional.of(BrokerEar.ADAPTER));
        server.raiseHttpLimit();
        server.allowLocalWebhooks();
        server.addUser(user);
        server.reloadIfRequired();
        server.deployBroker(ear);
        RepriseClient connected = new RepriseClient(container.getWebUri(), user.name(), user.password());
        connected.awaitReady(READY_TIMEOUT);
        client = connected;
    }

    @Override
    public final void tearDown(ManagementClient container, String containerId) throws Exception {
        client = null;
        BrokerInstaller server = new BrokerInstaller(ServerManagement.wrap(container.getControllerClient()));
        server.undeployBroker();
        server.removeUser("suite");
        server.setDefaultAdapter(previousAdapter);
        server.restoreHttpLimit();
        server.disallowLocalWebhooks();
        server.removeDatasource();
        server.reloadIfRequired();
        if (schema != null) {
            SharedDatabase.drop(schema);
            schema = null;
        }
    }

    private BrokerDatabase createEmbeddedDatabase() {
        schema = SharedDatabase.newSchema();
        return BrokerDatabase.embedded(schema);
    }
}
