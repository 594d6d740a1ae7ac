package io.reprise.broker.engine.cluster;

import io.reprise.broker.model.spi.UpgradeSpi;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;

/**
 * Makes a broker a node of a cluster.
 *
 * @param transport not yet started; the broker starts and closes it
 * @param transactionNodeId the transaction manager's node identifier, which must be unique in the cluster
 * @param linkWorkers wraps the executor of the {@link Link}s, so that a simulation can wait until the node is idle
 * @param release what the node announces to the others
 */
public record ClusterMember(
        Transport transport,
        String transactionNodeId,
        UnaryOperator<Executor> linkWorkers,
        UpgradeSpi.Release release) {

    public ClusterMember(Transport transport, String transactionNodeId) {
        this(transport, transactionNodeId, UnaryOperator.identity(), UpgradeSpi.Release.CURRENT);
    }
}
