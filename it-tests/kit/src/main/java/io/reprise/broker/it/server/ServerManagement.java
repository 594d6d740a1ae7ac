package io.reprise.broker.it.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.jboss.as.controller.client.ModelControllerClient;
import org.jboss.as.controller.client.ModelControllerClientConfiguration;
import org.jboss.as.controller.client.helpers.ClientConstants;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.Archive;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.wildfly.plugin.tools.Deployment;
import org.wildfly.plugin.tools.DeploymentManager;
import org.wildfly.plugin.tools.DeploymentResult;

/** Administers a running server through its management port. Calls block until the operation is complete. */
public final class ServerManagement implements AutoCloseable {

    /** The default is five seconds, which a busy machine can spend on class loading alone. */
    private static final int CONNECT_MILLIS = 60_000;

    private final ModelControllerClient client;

    private ServerManagement(ModelControllerClient client) {
        this.client = client;
    }

    /** Creates a client for a local server that runs as the same user. The first call opens the connection. */
    public static ServerManagement connect(int port) {
        return new ServerManagement(
                ModelControllerClient.Factory.create(new ModelControllerClientConfiguration.Builder()
                        .setHostName("127.0.0.1")
                        .setPort(port)
                        .setConnectionTimeout(CONNECT_MILLIS)
                        .build()));
    }

    /** Wraps an existing connection, which {@link #close} also closes. */
    public static ServerManagement wrap(ModelControllerClient client) {
        return new ServerManagement(client);
    }

    /**
     * Deploys a file under its own name. An existing deployment of that name is replaced, even if others depend on it.
     */
    public void deploy(Path file) {
        try (Deployment deployment = Deployment.of(file)) {
            deploy(deployment);
        }
    }

    /** As {@link #deploy(Path)}, under another name. */
    public void deploy(Path file, String name) {
        try (Deployment deployment = Deployment.of(file).setName(name)) {
            deploy(deployment);
        }
    }

    /** Deploys an archive under its name, or replaces the deployment of that name. */
    public void deploy(Archive<?> archive) {
        InputStream content = archive.as(ZipExporter.class).exportAsInputStream();
        try (Deployment deployment = Deployment.of(content, archive.getName())) {
            deploy(deployment);
        }
    }

    /**
     * Stops and removes a deployment. Deployments that depend on it stop until it is deployed again.
     *
     * @param name the name under which it was deployed
     */
    public void undeploy(String name) {
        ModelNode address = Operations.createAddress(ClientConstants.DEPLOYMENT, name);
        ModelNode undeploy = Operations.createOperation("undeploy", address);
        undeploy.get("operation-headers", "rollback-on-runtime-failure").set(false);
        call(undeploy);
        call(Operations.createRemoveOperation(address));
    }

    public boolean isDeployed(String name) {
        try {
            return DeploymentManager.create(client).hasDeployment(name);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /**
     * Executes an operation and returns its result.
     *
     * @throws ServerFailure if the operation fails
     */
    public ModelNode call(ModelNode operation) {
        try {
            ModelNode response = client.execute(operation);
            if (!Operations.isSuccessfulOutcome(response)) {
                throw new ServerFailure(operation.get("operation").asString() + " failed: "
                        + FailureText.oneLine(
                                Operations.getFailureDescription(response).asString()));
            }
            return Operations.readResult(response);
        } catch (IOException failure) {
            throw new UncheckedIOException("The server's management interface does not respond", failure);
        }
    }

    /** Returns the underlying client, for operations that this class does not offer. */
    public ModelControllerClient client() {
        return client;
    }

    @Override
    public void close() {
        try {
            client.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void deploy(Deployment deployment) {
        try {
            DeploymentResult result = DeploymentManager.create(client).forceDeploy(deployment);
            if (!result.successful()) {
                throw new ServerFailure(deployment.getName() + " can't be deployed: "
                        + FailureText.oneLine(result.getFailureMessage()));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException("The server's management interface does not respond", failure);
        }
    }
}
