package io.reprise.broker.web.management.client;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.mqtt.MqttSessionView;
import io.reprise.broker.model.spi.mqtt.MqttSessions;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.RowListing;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.request.JsonFields;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.ListQuery;
import io.reprise.broker.web.semp.ObjectQuery;
import io.reprise.broker.web.semp.Row;
import io.reprise.broker.web.semp.SempResponses;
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
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Lists and deletes the MQTT sessions of a VPN. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class MqttSessionResource extends EngineResource {
    public static final Columns COLUMNS = Columns.none()
            .and(VpnCall.VPN_NAME, String.class)
            .and("mqttSessionClientId", String.class)
            .and("owner", String.class)
            .and("protocolVersion", String.class)
            .and("connected", Boolean.class)
            .and("durable", Boolean.class)
            .and("expiryInterval", Long.class)
            .and("disconnectTime", Long.class)
            .and("expiryTime", Long.class)
            .and("queueName", String.class)
            .and("willTopic", String.class)
            .and("subscriptionCount", Long.class);
    public static final Columns SUBSCRIPTION_COLUMNS = Columns.none()
            .and(VpnCall.VPN_NAME, String.class)
            .and("subscriptionTopic", String.class)
            .and("subscriptionQos", Long.class)
            .and("queueName", String.class);

    private static final String COLLECTION = "msgVpns/{vpn}/mqttSessions";

    @GET
    @Path("monitor/" + COLLECTION)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response list(@BeanParam VpnCall call) {
        return ListQuery.respond(
                call.semp(),
                new RowListing(
                        COLUMNS,
                        () -> sessions().list(call.vpn()).stream()
                                .map(session -> row(call, session))
                                .toList()));
    }

    @GET
    @Path("monitor/" + COLLECTION + "/{clientId}")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response read(@BeanParam VpnCall call, @PathParam("clientId") String clientId) {
        return ObjectQuery.read(call.semp(), COLUMNS)
                .respond(row(call, find(call, clientId)))
                .build();
    }

    @GET
    @Path("monitor/" + COLLECTION + "/{clientId}/subscriptions")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response subscriptions(@BeanParam VpnCall call, @PathParam("clientId") String clientId) {
        return ListQuery.respond(
                call.semp(),
                new RowListing(
                        SUBSCRIPTION_COLUMNS,
                        () -> find(call, clientId).subscriptions().stream()
                                .map(filter -> row(call, filter))
                                .toList()));
    }

    @PUT
    @Path("action/" + COLLECTION + "/{clientId}/delete")
    @Consumes(MediaType.APPLICATION_JSON)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR})
    public Response delete(@BeanParam VpnCall call, @PathParam("clientId") String clientId, InputStream json) {
        JsonFields.requireEmptyBody(call.semp().uri(), json);
        if (!sessions().delete(call.vpn(), clientId)) {
            throw notFound(call, clientId);
        }
        return SempResponses.done(call.semp());
    }

    private MqttSessions sessions() {
        return MqttSessions.of(broker());
    }

    private MqttSessionView find(VpnCall call, String clientId) {
        return sessions().find(call.vpn(), clientId).orElseThrow(() -> notFound(call, clientId));
    }

    private static BrokerException notFound(VpnCall call, String clientId) {
        return new BrokerException(
                ErrorCode.NOT_FOUND, "MQTT session '" + clientId + "' does not exist in VPN '" + call.vpn() + "'");
    }

    private static Row row(VpnCall call, MqttSessionView session) {
        Instant disconnected = session.disconnected();
        Map<String, Object> attributes = new LinkedHashMap<>();
        attributes.put(VpnCall.VPN_NAME, call.vpn());
        attributes.put("mqttSessionClientId", session.clientId());
        attributes.put("owner", session.owner());
        attributes.put("protocolVersion", session.protocolVersion());
        attributes.put("connected", disconnected == null);
        attributes.put("durable", session.expirySeconds() > 0);
        attributes.put("expiryInterval", session.expirySeconds());
        attributes.put("disconnectTime", disconnected == null ? 0 : disconnected.getEpochSecond());
        attributes.put(
                "expiryTime", disconnected == null ? 0 : disconnected.getEpochSecond() + session.expirySeconds());
        attributes.put("queueName", session.queueName());
        attributes.put("willTopic", session.willTopic());
        attributes.put("subscriptionCount", (long) session.subscriptions().size());
        return new Row(
                session.clientId(),
                attributes,
                call.links(List.of("subscriptions"), "monitor", "mqttSessions", session.clientId()));
    }

    private static Row row(VpnCall call, MqttSessionView.Filter filter) {
        Map<String, Object> attributes = new LinkedHashMap<>();
        attributes.put(VpnCall.VPN_NAME, call.vpn());
        attributes.put("subscriptionTopic", filter.text());
        attributes.put("subscriptionQos", (long) filter.qos());
        attributes.put("queueName", filter.queueName());
        return new Row(filter.text(), attributes, Map.of());
    }
}
