package io.reprise.broker.ra.xa;

import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnEndListeners;
import io.reprise.broker.ra.server.DatabaseBranches;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/**
 * Holds the uncompleted branches, so that all XAResources of a VPN, including the one for recovery, resolve an Xid to
 * the same branch. This lets a delivery and the sends of its message-driven bean share a branch (isSameRM, TMJOIN).
 * Thread-safe.
 */
public final class BranchRegistry implements DatabaseBranches {
    private final ConcurrentMap<BranchName, Branch> branches = new ConcurrentHashMap<>();
    private final OnePhaseCommits onePhaseCommits;
    private volatile @Nullable Runnable endListener;
    private volatile Optional<DecisionHost> decisions = Optional.empty();

    /** Creates a registry that no other user of the broker shares. */
    public BranchRegistry() {
        this(new OnePhaseCommits(() -> false, OnePhaseCommits.Limits.DEFAULT));
    }

    BranchRegistry(OnePhaseCommits onePhaseCommits) {
        this.onePhaseCommits = onePhaseCommits;
    }

    public static BranchRegistry of(BrokerSpi broker) {
        VpnEndListeners endListeners = broker.shared(VpnEndListeners.class, VpnEndListeners::new);
        return broker.shared(
                BranchRegistry.class,
                () -> new BranchRegistry(
                        new OnePhaseCommits(endListeners::hasBrokerStopped, OnePhaseCommits.Limits.DEFAULT)));
    }

    public OnePhaseCommits onePhaseCommits() {
        return onePhaseCommits;
    }

    /**
     * Sets what a transaction's thread runs when its work with the broker ends, which is before any resource prepares. The first listener is
     * kept, because it belongs to the adapter that stops last.
     */
    public synchronized void setEndListenerIfAbsent(Runnable listener) {
        if (endListener == null) {
            endListener = listener;
        }
    }

    /** Must be called before recovery first reaches the broker. Returns false if another adapter came first. */
    public synchronized boolean setDecisionsIfAbsent(DecisionHost host) {
        if (decisions.isPresent()) {
            return false;
        }
        decisions = Optional.of(host);
        return true;
    }

    /** Returns empty outside a server. */
    public Optional<DecisionHost> decisions() {
        return decisions;
    }

    @Override
    public void preparing(Xid xid) {
        BranchId other = BranchId.of(xid);
        for (Branch branch : branches.values()) {
            branch.secondResource().ifPresent(second -> second.startPrepareBeside(other));
        }
    }

    @Override
    public void onePhaseCommitWasCut(Xid xid) {
        decisions.ifPresent(host -> host.discardRecordOf(xid));
    }

    @Override
    public boolean protects(Xid xid) {
        return decisions.filter(host -> host.protects(xid)).isPresent();
    }

    void associationEnded() {
        Runnable listener = endListener;
        if (listener != null) {
            listener.run();
        }
    }

    /** Returns the number of Xids of uncompleted branches. Steady growth indicates a leak. */
    public int size() {
        return branches.size();
    }

    /** Registers a new branch. Returns null if one with that Xid exists. */
    @Nullable
    Branch create(String vpnName, Xid xid) {
        BranchName id = BranchName.of(vpnName, xid);
        Branch branch = new Branch(this, id);
        return branches.putIfAbsent(id, branch) == null ? branch : null;
    }

    @Nullable
    Branch find(String vpnName, Xid xid) {
        return branches.get(BranchName.of(vpnName, xid));
    }

    void addStoredName(Branch branch) {
        branches.put(branch.id(), branch);
    }

    void forget(Branch branch) {
        branches.remove(branch.enlistedId(), branch);
        branches.remove(branch.id(), branch);
    }
}
