package io.reprise.broker.it.junit;

import io.reprise.broker.it.server.ServerFailure;
import io.reprise.broker.it.server.ServerManagement;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/**
 * Makes the kit's datasource the server's shared one. Senders learn its name only when the broker is deployed, so each class gets an alias
 * of the same datasource. Beans read the system properties when they are activated.
 */
final class DataSourceSharing {
    private static final String PROPERTY = "reprise.sharedDataSource";

    private final ServerManagement server;
    private final boolean configuredByUser;
    private final Deque<ModelNode> added = new ArrayDeque<>();

    DataSourceSharing(ServerManagement server, String javaOptions) {
        this.server = server;
        this.configuredByUser = javaOptions.contains("-D" + PROPERTY);
    }

    /** Call this before the broker is deployed. */
    void shareWithSenders() {
        if (!configuredByUser) {
            setProperty(PROPERTY, TestDatabase.JNDI_NAME);
        }
    }

    /** Call this before the application is deployed. */
    void shareAs(String jndiName) {
        if (configuredByUser) {
            throw new ExtensionConfigurationException(
                    "@SharedDataSource sets " + PROPERTY + ". Remove it from the server's JVM options");
        }
        try {
            add(
                    Operations.createAddress("subsystem", "naming", "binding", jndiName),
                    Map.of("binding-type", "lookup", "lookup", TestDatabase.JNDI_NAME));
        } catch (ServerFailure e) {
            throw new ExtensionConfigurationException(
                    "@SharedDataSource name = '" + jndiName
                            + "'; allowed: an unused name under java:jboss, java:global or java:/. " + e.getMessage(),
                    e);
        }
        setProperty(PROPERTY, jndiName);
    }

    /** Removes the alias and the system property. */
    void revert() {
        while (!added.isEmpty()) {
            ModelNode remove = Operations.createRemoveOperation(added.pop());
            remove.get("operation-headers", "allow-resource-service-restart").set(true);
            server.call(remove);
        }
    }

    private void setProperty(String name, String value) {
        add(Operations.createAddress("system-property", name), Map.of("value", value));
    }

    private void add(ModelNode address, Map<String, String> attributes) {
        ModelNode operation = Operations.createAddOperation(address);
        attributes.forEach((name, value) -> operation.get(name).set(value));
        server.call(operation);
        added.push(address);
    }
}
