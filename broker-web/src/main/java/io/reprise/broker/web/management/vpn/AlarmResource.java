package io.reprise.broker.web.management.vpn;

import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.RowListing;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.security.AnyVpn;
import io.reprise.broker.web.security.RequestRoles;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.AttributeTable;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.ListQuery;
import io.reprise.broker.web.semp.Row;
import io.reprise.broker.web.semp.SempCall;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The active and recently cleared alarms of one or all VPNs, on every node. Answers without the database. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class AlarmResource extends EngineResource {
    private static final AttributeTable<NodeAlarm> ATTRIBUTES = new AttributeTable<NodeAlarm>(VpnCall.VPN_NAME)
            .text("alarmName", row -> row.alarm().code().slug())
            .text("nodeName", NodeAlarm::node)
            .text("subject", row -> row.alarm().subject())
            .text("severity", row -> row.alarm().code().severity().slug())
            .text("subjectType", row -> row.subject().type())
            .text("subjectName", row -> row.subject().name())
            .text("subjectUri", NodeAlarm::subjectUri)
            .text(
                    "detail",
                    row -> RequestRoles.monitorsServer()
                            ? row.alarm().detail()
                            : row.alarm().teamDetail())
            .text("whatToDo", row -> row.alarm().code().whatToDo())
            .flag("active", row -> row.alarm().cleared().isEmpty())
            .time("since", row -> row.alarm().since())
            .time("cleared", row -> row.alarm().cleared().orElse(Instant.EPOCH));

    public static final Columns COLUMNS = ATTRIBUTES.columns();

    /** The subjects of alarms that are reported in a VPN, but belong to the server. */
    private static final Set<String> SERVER_SCOPES = Set.of("server", "node", "listener", "database");

    private record NodeAlarm(String node, AlarmView alarm, AlarmSubject subject, String subjectUri) {}

    @GET
    @Path("monitor/msgVpns/{vpn}/alarms")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response list(@BeanParam VpnCall call) {
        BrokerSpi broker = broker();
        broker.vpn(call.vpn());
        Map<String, List<AlarmView>> byNode = new HashMap<>(broker.cluster().remoteAlarms(call.vpn()));
        byNode.put(
                broker.cluster().localNode(),
                broker.shared(Alarms.class, Alarms::new).list(call.vpn()));
        return respond(call.semp(), byNode);
    }

    @GET
    @Path("monitor/alarms")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    @AnyVpn
    public Response listAll(@Context UriInfo uri, @Context Request request) {
        BrokerSpi broker = broker();
        Map<String, List<AlarmView>> byNode = new HashMap<>(broker.cluster().remoteAlarms());
        byNode.put(
                broker.cluster().localNode(),
                broker.shared(Alarms.class, Alarms::new).list());
        return respond(new SempCall(request.getMethod(), uri), byNode);
    }

    private static Response respond(SempCall call, Map<String, List<AlarmView>> byNode) {
        List<Row> rows = new ArrayList<>();
        byNode.forEach((node, list) ->
                list.stream().filter(AlarmResource::isVisible).forEach(alarm -> rows.add(row(call, node, alarm))));
        return ListQuery.respond(call, new RowListing(COLUMNS, rows));
    }

    private static boolean isVisible(AlarmView alarm) {
        return SERVER_SCOPES.contains(alarm.code().of()) || alarm.code() == AlarmCode.HEURISTIC_TRANSACTION
                ? RequestRoles.monitorsServer()
                : RequestRoles.monitors(alarm.vpnName());
    }

    /** The row's name combines the alarm's code, its object, its start time, its node and its VPN, which together are unique. */
    private static Row row(SempCall call, String node, AlarmView alarm) {
        String vpn = alarm.vpnName();
        AlarmSubject subject = AlarmSubject.of(alarm);
        return new Row(
                String.join(
                        " ", alarm.code().slug(), alarm.subject(), alarm.since().toString(), node, vpn),
                ATTRIBUTES.read(new NodeAlarm(node, alarm, subject, subject.link(call, vpn)), vpn),
                Map.of("uri", call.link("monitor", "msgVpns", vpn, "alarms")));
    }
}
