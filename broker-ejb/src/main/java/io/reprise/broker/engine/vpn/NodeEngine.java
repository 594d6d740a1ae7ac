package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.client.ClientTally;
import io.reprise.broker.engine.cluster.ClusterEngine;
import io.reprise.broker.engine.cluster.OwnedEpoch;
import io.reprise.broker.engine.feature.FeatureHost;
import io.reprise.broker.engine.owner.OwnerDirectory;
import io.reprise.broker.engine.repair.DamagedVpn;
import io.reprise.broker.engine.routing.EngineVpn;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.vpn.Caller;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Gives the cluster its view of this node's engine. */
record NodeEngine(EngineBroker local, EngineVpns vpns, FeatureHost features) implements ClusterEngine {
    private record Running(VpnLife life, Tenure tenure) implements OwnedEpoch {
        @Override
        public long epoch() {
            return tenure.store().epoch();
        }

        @Override
        public long openingCommitNo() {
            return tenure.store().openingCommitNo();
        }

        @Override
        public long lastCommitNo() {
            return tenure.core().figures().lastCommitNo();
        }

        @Override
        public boolean hasPreparedBranches() {
            return tenure.core().figures().preparedBranches() > 0;
        }

        @Override
        public boolean isEnding() {
            return tenure.core().intake().isClosed();
        }

        @Override
        public boolean isDeparting() {
            return isEnding() || life.isHandingOver(tenure);
        }

        @Override
        public boolean isDamaged() {
            return false;
        }
    }

    /** Other nodes link to a damaged VPN to export, repair or delete it. */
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
        return new EngineVpn(features.scope(caller), ClientTally.NOBODY);
    }

    @Override
    public @Nullable OwnedEpoch owned(String vpnName) {
        VpnLife life = vpns.find(vpnName);
        if (life == null || !features.hasStarted()) {
            return null;
        }
        Tenure tenure = life.tenureOrNull();
        if (tenure != null) {
            return life.isReady() ? new Running(life, tenure) : null;
        }
        DamagedVpn damaged = life.damaged();
        return damaged == null
                ? null
                : new Damaged(damaged, damaged.store().epoch(), damaged.store().openingCommitNo());
    }

    @Override
    public OwnerDirectory owners() {
        return vpns.ownership().directory();
    }

    @Override
    public @Nullable BooleanSupplier deletionOf(String vpnName) {
        VpnLife life = vpns.find(vpnName);
        return life == null ? null : life::isGone;
    }

    @Override
    public void discoverVpns() {
        try {
            vpns.look(Duration.ofSeconds(1));
        } catch (StoreUnavailableException e) {
            throw new BrokerException(ErrorCode.DATABASE_UNAVAILABLE, "Cannot list the VPNs: " + e.getMessage(), e);
        }
    }

    @Override
    public void requireDefinitions() {
        local.requireDefinitions();
    }

    @Override
    public Duration ownerSilence() {
        return local.connected().owners().ownerSilence();
    }

    @Override
    public void stepDownIfReplaced(String vpnName) {
        VpnLife life = vpns.find(vpnName);
        if (life != null) {
            owners().owner(vpnName).ifPresent(life::stepDownFor);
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
        vpns.handOver(local.life(vpnName), node);
    }
}
