package io.reprise.broker.engine.metrics;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.statistics.DispatchMetrics;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.state.EndpointSummary;
import io.reprise.broker.engine.traffic.Meter;
import io.reprise.broker.engine.traffic.Traffic;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.live.LiveStatistics;
import io.reprise.broker.model.management.Statistic;
import io.reprise.broker.model.management.VpnTraffic;
import java.util.EnumMap;
import java.util.Map;
import java.util.OptionalLong;

/** Collects the traffic statistics of a VPN since this server last opened it. Thread-safe. */
public final class EngineTraffic implements VpnTraffic {
    private final VpnEpoch epoch;
    private final VpnCore core;

    public EngineTraffic(VpnEpoch epoch) {
        this.epoch = epoch;
        this.core = epoch.core();
    }

    @Override
    public Map<Statistic, Long> ofVpn() {
        core.sends().awaitForStatistics();
        return core.dispatch().traffic().sinceCleared(vpnTotals());
    }

    @Override
    public void clearVpn() {
        core.sends().awaitForStatistics();
        core.dispatch().traffic().clear(vpnTotals());
    }

    @Override
    public Map<Statistic, Long> ofEndpoint(EndpointKind kind, String name) {
        EndpointConfig endpoint = core.endpoint(kind, name);
        EndpointDispatch dispatch = core.dispatchOf(endpoint);
        core.sends().awaitForStatistics(endpoint.id());
        Map<Statistic, Long> values = dispatch.traffic().sinceCleared(totals(dispatch));
        values.remove(Statistic.OLDEST_SPOOLED_TIME);
        oldestMillis(endpoint, dispatch).ifPresent(millis -> values.put(Statistic.OLDEST_SPOOLED_TIME, millis / 1_000));
        return values;
    }

    @Override
    public void clearEndpoint(EndpointKind kind, String name) {
        EndpointDispatch dispatch = core.dispatchOf(core.endpoint(kind, name));
        core.sends().awaitForStatistics(dispatch.config().id());
        dispatch.traffic().clear(totals(dispatch));
    }

    /** Returns the arrival time of the endpoint's first message; 0 if it has none. */
    OptionalLong oldestMillis(EndpointConfig endpoint, EndpointDispatch dispatch) {
        long msgId = dispatch.storedSummary().oldestMsgId();
        return msgId == 0
                ? OptionalLong.of(0)
                : core.dispatch().arrivalTimes().millis(endpoint.id(), msgId, epoch.background());
    }

    private Map<Statistic, Long> vpnTotals() {
        long nowMillis = core.clock().millis();
        Meter.Reading stored = core.dispatch().traffic().received().read(nowMillis);
        Meter.Reading delivered = core.dispatch().sent(nowMillis);
        Meter.Reading received = stored.plus(epoch.live().received().read(nowMillis));
        Meter.Reading sent = delivered.plus(epoch.live().sent().read(nowMillis));
        LiveStatistics live = epoch.live().statistics();
        Map<Statistic, Long> values = throughput(received, sent);
        values.put(Statistic.DATA_RX_MSG_COUNT, received.total().events());
        values.put(Statistic.DATA_RX_BYTE_COUNT, received.total().bytes());
        values.put(Statistic.DATA_TX_MSG_COUNT, sent.total().events());
        values.put(Statistic.DATA_TX_BYTE_COUNT, sent.total().bytes());
        values.put(Statistic.DISCARDED_RX_MSG_COUNT, core.counters().rejected() + live.intakeDiscards());
        values.put(Statistic.DISCARDED_TX_MSG_COUNT, live.directDiscards());
        values.put(Statistic.MSG_SPOOL_USAGE, core.summary().spooledBytes());
        values.put(Statistic.MSG_SPOOL_MSG_COUNT, core.summary().spooledMessages());
        values.put(Statistic.MSG_SPOOL_RX_MSG_COUNT, stored.total().events());
        values.put(Statistic.MSG_SPOOL_TX_MSG_COUNT, delivered.total().events());
        values.put(
                Statistic.ACKNOWLEDGED_MSGS, core.dispatch().totals().counters().acknowledged());
        return values;
    }

    private Map<Statistic, Long> totals(EndpointDispatch dispatch) {
        long nowMillis = core.clock().millis();
        Traffic traffic = dispatch.traffic();
        Meter.Reading received = traffic.received().read(nowMillis);
        Meter.Reading binds = traffic.binds().read(nowMillis);
        DispatchMetrics metrics = dispatch.metrics();
        EndpointSummary durable = dispatch.storedSummary();
        Map<Statistic, Long> values = throughput(received, traffic.sent().read(nowMillis));
        values.put(Statistic.SPOOLED_BYTE_COUNT, received.total().bytes());
        values.put(Statistic.MSG_SPOOL_USAGE, durable.sizeBytes());
        values.put(Statistic.LOWEST_MSG_ID, durable.oldestMsgId());
        values.put(Statistic.HIGHEST_MSG_ID, durable.newestMsgId());
        values.put(Statistic.TX_UNACKED_MSG_COUNT, (long) metrics.inFlight());
        values.put(Statistic.IN_PROGRESS_ACK_MSG_COUNT, (long) metrics.inDoubt());
        values.put(Statistic.REDELIVERED_MSG_COUNT, metrics.counters().redelivered());
        values.put(Statistic.BIND_REQUEST_COUNT, binds.total().events());
        values.put(Statistic.BIND_REQUEST_RATE, binds.lastSecond().events());
        values.put(Statistic.AVERAGE_BIND_REQUEST_RATE, binds.average().events());
        Statistic.ofEndpoints().forEach(counted -> values.putIfAbsent(counted, traffic.get(counted)));
        return values;
    }

    private static Map<Statistic, Long> throughput(Meter.Reading received, Meter.Reading sent) {
        Map<Statistic, Long> values = new EnumMap<>(Statistic.class);
        values.put(Statistic.RX_MSG_COUNT, received.total().events());
        values.put(Statistic.RX_BYTE_COUNT, received.total().bytes());
        values.put(Statistic.RX_MSG_RATE, received.lastSecond().events());
        values.put(Statistic.RX_BYTE_RATE, received.lastSecond().bytes());
        values.put(Statistic.AVERAGE_RX_MSG_RATE, received.average().events());
        values.put(Statistic.AVERAGE_RX_BYTE_RATE, received.average().bytes());
        values.put(Statistic.TX_MSG_COUNT, sent.total().events());
        values.put(Statistic.TX_BYTE_COUNT, sent.total().bytes());
        values.put(Statistic.TX_MSG_RATE, sent.lastSecond().events());
        values.put(Statistic.TX_BYTE_RATE, sent.lastSecond().bytes());
        values.put(Statistic.AVERAGE_TX_MSG_RATE, sent.average().events());
        values.put(Statistic.AVERAGE_TX_BYTE_RATE, sent.average().bytes());
        return values;
    }
}
