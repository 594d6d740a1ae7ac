package io.reprise.broker.ra.xa;

import io.reprise.broker.model.publish.BranchId;
import javax.transaction.xa.Xid;

/** Identifies a branch across all VPNs, each of which is a resource manager [LOG.md L26]. */
record BranchName(String vpnName, BranchId id) {
    static BranchName of(String vpnName, Xid xid) {
        return new BranchName(vpnName, BranchId.of(xid));
    }

    @Override
    public String toString() {
        return id + "@" + vpnName;
    }
}
