package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.statistics.DispatchMetrics;
import io.reprise.broker.engine.deliver.statistics.DispatchTotals;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.maintenance.BackgroundTask;
import io.reprise.broker.engine.traffic.RecentTraffic;
import io.reprise.broker.engine.traffic.RecentTraffic.Reading;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.spi.management.TrafficSample;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Feeds and reads a VPN's {@link RecentTraffic}. It never waits for the committer or the database. Thread-safe. */
record TrafficSampler(VpnSupervisor supervisor) implements BackgroundTask {
    @Override
    public void runOnce() {
        OwnedVpn vpn = supervisor.epochOrNull();
        if (vpn == null || !supervisor.recentTraffic().isDue(second(vpn))) {
            return;
        }
        Map<Long, Reading> endpoints = new HashMap<>();
        for (EndpointConfig endpoint : vpn.core().directory().all()) {
            EndpointDispatch dispatch = vpn.core().dispatch().endpoint(endpoint.id());
            if (dispatch != null) {
                endpoints.put(endpoint.id(), read(dispatch));
            }
        }
        supervisor.recentTraffic().add(second(vpn), read(vpn), endpoints);
    }

    List<TrafficSample> ofVpn() {
        OwnedVpn vpn = supervisor.epoch();
        return supervisor.recentTraffic().ofVpn(second(vpn), read(vpn));
    }

    List<TrafficSample> ofEndpoint(EndpointKind kind, String name) {
        OwnedVpn vpn = supervisor.epoch();
        EndpointConfig endpoint = vpn.core().endpoint(kind, name);
        return supervisor
                .recentTraffic()
                .ofEndpoint(endpoint.id(), second(vpn), read(vpn.core().dispatchOf(endpoint)));
    }

    private static long second(OwnedVpn vpn) {
        return vpn.core().clock().millis() / 1_000;
    }

    private static Reading read(OwnedVpn vpn) {
        VpnCore core = vpn.core();
        DispatchTotals totals = core.dispatch().totals();
        return new Reading(
                core.dispatch().traffic().received().total().events()
                        + vpn.live().received().total().events(),
                totals.counters().acknowledged(),
                totals.counters().redelivered(),
                core.summary().spooledMessages(),
                totals.inFlight());
    }

    private static Reading read(EndpointDispatch dispatch) {
        DispatchMetrics metrics = dispatch.metrics();
        return new Reading(
                dispatch.traffic().received().total().events(),
                metrics.counters().acknowledged(),
                metrics.counters().redelivered(),
                dispatch.storedSummary().messages(),
                metrics.inFlight());
    }
}
