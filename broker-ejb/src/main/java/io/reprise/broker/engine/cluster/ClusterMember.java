package io.reprise.broker.engine.cluster;

/**
 * Makes a broker a node of a cluster.
 *
 * @param transport not yet started; the broker starts and closes it
 * @param transactionNodeId the transaction manager's node identifier, which must be unique in the cluster
 */
public record ClusterMember(Transport transport, String transactionNodeId) {}
