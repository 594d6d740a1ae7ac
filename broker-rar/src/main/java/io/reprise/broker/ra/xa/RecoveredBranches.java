package io.reprise.broker.ra.xa;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import javax.transaction.xa.XAException;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/**
 * Lists, commits and rolls back prepared branches for XA recovery, in one VPN or in all. A transaction manager treats a
 * branch as complete if a reachable resource manager does not list it. The whole listing therefore fails if any VPN is
 * unavailable. Thread-safe.
 *
 * @param primaryVpn the only VPN, or the first one to query
 */
record RecoveredBranches(VpnAccess primaryVpn, boolean allVpns) {
    private static final Logger LOG = SafeLogger.of(RecoveredBranches.class);

    /** Commits or rolls back a branch that is still in this adapter's registry. */
    private interface RegisteredBranchAction {
        void decide(BranchCompleter completer, Branch branch, Xid xid) throws XAException;
    }

    Xid[] list() throws XAException {
        List<Xid> all = new ArrayList<>(preparedIn(primaryVpn));
        // List the other VPNs afterwards: the primary VPN becomes available only once all VPNs are known.
        for (VpnAccess other : otherVpns()) {
            all.addAll(preparedIn(other));
        }
        return all.toArray(Xid[]::new);
    }

    private static List<Xid> preparedIn(VpnAccess vpn) throws XAException {
        try {
            return vpn.vpn().preparedBranches();
        } catch (BrokerException e) {
            if (e.code() == ErrorCode.NOT_FOUND) {
                return List.of();
            }
            throw listingFailure(vpn, e);
        } catch (RuntimeException e) {
            throw listingFailure(vpn, e);
        }
    }

    private static XAException listingFailure(VpnAccess vpn, RuntimeException cause) {
        return XaFailure.withoutStackTrace(XAException.XAER_RMFAIL, "prepared branches of VPN " + vpn.name(), cause);
    }

    void commit(Xid xid) throws XAException {
        decide(xid, "commit", BranchCompleter::commitPrepared, BranchCompleter::commitRecovered);
    }

    void rollback(Xid xid) throws XAException {
        decide(xid, "rollback", BranchCompleter::rollback, BranchCompleter::rollbackRecovered);
    }

    /** Succeeds if no VPN has a heuristic outcome for the branch afterwards. */
    void forget(Xid xid) throws XAException {
        for (VpnAccess vpn : vpns()) {
            CommitOutcome outcome = new BranchCompleter(vpn, false).forget(xid);
            if (outcome instanceof Stored) {
                return;
            }
            if (!isUnknownBranchOrVpn(outcome)) {
                throw XaFailure.of(XAException.XAER_RMFAIL, BranchName.of(vpn.name(), xid), outcome);
            }
        }
    }

    private List<VpnAccess> vpns() throws XAException {
        List<VpnAccess> vpns = new ArrayList<>(List.of(primaryVpn));
        vpns.addAll(otherVpns());
        return vpns;
    }

    /** Commits or rolls back the branch in the VPN that has it. Throws {@code XAER_NOTA} only if no VPN has it. */
    private void decide(
            Xid xid,
            String operation,
            RegisteredBranchAction onRegistered,
            BiFunction<BranchCompleter, Xid, CommitOutcome> onUnregistered)
            throws XAException {
        XAException failure = null;
        for (VpnAccess vpn : vpns()) {
            BranchCompleter completer = new BranchCompleter(vpn, false);
            Branch registered = findRegistered(vpn, xid);
            if (registered != null) {
                onRegistered.decide(completer, registered, xid);
                return;
            }
            CommitOutcome outcome = onUnregistered.apply(completer, xid);
            if (outcome instanceof Stored) {
                LOG.log(
                        Level.INFO,
                        "recovered branch {0} {1}: {2}",
                        BranchName.of(vpn.name(), xid),
                        operation,
                        outcome);
                return;
            }
            XAException heuristic = XaFailure.heuristic(BranchName.of(vpn.name(), xid), outcome);
            if (heuristic != null) {
                throw heuristic;
            }
            failure = moreSevereFailure(failure, vpn, xid, outcome);
        }
        throw failure == null ? XaFailure.of(XAException.XAER_NOTA, "branch without a VPN") : failure;
    }

    private static @Nullable Branch findRegistered(VpnAccess vpn, Xid xid) throws XAException {
        try {
            return vpn.branches().find(vpn.name(), xid);
        } catch (RuntimeException e) {
            throw XaFailure.of(XAException.XAER_RMFAIL, "VPN " + vpn.name(), e);
        }
    }

    private static XAException moreSevereFailure(
            @Nullable XAException before, VpnAccess vpn, Xid xid, CommitOutcome outcome) {
        if (before != null && before.errorCode == XAException.XAER_RMFAIL) {
            return before;
        }
        int code = isUnknownBranchOrVpn(outcome) ? XAException.XAER_NOTA : XAException.XAER_RMFAIL;
        return XaFailure.of(code, BranchName.of(vpn.name(), xid), outcome);
    }

    private static boolean isUnknownBranchOrVpn(CommitOutcome outcome) {
        return BranchCompleter.isUnknownBranch(outcome)
                || outcome instanceof Rejected rejected && rejected.code() == ErrorCode.NOT_FOUND;
    }

    private List<VpnAccess> otherVpns() throws XAException {
        if (!allVpns) {
            return List.of();
        }
        try {
            return primaryVpn.vpnNames().stream()
                    .filter(name -> !name.equals(primaryVpn.name()))
                    .map(primaryVpn::sibling)
                    .toList();
        } catch (RuntimeException e) {
            throw XaFailure.withoutStackTrace(XAException.XAER_RMFAIL, "VPNs of the broker", e);
        }
    }
}
