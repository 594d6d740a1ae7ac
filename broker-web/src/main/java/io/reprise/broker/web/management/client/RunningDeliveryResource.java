package io.reprise.broker.web.management.client;

import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.management.Activations;
import io.reprise.broker.model.spi.management.RunningDelivery;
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
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Lists the messages that beans are processing, on all nodes. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class RunningDeliveryResource extends EngineResource {
    private static final String STACKS = "stacks";
    private static final AttributeTable<RunningDelivery> ATTRIBUTES = new AttributeTable<RunningDelivery>(
                    VpnCall.VPN_NAME)
            .text("nodeName", RunningDelivery::node)
            .text("activationName", RunningDelivery::activation)
            .text("endpointType", delivery -> delivery.kind().text())
            .text("endpointName", RunningDelivery::endpointName)
            .number("msgId", RunningDelivery::msgId)
            .number("runningSeconds", RunningDelivery::runningSeconds)
            .text("threadName", RunningDelivery::threadName)
            .text("stackTrace", RunningDelivery::stackTrace);

    public static final Columns COLUMNS = ATTRIBUTES.columns();

    @GET
    @Path("monitor/msgVpns/{vpn}/runningDeliveries")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response list(@BeanParam VpnCall call) {
        return ListQuery.respond(call.semp(), Set.of(STACKS), (parameters, problems) -> {
            boolean withStacks = parameters.flag(STACKS, problems);
            return new RowListing(COLUMNS, () -> rows(call.vpn(), withStacks));
        });
    }

    private List<Row> rows(String vpn, boolean withStacks) {
        BrokerSpi broker = broker();
        broker.vpn(vpn);
        List<RunningDelivery> local = broker.shared(Activations.class, Activations::new)
                .running(broker.cluster().localNode(), vpn, withStacks);
        return Stream.concat(local.stream(), broker.cluster().remoteDeliveries(vpn, withStacks).stream())
                .map(each -> new Row(
                        String.format(Locale.ROOT, "%019d %s %s", each.msgId(), each.node(), each.threadName()),
                        ATTRIBUTES.read(each, vpn),
                        Map.of()))
                .toList();
    }
}
