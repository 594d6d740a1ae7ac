package io.reprise.broker.web.management;

import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.ReplayLogAttributes;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.web.management.client.ActivationResource;
import io.reprise.broker.web.management.client.ClientProfiles;
import io.reprise.broker.web.management.client.ClientResource;
import io.reprise.broker.web.management.client.ConnectionResource;
import io.reprise.broker.web.management.client.FlowResource;
import io.reprise.broker.web.management.client.MqttSessionResource;
import io.reprise.broker.web.management.client.RejectionResource;
import io.reprise.broker.web.management.endpoint.EndpointCollection;
import io.reprise.broker.web.management.endpoint.MonitorEndpoints;
import io.reprise.broker.web.management.message.MessageContentFields;
import io.reprise.broker.web.management.message.MessageRows;
import io.reprise.broker.web.management.message.SnapshotListing;
import io.reprise.broker.web.management.object.ObjectCall;
import io.reprise.broker.web.management.replay.LoggedMessageRows;
import io.reprise.broker.web.management.replay.MonitorReplayLogs;
import io.reprise.broker.web.management.replay.ReplayLogCall;
import io.reprise.broker.web.management.vpn.AlarmResource;
import io.reprise.broker.web.management.vpn.ConfigVpns;
import io.reprise.broker.web.management.vpn.MonitorVpns;
import io.reprise.broker.web.management.vpn.NodeResource;
import io.reprise.broker.web.management.vpn.TransactionResource;
import io.reprise.broker.web.semp.Columns;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The object types that the management API returns, by schema name in the OpenAPI document. Register the type of a new
 * resource here. The attributes come from the resources' own declarations.
 */
public final class ManagedObjects {
    private ManagedObjects() {}

    /**
     * One object type.
     *
     * @param columns all its attributes
     * @param settings the declarations of the writable attributes
     */
    public record ManagedObject(Columns columns, Collection<Attribute<?>> settings) {}

    /** Returns all object types by schema name. */
    public static Map<String, ManagedObject> bySchema() {
        Map<String, ManagedObject> objects = new LinkedHashMap<>();
        objects.put("MsgVpn", new ManagedObject(ConfigVpns.COLUMNS, VpnAttributes.ALL.all()));
        objects.put("MonitorMsgVpn", new ManagedObject(MonitorVpns.COLUMNS, VpnAttributes.ALL.all()));
        objects.put("About", figures(Columns.none()));
        objects.put("AboutApi", figures(AboutResource.API_COLUMNS));
        objects.put("AboutUser", figures(AboutResource.USER_COLUMNS));
        objects.put("AboutUserMsgVpn", figures(AboutResource.VPN_COLUMNS));
        objects.put("MsgVpnClientProfile", figures(ClientProfiles.COLUMNS));
        for (EndpointCollection collection : EndpointCollection.values()) {
            String name = collection == EndpointCollection.QUEUES ? "Queue" : "TopicEndpoint";
            Collection<Attribute<?>> settings = settings(collection.kind());
            objects.put("MsgVpn" + name, new ManagedObject(collection.columns(), settings));
            objects.put("MonitorMsgVpn" + name, new ManagedObject(MonitorEndpoints.columns(collection), settings));
            objects.put(
                    "MsgVpn" + name + "Subscription",
                    figures(filters(collection.nameAttribute(), "subscriptionTopic")));
            objects.put("MonitorMsgVpn" + name + "TxFlow", figures(FlowResource.columns(collection)));
            objects.put(
                    "MonitorMsgVpn" + name + "Msg",
                    figures(MessageContentFields.addTo(MessageRows.columns(collection, true), true)));
        }
        objects.put("MsgVpnReplayLog", new ManagedObject(ReplayLogCall.columns(), ReplayLogAttributes.ALL.all()));
        objects.put(
                "MonitorMsgVpnReplayLog", new ManagedObject(MonitorReplayLogs.COLUMNS, ReplayLogAttributes.ALL.all()));
        objects.put(
                "MsgVpnReplayLogTopicFilterSubscription",
                figures(filters(ReplayLogCall.NAME, "topicFilterSubscription")));
        for (ObjectKind kind : ObjectKind.values()) {
            String name = "MsgVpn" + kind.parent().map(ManagedObjects::word).orElse("") + word(kind);
            Collection<Attribute<?>> settings = kind.attributes().all();
            objects.put(name, new ManagedObject(ObjectCall.columns(kind, "config"), settings));
            if (ObjectCall.hasFigures(kind, "monitor")) {
                objects.put("Monitor" + name, new ManagedObject(ObjectCall.columns(kind, "monitor"), settings));
            }
        }
        objects.put("MonitorMsgVpnReplayLogMsg", figures(LoggedMessageRows.columns(true)));
        objects.put("MonitorMsgVpnActivation", figures(ActivationResource.COLUMNS));
        objects.put("MonitorMsgVpnSnapshot", figures(SnapshotListing.columns(true)));
        objects.put("MonitorMsgVpnMqttSession", figures(MqttSessionResource.COLUMNS));
        objects.put("MonitorMsgVpnMqttSessionSubscription", figures(MqttSessionResource.SUBSCRIPTION_COLUMNS));
        objects.put("MonitorMsgVpnAlarm", figures(AlarmResource.COLUMNS));
        objects.put("MonitorNode", figures(NodeResource.COLUMNS));
        objects.put("MonitorMsgVpnConnection", figures(ConnectionResource.COLUMNS));
        objects.put("MonitorMsgVpnListener", figures(ConnectionResource.LISTENER_COLUMNS));
        objects.put("MonitorMsgVpnClient", figures(ClientResource.COLUMNS));
        objects.put("MonitorMsgVpnTransaction", figures(TransactionResource.COLUMNS));
        objects.put("MonitorMsgVpnRejection", figures(RejectionResource.COLUMNS));
        return objects;
    }

    /** Returns the capitalised singular of the collection's name, as used in schema names, e.g. {@code AclProfile}. */
    private static String word(ObjectKind kind) {
        String plural = kind.collection();
        return Character.toUpperCase(plural.charAt(0)) + plural.substring(1, plural.length() - 1);
    }

    private static ManagedObject figures(Columns columns) {
        return new ManagedObject(columns, List.of());
    }

    private static Columns filters(String ownerAttribute, String filterAttribute) {
        return Columns.none()
                .and(VpnCall.VPN_NAME, String.class)
                .and(ownerAttribute, String.class)
                .and(filterAttribute, String.class);
    }

    private static Collection<Attribute<?>> settings(EndpointKind kind) {
        return EndpointAttributes.ALL.stream()
                .filter(attribute -> attribute.on(kind) != null)
                .<Attribute<?>>map(attribute -> Objects.requireNonNull(attribute.on(kind)))
                .toList();
    }
}
