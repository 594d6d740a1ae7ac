package io.reprise.broker.web.management.vpn;

import io.reprise.broker.model.live.LiveStatistics;
import io.reprise.broker.model.management.Statistic;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.management.VpnStatistics;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.SortedListing;
import io.reprise.broker.web.management.StatisticsAttributes;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.security.AnyVpn;
import io.reprise.broker.web.security.RequestRoles;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.ListQuery;
import io.reprise.broker.web.semp.ObjectQuery;
import io.reprise.broker.web.semp.Row;
import io.reprise.broker.web.semp.SempCall;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The monitor API for VPNs: {@link VpnStatistics}, {@link LiveStatistics} and {@link ReplayCounts}. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class MonitorVpns extends EngineResource {
    public static final Columns COLUMNS = Columns.none()
            .and(VpnCall.VPN_NAME, String.class)
            .and("ownerNode", String.class)
            .andComponentsOf(VpnStatistics.class)
            .andComponentsOf(ReplayCounts.class)
            .andComponentsOf(LiveStatistics.class)
            .and(Statistic.ofVpns())
            .andTypesOf(VpnSettings.DEFAULTS.toMap());

    private static final List<String> COLLECTIONS = List.of(
            "queues",
            "topicEndpoints",
            "replayLogs",
            "restorePoints",
            "snapshots",
            "mqttSessions",
            "clients",
            "transactions",
            "activations",
            "runningDeliveries",
            "deletionPlan",
            "connections",
            "listeners",
            "restDeliveryPoints",
            "aclProfiles",
            "clientUsernames",
            "diverts",
            "clientProfiles",
            "advice",
            "alarms",
            "msgHistories",
            "recentTraffic",
            "retention",
            "erasures",
            "rejections");

    @GET
    @Path("monitor/msgVpns")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    @AnyVpn
    public Response list(@Context UriInfo uri, @Context Request request) {
        SempCall call = new SempCall(request.getMethod(), uri);
        BrokerSpi broker = broker();
        return ListQuery.respond(
                call,
                new SortedListing<>(
                        RequestRoles.monitoredVpns(broker), name -> name, COLUMNS, name -> row(call, broker, name)));
    }

    @GET
    @Path("monitor/msgVpns/{vpn}")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response read(@PathParam("vpn") String vpn, @Context UriInfo uri, @Context Request request) {
        SempCall call = new SempCall(request.getMethod(), uri);
        ObjectQuery query = ObjectQuery.read(call, COLUMNS);
        return query.respond(row(call, broker(), vpn)).build();
    }

    private Row row(SempCall call, BrokerSpi broker, String name) {
        AdministrationSpi vpn = broker.administration(name);
        Map<String, Object> attributes = new LinkedHashMap<>();
        attributes.put(VpnCall.VPN_NAME, name);
        VpnStatistics statistics = vpn.statistics();
        attributes.put("ownerNode", broker.cluster().owner(name).orElse(""));
        StatisticsAttributes.addTo(attributes, statistics);
        StatisticsAttributes.addTo(attributes, ReplayCounts.of(replay.counts(Caller.management(name))));
        StatisticsAttributes.addTo(attributes, broker.vpn(name).live().statistics());
        boolean active = statistics.state().equals("ACTIVE");
        if (active) {
            StatisticsAttributes.addTo(attributes, vpn.traffic().ofVpn());
            attributes.putAll(vpn.vpn().settings().toMap());
        }
        if (call.isAtRoot()) {
            attributes.put("state", active && vpn.vpn().settings().enabled() ? "up" : "down");
        }
        return new Row(name, attributes, call.links(COLLECTIONS, "monitor", "msgVpns", name));
    }
}
