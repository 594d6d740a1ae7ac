package io.reprise.broker.ra.xa;

import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.ra.server.WrappedResources;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/**
 * The XAResource of a VPN, for one participant or, in recovery, for none. Branches are found by Xid alone, so any
 * instance for a VPN can prepare, commit or roll back any of its branches. When recovery uses a connection factory's
 * resource, that resource covers all VPNs, because the server gives recovery one resource per connection factory and
 * not one per VPN.
 *
 * <p>Throws only XAException [LOG.md L25]. The transaction manager enforces transaction timeouts. One thread at a time
 * calls it for a branch, except that the transaction reaper may roll back while the application's thread still runs.
 */
public final class VpnXaResource implements XAResource {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(5);

    private final VpnAccess access;
    private final @Nullable BranchParticipant participant;
    private final @Nullable SlotWriter slotWriter;
    private final @Nullable OverlapHost overlapHost;
    private final BranchCompleter completer;
    private final RecoveredBranches branchesOfThisVpn;
    private final RecoveredBranches scannedBranches;
    /** Set by the first recovery scan. From then on, commit and rollback cover the same VPNs as the scan. */
    private volatile boolean recovering;

    private volatile @Nullable BranchRegistry registry;
    private volatile Duration timeout = DEFAULT_TIMEOUT;

    /** Belongs to the latest branch, which the registry forgets if that resource is called first. */
    private volatile @Nullable OverlappedCommit overlapped;

    private VpnXaResource(
            VpnAccess access,
            @Nullable BranchParticipant participant,
            @Nullable SlotWriter slotWriter,
            @Nullable OverlapHost overlapHost) {
        this.slotWriter = slotWriter;
        this.overlapHost = overlapHost;
        this.access = access;
        this.participant = participant;
        this.completer = new BranchCompleter(access, true);
        this.branchesOfThisVpn = new RecoveredBranches(access, false);
        this.scannedBranches = new RecoveredBranches(access, participant != null);
    }

    /** Creates the resource for a participant. If recovery uses it, it lists and completes the branches of all VPNs. */
    public static VpnXaResource of(VpnAccess access, BranchParticipant participant) {
        return of(access, participant, null);
    }

    /** @param slotWriter the application's datasource, in whose transaction the branches that this resource begins may commit */
    public static VpnXaResource of(VpnAccess access, BranchParticipant participant, @Nullable SlotWriter slotWriter) {
        return new VpnXaResource(access, participant, slotWriter, null);
    }

    /** @param overlapHost null to use that of the registry's {@link DecisionHost}, as a sender does */
    public static VpnXaResource ofBean(
            VpnAccess access,
            BranchParticipant participant,
            @Nullable SlotWriter slotWriter,
            @Nullable OverlapHost overlapHost) {
        return new VpnXaResource(access, participant, slotWriter, overlapHost);
    }

    /** Creates a resource that recovers this VPN's branches but cannot be enlisted. It needs no closing. */
    public static VpnXaResource forRecovery(VpnAccess access) {
        return new VpnXaResource(access, null, null, null);
    }

    @Override
    public void start(Xid xid, int flags) throws XAException {
        if ((flags & (TMJOIN | TMRESUME)) == 0) {
            begin(xid);
        } else {
            join(require(xid), xid);
        }
    }

    @Override
    public void end(Xid xid, int flags) throws XAException {
        try {
            requireParticipant().leave();
        } catch (RuntimeException e) {
            throw XaFailure.of(
                    XAException.XAER_RMERR,
                    "cannot end the association with branch " + BranchName.of(access.name(), xid),
                    e);
        }
        Branch branch = find(xid);
        if (branch != null) {
            if ((flags & TMFAIL) != 0) {
                branch.markRollbackOnly();
            }
            branch.endAssociation(requireParticipant());
        }
        if ((flags & TMSUCCESS) != 0) {
            registry().associationEnded();
        }
    }

    @Override
    public int prepare(Xid xid) throws XAException {
        OverlappedCommit successor = successorOf(xid);
        if (successor != null) {
            successor.startPrepare();
            return XA_OK;
        }
        return completer.prepare(require(xid), xid);
    }

    @Override
    public void commit(Xid xid, boolean onePhase) throws XAException {
        OverlappedCommit successor = successorOf(xid);
        if (successor != null) {
            successor.startCommit();
            return;
        }
        Branch branch = onePhase ? require(xid) : find(xid);
        if (branch == null) {
            commitRecovered(xid);
        } else if (onePhase) {
            completer.commitOnePhase(branch, timeout);
        } else {
            secondPhase().commitPrepared(branch, xid);
        }
    }

    @Override
    public void rollback(Xid xid) throws XAException {
        if (successorOf(xid) != null) {
            return;
        }
        Branch branch = find(xid);
        if (branch == null) {
            recoveredBranches().rollback(xid);
        } else {
            secondPhase().rollback(branch, xid);
        }
    }

    @Override
    public void forget(Xid xid) throws XAException {
        recoveredBranches().forget(xid);
    }

