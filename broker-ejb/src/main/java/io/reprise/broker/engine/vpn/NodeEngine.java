package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.client.ClientCounters;
import io.reprise.broker.engine.cluster.ClusterEngine;
import io.reprise.broker.engine.cluster.OwnedEpoch;
import io.reprise.broker.engine.feature.FeatureHost;
import io.reprise.broker.engine.owner.OwnerDirectory;
import io.reprise.broker.engine.repair.DamagedVpn;
import io.reprise.broker.engine.routing.EngineVpn;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.vpn.Caller;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Gives the cluster its view of this node's engine. */
record NodeEngine(EngineBroker local, VpnRegistry vpns, FeatureHost features) implements ClusterEngine {
    private record Running(VpnSupervisor supervisor, OwnedVpn ownedVpn) implements OwnedEpoch {
        @Override
        public long epoch() {
            return ownedVpn.store().epoch();
        }

        @Override
        public long openingCommitNo() {
            return ownedVpn.store().openingCommitNo();
        }

        @Override
        public long lastCommitNo() {
            return ownedVpn.core().summary().lastCommitNo();
        }

        @Override
        public boolean hasPreparedBranches() {
            return ownedVpn.core().summary().preparedBranches() > 0;
        }

        @Override
        public boolean isEnding() {
            return ownedVpn.core().intake().isClosed();
        }

        @Override
        public boolean isDeparting() {
            return isEnding() || supervisor.isHandingOver(ownedVpn);
        }

        @Override
        public boolean isDamaged() {
            return false;
        }
    }

    /** Other nodes connect to the owner of a damaged VPN to export, repair or delete it. */
    private record Damaged(DamagedVpn vpn, long epoch, long openingCommitNo) implements OwnedEpoch {
        @Override
        public long lastCommitNo() {
            return openingCommitNo;
        }

        @Override
        public boolean hasPreparedBranches() {
            return false;
        }

        @Override
        public boolean isEnding() {
            return vpn.isReleased();
        }

        @Override
        public boolean isDeparting() {
            return isEnding();
        }

        @Override
        public boolean isDamaged() {
            return true;
        }
    }

    @Override
    public VpnSpi connection(Caller caller) {
        return new EngineVpn(features.scope(caller), ClientCounters.ANONYMOUS);
    }

    @Override
    public @Nullable OwnedEpoch owned(String vpnName) {
        VpnSupervisor supervisor = vpns.find(vpnName);
        if (supervisor == null || !features.hasStarted()) {
            return null;
        }
        OwnedVpn ownedVpn = supervisor.epochOrNull();
        if (ownedVpn != null) {
            return new Running(supervisor, ownedVpn);
        }
        DamagedVpn damaged = supervisor.damaged();
        return damaged == null
                ? null
                : new Damaged(damaged, damaged.store().epoch(), damaged.store().openingCommitNo());
    }

    @Override
    public FormatLevel formatLevel() {
        return local.formatLevel();
    }

    @Override
    public OwnerDirectory owners() {
        return vpns.ownership().directory();
    }

    @Override
    public @Nullable BooleanSupplier deletionOf(String vpnName) {
        VpnSupervisor supervisor = vpns.find(vpnName);
        return supervisor == null ? null : supervisor::isDeleted;
    }

    @Override
    public void discoverVpns() {
        try {
            vpns.discover(Duration.ofSeconds(1));
        } catch (StoreUnavailableException e) {
            throw new BrokerException(ErrorCode.DATABASE_UNAVAILABLE, "Cannot list the VPNs: " + e.getMessage(), e);
        }
    }

    @Override
    public Duration ownerSilence() {
        return local.requireCatalog().owners().ownerSilence();
    }

    @Override
    public void stepDownIfReplaced(String vpnName) {
        VpnSupervisor supervisor = vpns.find(vpnName);
        if (supervisor != null) {
            owners().owner(vpnName).ifPresent(supervisor::stepDownFor);
        }
    }

    @Override
    public void requireCanOwn(String vpnName) {
        if (!features.hasStarted()) {
            throw new BrokerException(ErrorCode.VPN_STARTING, "it is still starting");
        }
        vpns.requireCanOwn(vpnName);
    }

    @Override
    public void handOver(String vpnName, String node) {
        vpns.handOver(local.supervisor(vpnName), node);
    }
}
