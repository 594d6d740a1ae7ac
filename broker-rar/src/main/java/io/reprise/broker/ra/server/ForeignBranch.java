package io.reprise.broker.ra.server;

import io.reprise.broker.model.publish.BranchId;

/**
 * The XA branch of a resource other than the broker.
 *
 * @param isDataSource false for a connection factory, whose recovery may go by another name
 */
public record ForeignBranch(BranchId xid, String jndiName, boolean isDataSource) {}
