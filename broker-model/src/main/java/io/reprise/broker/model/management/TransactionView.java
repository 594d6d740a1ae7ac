package io.reprise.broker.model.management;

import io.reprise.broker.model.publish.BranchId;

/**
 * A prepared XA branch.
 *
 * @param node the server that prepared it, in a cluster by its transaction node identifier; empty if the prepare record is missing
 * @param preparedTimeMillis when it was prepared, in epoch milliseconds; 0 if the prepare record is missing
 * @param publishedMsgs the messages that a commit publishes
 * @param consumedMsgs the deliveries that a commit acknowledges
 */
public record TransactionView(
        BranchId xid,
        TransactionState state,
        String node,
        long preparedTimeMillis,
        int publishedMsgs,
        int consumedMsgs) {

    /** Returns this branch as committed or rolled back by an administrator. */
    public TransactionView resolved(boolean committed) {
        TransactionState outcome =
                committed ? TransactionState.HEURISTICALLY_COMMITTED : TransactionState.HEURISTICALLY_ROLLED_BACK;
        return new TransactionView(xid, outcome, node, preparedTimeMillis, publishedMsgs, consumedMsgs);
    }
}
