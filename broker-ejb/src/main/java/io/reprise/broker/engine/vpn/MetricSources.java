package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.metrics.EndpointSampler;
import io.reprise.broker.engine.metrics.EngineMetrics;
import io.reprise.broker.engine.metrics.EngineMetrics.Source;
import io.reprise.broker.engine.retention.OldestMessageFinder;
import io.reprise.broker.model.spi.ReadStart;
import io.reprise.broker.model.spi.management.Activations;
import io.reprise.broker.model.spi.management.PushCountersRegistry;
import io.reprise.broker.model.spi.management.TimedActivation;
import io.reprise.broker.model.spi.wire.WireRegistry;
import java.util.Optional;
import java.util.function.Function;

/** Tells the metrics where a broker's values come from. They are read at each scrape. */
record MetricSources(EngineBroker broker, VpnRegistry vpns) {
    void register(EngineMetrics metrics, OwnedVpn.EngineContext context, HistoryListMonitor history) {
        metrics.registerMemory(context.memory(), context.backlogMemory(), context.failures());
        metrics.registerListeners(broker.shared(WireRegistry.class, WireRegistry::new), context.clock());
        metrics.registerDatabaseHistory(history::length);
        metrics.registerCluster(
                () -> broker.forClients().cluster().nodes(), vpns.ownership().directory()::failovers);

        PushCountersRegistry pushes = broker.shared(PushCountersRegistry.class, PushCountersRegistry::new);
        metrics.registerPushes(
                sink -> vpns.names().forEach(vpn -> sink.accept(vpn, pushes.deliveryPointStatistics(vpn))));
        metrics.registerVpnStatistics(ofAll(vpn -> broker.administration(vpn).statistics()));
        metrics.registerRejections(ofAll(vpn -> vpn.counters().rejections()));
        metrics.registerLive(ofAll(VpnSupervisor::liveStatistics));
        metrics.registerReplayLogs(
                wherePresent(vpn -> broker.administration(vpn).replayLogMetrics()));
        Activations activations = broker.shared(Activations.class, Activations::new);
        metrics.registerEndpointsAndBeans(
                ofOwned(new EndpointSampler()::sample), () -> activations.ofType(TimedActivation.class));
        metrics.registerStorage(ofOwned(OwnedVpn::storage));
        metrics.registerOldestMessages(
                ofOwned(vpn -> new OldestMessageFinder(vpn.core())::find),
                context.threads().background());
    }

    private <T> Source<T> ofAll(Function<VpnSupervisor, T> value) {
        return wherePresent(value.andThen(Optional::of));
    }

    private <T> Source<T> ofOwned(Function<OwnedVpn, T> value) {
        return wherePresent(vpn -> Optional.ofNullable(vpn.epochOrNull()).map(value));
    }

    private <T> Source<T> wherePresent(Function<VpnSupervisor, Optional<T>> value) {
        return sink -> vpns.supervisors()
                .forEach(vpn -> ReadStart.withoutWaiting(() -> value.apply(vpn))
                        .ifPresent(found -> sink.accept(vpn.vpn(), found)));
    }
}
