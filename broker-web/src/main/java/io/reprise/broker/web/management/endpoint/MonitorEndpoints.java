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
import java.util.Set;

/** The monitor API for endpoints: their configuration, {@link EndpointStatistics} and replay status. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class MonitorEndpoints extends EngineResource {
    private static final String COLLECTION = "monitor/msgVpns/{vpn}/{collection:queues|topicEndpoints}";
    private static final int MAX_READS = 5;
    private static final String BIND_COUNT = "bindCount";
    private static final String FLOW_COUNT = "txFlows.count";
    private static final String SUBSCRIPTION_COUNT = "subscriptions.count";
    private static final String DURABLE = "durable";
    private static final String SPOOLED_COUNT = "spooledMsgCount";

    private static final Columns STATISTICS = Columns.none().andComponentsOf(EndpointStatistics.class);
    private static final Columns CONDITION = Columns.none().andComponentsOf(ConditionFields.class);
    private static final Columns REPLAY = Columns.none().andComponentsOf(EndpointReplayStatistics.class);
    private static final Columns TRAFFIC = Columns.none().and(Statistic.ofEndpoints());
    private static final Columns COUNTS =
            Columns.none().and(CollectionCounts.MSGS, Long.class).and(FLOW_COUNT, Long.class);

    public static final Columns REPLAY_COLUMNS = REPLAY.and(BIND_COUNT, Long.class);

    @GET
    @Path(COLLECTION)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response list(@BeanParam EndpointCall call) {
        VpnEndpoints vpn = routing.endpoints(call.managementCaller());
        EndpointListing all = new EndpointListing(vpn, rows(call, vpn));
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
        EndpointRows rows = rows(call, vpn);
        return query.respond(ReadStart.asOneRead(() -> rows.of(call.requireEndpoint(vpn))))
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
                .and(STATISTICS)
                .and(CONDITION)
                .and(REPLAY)
                .and(TRAFFIC)
                .and(DURABLE, Boolean.class)
                .and(COUNTS)
                .and(SUBSCRIPTION_COUNT, Long.class);
    }

    private EndpointRows rows(EndpointCall call, VpnEndpoints vpn) {
        VpnTraffic traffic = broker().administration(call.vpn()).traffic();
        EndpointRows rows = new EndpointRows(call, "monitor", columns(call.collection()))
                .and(REPLAY.names(), (view, row) -> readCounts(call, vpn, view).addTo(row))
                .and(STATISTICS.and(COUNTS).names(), (view, row) -> addMissingStatistics(row, vpn, view))
                .and(
                        CONDITION.names(),
                        (view, row) -> StatisticsAttributes.addTo(
                                row, ConditionFields.of(view, vpn.endpointHealth(view.kind(), view.name()))))
                .and(
                        TRAFFIC.names(),
                        (view, row) -> StatisticsAttributes.addTo(row, traffic.ofEndpoint(view.kind(), view.name())))
                .and(Set.of(DURABLE), (view, row) -> row.put(DURABLE, !EndpointName.isTemporary(view.name())))
                .and(
                        Set.of(SUBSCRIPTION_COUNT),
                        (view, row) -> row.put(
                                SUBSCRIPTION_COUNT, (long) view.subscriptions().size()));
        // In SEMP this is a counter, and the depth is msgs.count.
        return call.semp().isAtRoot()
                ? rows.and(
                        Set.of(SPOOLED_COUNT), (view, row) -> row.put(SPOOLED_COUNT, receivedCount(row, traffic, view)))
                : rows;
    }

    private static Object receivedCount(Map<String, Object> row, VpnTraffic traffic, EndpointView view) {
        return Objects.requireNonNullElseGet(
                row.get(Statistic.RX_MSG_COUNT.attribute()),
                () -> traffic.ofEndpoint(view.kind(), view.name()).get(Statistic.RX_MSG_COUNT));
    }

    /** A row with the replay's status has the statistics that agree with it. */
    private static void addMissingStatistics(Map<String, Object> row, VpnEndpoints vpn, EndpointView view) {
        if (!row.containsKey(BIND_COUNT)) {
            addStatistics(row, vpn.endpointStatistics(view.kind(), view.name()));
        }
    }

    private static void addStatistics(Map<String, Object> row, EndpointStatistics statistics) {
        StatisticsAttributes.addTo(row, statistics);
        row.put(CollectionCounts.MSGS, statistics.spooledMsgCount());
        row.put(FLOW_COUNT, (long) statistics.bindCount());
    }

    private record Counts(ReplayStatus replay, EndpointStatistics statistics) {
        void addTo(Map<String, Object> row) {
            addStatistics(row, statistics);
            StatisticsAttributes.addTo(row, EndpointReplayStatistics.of(replay));
        }
    }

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