    /** Returns all prepared branches in the first call of a scan, and none in later calls. */
    @Override
    public Xid[] recover(int flags) throws XAException {
        if ((flags & TMSTARTRSCAN) == 0) {
            return new Xid[0];
        }
        recovering = true;
        Set<Xid> listed = new LinkedHashSet<>(List.of(scannedBranches.list()));
        Optional<DecisionHost> decisions = registry().decisions();
        if (participant != null && decisions.isPresent()) {
            listed.addAll(decisions.get().recover());
        }
        return listed.toArray(Xid[]::new);
    }

    private void commitRecovered(Xid xid) throws XAException {
        Optional<DecisionHost> decisions = registry().decisions();
        if (decisions.isEmpty() || !decisions.get().commit(BranchId.of(xid))) {
            recoveredBranches().commit(xid);
        }
    }

    private @Nullable OverlappedCommit successorOf(Xid xid) throws XAException {
        Branch branch = find(xid);
        OverlappedCommit second =
                branch == null ? overlapped : branch.secondResource().orElse(null);
        return second != null && second.hasTakenOver(xid) ? second : null;
    }

    private BranchCompleter secondPhase() {
        return recovering ? new BranchCompleter(access, false) : completer;
    }

    private RecoveredBranches recoveredBranches() {
        return recovering ? scannedBranches : branchesOfThisVpn;
    }

    /**
     * Returns whether both resources belong to the same VPN of the same broker [LOG.md L26]. The argument may be a
     * foreign resource [WILDFLY.md 9], or one that the server has wrapped. A resource that lists one VPN differs from
     * one that lists all, because recovery would otherwise treat the shorter list as the newer one.
     */
    @Override
    public boolean isSameRM(XAResource other) {
        return WrappedResources.innermost(other) instanceof VpnXaResource that
                && access.name().equals(that.access.name())
                && (participant == null) == (that.participant == null)
                && access.isSameBroker(that.access);
    }

    @Override
    public int getTransactionTimeout() {
        return (int) timeout.toSeconds();
    }

    /** Only limits the wait for the outcome of an interrupted one-phase commit. */
    @Override
    public boolean setTransactionTimeout(int seconds) {
        timeout = seconds > 0 ? Duration.ofSeconds(seconds) : DEFAULT_TIMEOUT;
        return true;
    }

    @Override
    public String toString() {
        return "VpnXaResource[" + access.name() + "]";
    }

    private @Nullable Branch find(Xid xid) throws XAException {
        return registry().find(access.name(), xid);
    }

    private Branch require(Xid xid) throws XAException {
        Branch branch = find(xid);
        if (branch == null) {
            throw failure(XAException.XAER_NOTA, xid, "is not known");
        }
        return branch;
    }

    /** Returns the registry, which is cached so that a delivery that outlives its adapter can still use it. */
    private BranchRegistry registry() throws XAException {
        BranchRegistry cached = registry;
        if (cached == null) {
            try {
                cached = access.branches();
            } catch (RuntimeException e) {
                throw XaFailure.of(XAException.XAER_RMFAIL, "VPN " + access.name(), e);
            }
            registry = cached;
        }
        return cached;
    }

    private void begin(Xid xid) throws XAException {
        Branch branch = registry().create(access.name(), xid);
        if (branch == null) {
            throw failure(XAException.XAER_DUPID, xid, "exists");
        }
        boolean joined = false;
        try {
            join(branch, xid);
            joined = true;
        } finally {
            if (!joined) {
                registry().forget(branch);
            }
        }
        if (!(xid instanceof LocalXid)) {
            watchCompletion(branch);
        }
    }

    /** Registers the synchronizations in the order in which they must run. */
    private void watchCompletion(Branch branch) throws XAException {
        if (slotWriter != null) {
            SharedCommit.watch(branch, access, slotWriter);
        }
        Optional<DecisionHost> decisions = registry().decisions();
        OverlapHost host = overlapHost != null
                ? overlapHost
                : decisions.flatMap(DecisionHost::overlapHost).orElse(null);
        if (host != null) {
            OverlappedCommit second = new OverlappedCommit(branch, access, host);
            if (host.register(second)) {
                branch.setSecondResource(second);
                overlapped = second;
            }
        }
        decisions.ifPresent(keeper -> keeper.branchBegan(branch, access.name()));
    }

    private void join(Branch branch, Xid xid) throws XAException {
        try {
            if (!branch.addParticipant(requireParticipant())) {
                throw failure(XAException.XAER_PROTO, xid, "is " + branch.state());
            }
        } catch (RuntimeException e) {
            throw XaFailure.of(XAException.XAER_RMERR, "cannot join branch " + branch.id(), e);
        }
    }

    private BranchParticipant requireParticipant() throws XAException {
        if (participant == null) {
            throw XaFailure.of(XAException.XAER_PROTO, "a recovery resource cannot be enlisted in a transaction");
        }
        return participant;
    }

    private XAException failure(int code, Xid xid, String text) {
        return XaFailure.of(code, "branch " + BranchName.of(access.name(), xid) + " " + text);
    }
}
