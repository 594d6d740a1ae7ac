package io.reprise.broker.web.management.vpn;

import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.RowListing;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.AttributeTable;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.ListQuery;
import io.reprise.broker.web.semp.Row;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The active and recently cleared alarms of a VPN, on every node. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class AlarmResource extends EngineResource {
    private static final AttributeTable<NodeAlarm> ATTRIBUTES = new AttributeTable<NodeAlarm>(VpnCall.VPN_NAME)
            .text("alarmName", row -> row.alarm().code().slug())
            .text("nodeName", NodeAlarm::node)
            .text("subject", row -> row.alarm().subject())
            .text("detail", row -> row.alarm().detail())
            .text("whatToDo", row -> row.alarm().code().whatToDo())
            .flag("active", row -> row.alarm().cleared().isEmpty())
            .time("since", row -> row.alarm().since())
            .time("cleared", row -> row.alarm().cleared().orElse(Instant.EPOCH));

    public static final Columns COLUMNS = ATTRIBUTES.columns();

    private record NodeAlarm(String node, AlarmView alarm) {}

    @GET
    @Path("monitor/msgVpns/{vpn}/alarms")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response list(@BeanParam VpnCall call) {
        BrokerSpi broker = broker();
        broker.vpn(call.vpn());
        Alarms alarms = broker.shared(Alarms.class, Alarms::new);
        String link = call.link("monitor", "alarms");
        Map<String, List<AlarmView>> byNode = new HashMap<>(broker.cluster().remoteAlarms(call.vpn()));
        byNode.put(broker.cluster().localNode(), alarms.list(call.vpn()));
        List<Row> rows = new ArrayList<>();
        byNode.forEach((node, list) -> list.forEach(alarm -> rows.add(row(link, node, alarm))));
        return ListQuery.respond(call.semp(), new RowListing(COLUMNS, rows));
    }

    /** The row's name combines the alarm's code, the object that it concerns, its start time and its node, which together are unique. */
    private static Row row(String link, String node, AlarmView alarm) {
        Map<String, Object> attributes = ATTRIBUTES.read(new NodeAlarm(node, alarm), alarm.vpnName());
        String name = alarm.code().slug() + " " + alarm.subject() + " " + alarm.since() + " " + node;
        return new Row(name, attributes, Map.of("uri", link));
    }
}
