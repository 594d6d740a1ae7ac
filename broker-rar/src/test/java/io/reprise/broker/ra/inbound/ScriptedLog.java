package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.spi.management.ServerCommits.Unfinished;
import io.reprise.broker.ra.xa.Branch;
import io.reprise.broker.ra.xa.DecisionHost;
import io.reprise.broker.ra.xa.OverlapHost;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javax.transaction.xa.Xid;

/** A transaction log whose unfinished commits a test writes itself. */
record ScriptedLog(List<Unfinished> commits, Consumer<Branch> onBegin) implements DecisionHost {
    @Override
    public void branchBegan(Branch branch, String vpnName) {
        onBegin.accept(branch);
    }

    @Override
    public Optional<OverlapHost> overlapHost() {
        return Optional.empty();
    }

    @Override
    public List<Unfinished> unfinished(String vpnName) {
        return commits;
    }

    @Override
    public List<BranchId> recover() {
        return List.of();
    }

    @Override
    public boolean commit(BranchId xid) {
        return false;
    }

    @Override
    public void discardRecordOf(Xid xid) {}

    @Override
    public boolean protects(Xid xid) {
        return false;
    }
}
