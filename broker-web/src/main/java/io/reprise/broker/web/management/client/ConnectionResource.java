package io.reprise.broker.web.management.client;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.wire.ConnectionView;
import io.reprise.broker.model.spi.wire.ListenerView;
import io.reprise.broker.model.spi.wire.WireRegistry;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.RowListing;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.request.JsonFields;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.AttributeTable;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.ListQuery;
import io.reprise.broker.web.semp.ObjectQuery;
import io.reprise.broker.web.semp.Row;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The network listeners of this server, and a VPN's connections to them. Times are Unix seconds. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class ConnectionResource extends EngineResource {
    private static final AttributeTable<ListenerView> LISTENER_ATTRIBUTES = new AttributeTable<ListenerView>()
            .text("protocol", listener -> listener.protocol().slug())
            .flag("tlsEnabled", ListenerView::tls)
            .flag("webSocketEnabled", ListenerView::webSocket)
            .text("address", ListenerView::address)
            .number("port", ListenerView::port);

    private static final AttributeTable<ConnectionView> ATTRIBUTES = new AttributeTable<ConnectionView>(
                    VpnCall.VPN_NAME)
            .number("connectionId", ConnectionView::id)
            .text("protocol", connection -> connection.listener().protocol().slug())
            .flag("tlsEnabled", connection -> connection.listener().tls())
            .flag("webSocketEnabled", connection -> connection.listener().webSocket())
            .text(ClientResource.CLIENT_NAME, ConnectionView::clientName)
            .text(
                    ClientResource.CLIENT_USERNAME,
                    connection -> connection.identity().username())
            .text("clientAddress", connection -> connection.identity().address())
            .time("connectTime", ConnectionView::connectedAt)
            .number(
                    "receivedMsgs",
                    connection -> connection.traffic().receivedMessages().sum())
            .number(
                    "sentMsgs",
                    connection -> connection.traffic().sentMessages().sum())
            .number(
                    "receivedBytes",
                    connection -> connection.traffic().receivedBytes().sum())
            .number("sentBytes", connection -> connection.traffic().sentBytes().sum());

    public static final Columns LISTENER_COLUMNS = LISTENER_ATTRIBUTES.columns();
    public static final Columns COLUMNS = ATTRIBUTES.columns();

    @GET
    @Path("monitor/msgVpns/{vpn}/listeners")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response listeners(@BeanParam VpnCall call) {
        List<Row> rows = registry(call).listeners().stream()
                .map(listener -> row(call, listener))
                .toList();
        return ListQuery.respond(call.semp(), new RowListing(LISTENER_COLUMNS, rows));
    }

    @GET
    @Path("monitor/msgVpns/{vpn}/connections")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response list(@BeanParam VpnCall call) {
        return ListQuery.respond(
                call.semp(),
                new RowListing(
                        COLUMNS,
                        connections(call)
                                .map(connection -> row(call, connection))
                                .toList()));
    }

    @GET
    @Path("monitor/msgVpns/{vpn}/connections/{id}")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response read(@BeanParam VpnCall call, @PathParam("id") String id) {
        return ObjectQuery.read(call.semp(), COLUMNS)
                .respond(row(call, requireConnection(call, id)))
                .build();
    }

    @PUT
    @Path("action/msgVpns/{vpn}/connections/{id}/disconnect")
    @Consumes(MediaType.APPLICATION_JSON)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR})
    public Response disconnect(@BeanParam VpnCall call, @PathParam("id") String id, InputStream json) {
        JsonFields.requireEmptyBody(call.semp().uri(), json);
        ObjectQuery query = ObjectQuery.read(call.semp(), COLUMNS);
        ConnectionView connection = requireConnection(call, id);
        registry(call).disconnect(connection.id());
        return query.respond(row(call, connection)).build();
    }

    private WireRegistry registry(VpnCall call) {
        BrokerSpi broker = broker();
        broker.vpn(call.vpn());
        return broker.shared(WireRegistry.class, WireRegistry::new);
    }

    private Stream<ConnectionView> connections(VpnCall call) {
        return registry(call)
                .connections()
                .filter(connection -> connection.vpnName().equals(call.vpn()));
    }

    private ConnectionView requireConnection(VpnCall call, String id) {
        return connections(call)
                .filter(connection -> Long.toString(connection.id()).equals(id))
                .findFirst()
                .orElseThrow(() -> new BrokerException(
                        ErrorCode.NOT_FOUND, "Connection '" + id + "' does not exist in VPN '" + call.vpn() + "'"));
    }

    private static Row row(VpnCall call, ListenerView listener) {
        Map<String, Object> attributes = LISTENER_ATTRIBUTES.read(listener);
        return new Row(listener.scheme(), attributes, Map.of("uri", call.link("monitor", "listeners")));
    }

    private static Row row(VpnCall call, ConnectionView connection) {
        Map<String, Object> attributes = ATTRIBUTES.read(connection, connection.vpnName());
        String sortKey = HexFormat.of().toHexDigits(connection.id());
        return new Row(
                sortKey,
                attributes,
                Map.of("uri", call.link("monitor", "connections", Long.toString(connection.id()))));
    }
}
