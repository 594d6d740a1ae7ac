package io.reprise.broker.engine.cluster.route;

import io.reprise.broker.engine.cluster.ClusterEngine;
import io.reprise.broker.engine.cluster.Peers;
import io.reprise.broker.engine.cluster.link.OwnerRoute;
import io.reprise.broker.engine.cluster.link.Target;
import io.reprise.broker.engine.owner.Owner;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.TransactionState;
import io.reprise.broker.model.management.TransactionView;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.work.SerialWork;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import javax.transaction.xa.Xid;

/** Raises and clears the cluster's alarms for one VPN. */
final class RouteAlarms {

    private static final Duration LOSS_ALARM_DURATION = Duration.ofHours(24);
    private static final System.Logger LOG = SafeLogger.of(RouteAlarms.class);

    private final OwnerRoute route;
    private final ClusterEngine engine;
    private final Peers peers;
    private final InstantSource clock;
    private final Alarms alarms;
    private final SerialWork branchCheck;
    private Instant lostAt = Instant.MIN;

    RouteAlarms(OwnerRoute route, ClusterEngine engine, Peers peers, InstantSource clock, Executor workers) {
        this.route = route;
        this.engine = engine;
        this.peers = peers;
        this.clock = clock;
        this.alarms = engine.local().shared(Alarms.class, Alarms::new);
        this.branchCheck = new SerialWork(workers, this::checkBranches);
    }

    /** Never blocks. One thread at a time. */
    void check() {
        // Wait for ownerSilence: until then, the last heartbeat could be that of an owner that has crashed.
        boolean unreachable = route.target() == null
                && route.outage().compareTo(engine.ownerSilence()) > 0
                && engine.owners()
                        .owner(route.vpnName())
                        .filter(this::isAliveButUnlinked)
                        .isPresent();
        set(
                AlarmCode.OWNER_UNREACHABLE,
                unreachable ? Map.of("", String.valueOf(route.unavailable().getMessage())) : Map.of());
        route.commits().takeLoss().ifPresent(loss -> {
            lostAt = clock.instant();
            set(AlarmCode.COMMITS_LOST, Map.of("", loss));
        });
        if (lostAt.isBefore(clock.instant().minus(LOSS_ALARM_DURATION))) {
            set(AlarmCode.COMMITS_LOST, Map.of());
        }
        if (route.target() instanceof Target.Local own && own.epoch().hasPreparedBranches()) {
            branchCheck.signal();
        } else {
            set(AlarmCode.BRANCH_ORPHANED, Map.of());
        }
    }

    /** Whether the owner sends heartbeats but has no connection to this node. One that has a connection is still recovering the VPN. */
    private boolean isAliveButUnlinked(Owner owner) {
        return owner.heartbeatSeen()
                && !owner.released()
                && peers.members().stream().noneMatch(peer -> peer.address().equals(owner.address()));
    }

    private void checkBranches() {
        try {
            List<Xid> branches = engine.local().vpn(route.vpnName()).preparedBranches();
            List<Peers.Peer> linked = peers.members();
            Set<String> view = engine.owners().membership().orElseThrow().members();
            // A member that has only just joined has not sent its identity yet.
            if (!linked.stream().map(Peers.Peer::address).toList().containsAll(view)) {
                return;
            }
            Set<Xid> orphaned =
                    branches.stream().filter(xid -> isOrphaned(xid, linked)).collect(Collectors.toSet());
            // The ages come from the database, so they are read only if needed.
            set(AlarmCode.BRANCH_ORPHANED, orphaned.isEmpty() ? Map.of() : describeByNode(orphaned));
        } catch (BrokerException e) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "Cannot check the prepared branches of VPN '" + route.vpnName() + "'",
                    e);
        }
    }

    private static boolean isOrphaned(Xid xid, List<Peers.Peer> members) {
        return BranchId.of(xid)
                .transactionNode()
                .filter(node ->
                        members.stream().map(Peers.Peer::transactionNodeId).noneMatch(node::equals))
                .isPresent();
    }

    private Map<String, String> describeByNode(Set<Xid> orphaned) {
        return engine.local().administration(route.vpnName()).transactions().list().stream()
                .filter(branch -> branch.state() == TransactionState.IN_DOUBT && orphaned.contains(branch.xid()))
                .collect(Collectors.groupingBy(
                        TransactionView::node,
                        Collectors.collectingAndThen(
                                Collectors.summarizingLong(TransactionView::preparedTimeMillis),
                                times -> "branches in doubt: " + times.getCount() + "; the oldest was prepared "
                                        + Duration.ofMillis(clock.millis() - times.getMin())
                                                .toSeconds() + " s ago")));
    }

    private void set(AlarmCode code, Map<String, String> details) {
        alarms.set(code, route.vpnName(), details, clock.instant());
    }
}
