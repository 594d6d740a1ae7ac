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
import io.reprise.broker.web.semp.AttributeTable;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.ListQuery;
import io.reprise.broker.web.semp.Listing;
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
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Lists and deletes the MQTT sessions of a VPN. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class MqttSessionResource extends EngineResource {
    private static final AttributeTable<MqttSessionView> ATTRIBUTES = new AttributeTable<MqttSessionView>(
                    VpnCall.VPN_NAME)
            .text("mqttSessionClientId", MqttSessionView::clientId)
            .text("owner", MqttSessionView::owner)
            .text("protocolVersion", MqttSessionView::protocolVersion)
            .flag("connected", session -> session.disconnected() == null)
            .flag("durable", session -> session.expirySeconds() > 0)
            .number("expiryInterval", MqttSessionView::expirySeconds)
            .number("disconnectTime", session -> afterDisconnect(session, 0))
            .number("expiryTime", session -> afterDisconnect(session, session.expirySeconds()))
            .text("queueName", MqttSessionView::queueName)
            .text("willTopic", MqttSessionView::willTopic)
            .number("subscriptionCount", session -> session.subscriptions().size());

    private static final AttributeTable<MqttSessionView.Filter> SUBSCRIPTION_ATTRIBUTES = new AttributeTable<
                    MqttSessionView.Filter>(VpnCall.VPN_NAME)
            .text("subscriptionTopic", MqttSessionView.Filter::text)
            .number("subscriptionQos", MqttSessionView.Filter::qos)
            .text("queueName", MqttSessionView.Filter::queueName);

    public static final Columns COLUMNS = ATTRIBUTES.columns();
    public static final Columns SUBSCRIPTION_COLUMNS = SUBSCRIPTION_ATTRIBUTES.columns();

    private static final String COLLECTION = "msgVpns/{vpn}/mqttSessions";

    @GET
    @Path("monitor/" + COLLECTION)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response list(@BeanParam VpnCall call) {
        return ListQuery.respond(call.semp(), new SessionListing(call, sessions()));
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
        return RowListing.respond(
                call.semp(),
                SUBSCRIPTION_COLUMNS,
                () -> find(call, clientId).subscriptions(),
                filter -> row(call, filter));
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

    /** Reads only a page's sessions in full. The ids are read after the query has been validated. */
    private static final class SessionListing implements Listing {
        private final VpnCall call;
        private final MqttSessions sessions;
        private @Nullable List<String> clientIds;

        SessionListing(VpnCall call, MqttSessions sessions) {
            this.call = call;
            this.sessions = sessions;
        }

        private List<String> clientIds() {
            if (clientIds == null) {
                clientIds = sessions.clientIds(call.vpn());
            }
            return clientIds;
        }

        @Override
        public Columns columns() {
            return COLUMNS;
        }

        @Override
        public Batch readAfter(String afterName, int limit) {
            List<Row> page = clientIds().stream()
                    .dropWhile(id -> id.compareTo(afterName) <= 0)
                    .flatMap(id -> sessions.find(call.vpn(), id).stream())
                    .limit(limit)
                    .map(session -> row(call, session))
                    .toList();
            return Batch.of(page, limit);
        }

        @Override
        public int total() {
            return clientIds().size();
        }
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

        Map<String, Object> attributes = ATTRIBUTES.read(session, call.vpn());
        return new Row(
                session.clientId(),
                attributes,
                call.links(List.of("subscriptions"), "monitor", "mqttSessions", session.clientId()));
    }

    private static Row row(VpnCall call, MqttSessionView.Filter filter) {
        Map<String, Object> attributes = SUBSCRIPTION_ATTRIBUTES.read(filter, call.vpn());
        return new Row(filter.text(), attributes, Map.of());
    }

    /** Returns the Unix time that lies this long after the session's disconnection, or 0 while it is connected. */
    private static long afterDisconnect(MqttSessionView session, long seconds) {
        Instant disconnected = session.disconnected();
        return disconnected == null ? 0 : disconnected.getEpochSecond() + seconds;
    }
}
