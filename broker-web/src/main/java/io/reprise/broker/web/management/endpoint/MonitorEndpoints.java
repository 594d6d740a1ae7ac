package io.reprise.broker.web.management.endpoint;

import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.management.EndpointStatistics;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.management.Statistic;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.management.VpnTraffic;
import io.reprise.broker.model.replay.ReplayStatus;
import io.reprise.broker.model.spi.ReadStart;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.StatisticsAttributes;
import io.reprise.broker.web.security.Callers;
import io.reprise.broker.web.security.RequestRoles;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.CollectionCounts;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.ListQuery;
import io.reprise.broker.web.semp.ObjectQuery;
import io.reprise.broker.web.semp.Row;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The monitor API for endpoints: their configuration, {@link EndpointStatistics} and replay status. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class MonitorEndpoints extends EngineResource {
    private static final String COLLECTION = "monitor/msgVpns/{vpn}/{collection:queues|topicEndpoints}";
    private static final int MAX_READS = 5;
    private static final String BIND_COUNT = "bindCount";

    public static final Columns REPLAY_COLUMNS =
            Columns.none().andComponentsOf(EndpointReplayStatistics.class).and(BIND_COUNT, Long.class);

    @GET
    @Path(COLLECTION)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response list(@BeanParam EndpointCall call) {
        VpnEndpoints vpn = routing.endpoints(call.managementCaller());
        VpnTraffic traffic = broker().administration(call.vpn()).traffic();
        EndpointListing all = new EndpointListing(
                vpn, call.kind(), columns(call.collection()), view -> row(call, vpn, traffic, view));
        return ListQuery.respond(
                call.semp(),
                EndpointSearch.PARAMETERS,
                (parameters, problems) -> EndpointSearch.open(all, parameters, problems));
    }

    @GET
    @Path(COLLECTION + "/{name}")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response read(@BeanParam EndpointCall call) {
        ObjectQuery query = ObjectQuery.read(call.semp(), columns(call.collection()));
        VpnEndpoints vpn = routing.endpoints(call.managementCaller());
        VpnTraffic traffic = broker().administration(call.vpn()).traffic();
        return query.respond(ReadStart.asOneRead(() -> row(call, vpn, traffic, call.requireEndpoint(vpn))))
                .build();
    }

    /** Whoever may start a replay may follow it, so a client gets this part of an endpoint that it may read. */
    @GET
    @Path(COLLECTION + "/{name}/replayStatus")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR, Roles.CLIENT})
    public Response replayStatus(@BeanParam EndpointCall call, @Context HttpServletRequest request) {
        ObjectQuery query = ObjectQuery.read(call.semp(), REPLAY_COLUMNS);
        Caller caller = RequestRoles.inVpn(call.vpn(), Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR)
                ? call.managementCaller()
                : Caller.client(call.vpn(), Callers.of(request, call.vpn()));
        Map<String, Object> attributes = new LinkedHashMap<>();
        StatisticsAttributes.addTo(
                attributes, EndpointReplayStatistics.of(replay.status(caller, call.kind(), call.name())));
        VpnEndpoints vpn = routing.endpoints(call.managementCaller());
        attributes.put(BIND_COUNT, (long)
                vpn.endpointStatistics(call.kind(), call.name()).bindCount());
        return query.respond(new Row(call.name(), attributes, Map.of())).build();
    }

    public static Columns columns(EndpointCollection collection) {
        return collection
                .columns()
                .andComponentsOf(EndpointStatistics.class)
                .andComponentsOf(ConditionFields.class)
                .andComponentsOf(EndpointReplayStatistics.class)
                .and(Statistic.ofEndpoints())
                .and("durable", Boolean.class)
                .and(CollectionCounts.MSGS, Long.class)
                .and("txFlows.count", Long.class)
                .and("subscriptions.count", Long.class);
    }

    private Row row(EndpointCall call, VpnEndpoints vpn, VpnTraffic vpnTraffic, EndpointView view) {
        Map<String, Object> attributes = call.collection().attributes(call.vpn(), view);
        Counts counts = readCounts(call, vpn, view);
        EndpointStatistics statistics = counts.statistics();
        StatisticsAttributes.addTo(attributes, statistics);
        StatisticsAttributes.addTo(attributes, ConditionFields.of(view, vpn.endpointHealth(view.kind(), view.name())));
        StatisticsAttributes.addTo(attributes, EndpointReplayStatistics.of(counts.replay()));
        Map<Statistic, Long> traffic = vpnTraffic.ofEndpoint(view.kind(), view.name());
        StatisticsAttributes.addTo(attributes, traffic);
        if (call.semp().isAtRoot()) {
            // In SEMP this is a counter, and the depth is msgs.count.
            attributes.put("spooledMsgCount", Objects.requireNonNull(traffic.get(Statistic.RX_MSG_COUNT)));
        }
        attributes.put("durable", !EndpointName.isTemporary(view.name()));
        attributes.put(CollectionCounts.MSGS, statistics.spooledMsgCount());
        attributes.put("txFlows.count", (long) statistics.bindCount());
        attributes.put("subscriptions.count", (long) view.subscriptions().size());
        return new Row(view.name(), attributes, call.links("monitor", view.name()));
    }

    private record Counts(ReplayStatus replay, EndpointStatistics statistics) {}

    /**
     * Reads the statistics between two equal readings of the replay's progress. If a replay advances too fast for that, its status is the
     * older of the two, so that the depth still includes every message that is reported as replayed.
     */
    private Counts readCounts(EndpointCall call, VpnEndpoints vpn, EndpointView view) {
        ReplayStatus status = replay.status(call.managementCaller(), view.kind(), view.name());
        for (int reads = 1; ; reads++) {
            Counts counts = new Counts(status, vpn.endpointStatistics(view.kind(), view.name()));
            status = replay.status(call.managementCaller(), view.kind(), view.name());
            if (reads == MAX_READS || progress(status).equals(progress(counts.replay()))) {
                return counts;
            }
        }
    }

    private static List<Object> progress(ReplayStatus status) {
        return List.of(status.startCount(), status.state(), status.replayedTxMsgs());
    }
}
