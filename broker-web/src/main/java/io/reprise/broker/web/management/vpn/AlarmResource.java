package io.reprise.broker.web.management.vpn;

import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.RowListing;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.security.Roles;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The active and recently cleared alarms of a VPN, on every node. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class AlarmResource extends EngineResource {
    public static final Columns COLUMNS = Columns.none()
            .and(VpnCall.VPN_NAME, String.class)
            .and("alarmName", String.class)
            .and("nodeName", String.class)
            .and("subject", String.class)
            .and("detail", String.class)
            .and("whatToDo", String.class)
            .and("active", Boolean.class)
            .and("since", Long.class)
            .and("cleared", Long.class);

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

    /** The row's name combines the alarm's code, subject, start time and node, which together are unique. */
    private static Row row(String link, String node, AlarmView alarm) {
        Map<String, Object> attributes = new LinkedHashMap<>();
        attributes.put(VpnCall.VPN_NAME, alarm.vpnName());
        attributes.put("alarmName", alarm.code().slug());
        attributes.put("nodeName", node);
        attributes.put("subject", alarm.subject());
        attributes.put("detail", alarm.detail());
        attributes.put("whatToDo", alarm.code().whatToDo());
        attributes.put("active", alarm.cleared().isEmpty());
        attributes.put("since", alarm.since().getEpochSecond());
        attributes.put("cleared", alarm.cleared().map(Instant::getEpochSecond).orElse(0L));
        String name = alarm.code().slug() + " " + alarm.subject() + " " + alarm.since() + " " + node;
        return new Row(name, attributes, Map.of("uri", link));
    }
}
