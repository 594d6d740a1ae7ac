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
import io.reprise.broker.web.management.client.RunningDeliveryResource;
import io.reprise.broker.web.management.endpoint.EndpointCollection;
import io.reprise.broker.web.management.endpoint.MonitorEndpoints;
import io.reprise.broker.web.management.endpoint.SettingResource;
import io.reprise.broker.web.management.message.DeadLetterLineResource;
import io.reprise.broker.web.management.message.ErasureResource;
import io.reprise.broker.web.management.message.MessageContentFields;
import io.reprise.broker.web.management.message.MessageHistories;
import io.reprise.broker.web.management.message.MessageRows;
import io.reprise.broker.web.management.message.RouteResource;
import io.reprise.broker.web.management.message.SnapshotListing;
import io.reprise.broker.web.management.object.ObjectCall;
import io.reprise.broker.web.management.replay.DeliveryPauseResource;
import io.reprise.broker.web.management.replay.LoggedMessageRows;
import io.reprise.broker.web.management.replay.MonitorReplayLogs;
import io.reprise.broker.web.management.replay.RecoveryResource;
import io.reprise.broker.web.management.replay.ReplayLogCall;
import io.reprise.broker.web.management.replay.RestorePointResource;
import io.reprise.broker.web.management.vpn.AdviceResource;
import io.reprise.broker.web.management.vpn.AlarmResource;
import io.reprise.broker.web.management.vpn.ConfigVpns;
import io.reprise.broker.web.management.vpn.MonitorVpns;
import io.reprise.broker.web.management.vpn.NodeResource;
import io.reprise.broker.web.management.vpn.RetentionResource;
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
        objects.put("About", readOnly(AboutResource.BUILD_COLUMNS));
        objects.put("Broker", readOnly(Columns.none()));
        objects.put("AboutApi", readOnly(AboutResource.API_COLUMNS));
        objects.put("AboutUser", readOnly(AboutResource.USER_COLUMNS));
        objects.put("AboutUserMsgVpn", readOnly(AboutResource.VPN_COLUMNS));
        objects.put("MsgVpnClientProfile", readOnly(ClientProfiles.COLUMNS));
        for (EndpointCollection collection : EndpointCollection.values()) {
            String name = collection == EndpointCollection.QUEUES ? "Queue" : "TopicEndpoint";
            Collection<Attribute<?>> settings = settings(collection.kind());
            objects.put("MsgVpn" + name, new ManagedObject(collection.columns(), settings));
            objects.put("MonitorMsgVpn" + name, new ManagedObject(MonitorEndpoints.columns(collection), settings));
            objects.put(
                    "MsgVpn" + name + "Subscription",
                    readOnly(filters(collection.nameAttribute(), "subscriptionTopic")));
            objects.put("MonitorMsgVpn" + name + "Setting", readOnly(SettingResource.columns(collection)));
            objects.put("MonitorMsgVpn" + name + "TxFlow", readOnly(FlowResource.columns(collection)));
            objects.put(
                    "MonitorMsgVpn" + name + "Msg",
                    readOnly(MessageContentFields.addTo(MessageRows.columns(collection, true), true)));
        }
        objects.put("MsgVpnReplayLog", new ManagedObject(ReplayLogCall.columns(), ReplayLogAttributes.ALL.all()));
        objects.put("MonitorMsgVpnReplayStatus", readOnly(MonitorEndpoints.REPLAY_COLUMNS));
        objects.put(
                "MonitorMsgVpnReplayLog", new ManagedObject(MonitorReplayLogs.COLUMNS, ReplayLogAttributes.ALL.all()));
        objects.put(
                "MsgVpnReplayLogTopicFilterSubscription",
                readOnly(filters(ReplayLogCall.NAME, "topicFilterSubscription")));
        for (ObjectKind kind : ObjectKind.values()) {
            String name =
                    "MsgVpn" + kind.parent().map(ManagedObjects::singularName).orElse("") + singularName(kind);
            Collection<Attribute<?>> settings = kind.attributes().all();
            objects.put(name, new ManagedObject(ObjectCall.columns(kind, "config"), settings));
            if (ObjectCall.hasStatistics(kind, "monitor")) {
                objects.put("Monitor" + name, new ManagedObject(ObjectCall.columns(kind, "monitor"), settings));
            }
        }
        objects.put("MonitorMsgVpnReplayLogMsg", readOnly(LoggedMessageRows.columns(true)));
        objects.put("MonitorMsgVpnMsgHistory", readOnly(MessageHistories.COLUMNS));
        objects.put("MonitorMsgVpnMsgEvent", readOnly(MessageHistories.EVENT_COLUMNS));
        objects.put("MsgVpnRestorePoint", readOnly(RestorePointResource.COLUMNS));
        objects.put("MsgVpnDeliveryPause", readOnly(DeliveryPauseResource.COLUMNS));
        objects.put("MsgVpnRecovery", readOnly(RecoveryResource.COLUMNS));
        objects.put("MonitorMsgVpnMsgOutcome", readOnly(MessageHistories.OUTCOME_COLUMNS));
        objects.put("MonitorMsgVpnRoute", readOnly(RouteResource.COLUMNS));
        objects.put("MonitorMsgVpnActivation", readOnly(ActivationResource.COLUMNS));
        objects.put("MonitorMsgVpnRunningDelivery", readOnly(RunningDeliveryResource.COLUMNS));
        objects.put("MonitorMsgVpnSnapshot", readOnly(SnapshotListing.columns(true)));
        objects.put("MonitorMsgVpnMqttSession", readOnly(MqttSessionResource.COLUMNS));
        objects.put("MonitorMsgVpnMqttSessionSubscription", readOnly(MqttSessionResource.SUBSCRIPTION_COLUMNS));
        objects.put("MonitorMsgVpnAdvice", readOnly(AdviceResource.COLUMNS));
        objects.put("MonitorMsgVpnAlarm", readOnly(AlarmResource.COLUMNS));
        objects.put("MonitorMsgVpnQueueDeadLetterLine", readOnly(DeadLetterLineResource.LINE_COLUMNS));
        objects.put("MonitorMsgVpnQueueDeadLetterText", readOnly(DeadLetterLineResource.TEXT_COLUMNS));
        objects.put("MonitorNode", readOnly(NodeResource.COLUMNS));
        objects.put("MonitorMsgVpnConnection", readOnly(ConnectionResource.COLUMNS));
        objects.put("MonitorMsgVpnListener", readOnly(ConnectionResource.LISTENER_COLUMNS));
        objects.put("MonitorMsgVpnClient", readOnly(ClientResource.COLUMNS));
        objects.put("MonitorMsgVpnTransaction", readOnly(TransactionResource.COLUMNS));
        objects.put("MonitorMsgVpnRetention", readOnly(RetentionResource.COLUMNS));
        objects.put("MonitorMsgVpnErasure", readOnly(ErasureResource.COLUMNS));
        objects.put("MonitorMsgVpnRejection", readOnly(RejectionResource.COLUMNS));
        return objects;
    }

    /** Returns the capitalised singular of the collection's name, as used in schema names, e.g. {@code AclProfile}. */
    private static String singularName(ObjectKind kind) {
        String plural = kind.collection();
        return Character.toUpperCase(plural.charAt(0)) + plural.substring(1, plural.length() - 1);
    }

    private static ManagedObject readOnly(Columns columns) {
        return new ManagedObject(columns, List.of());
    }

    private static Columns filters(String ownerAttribute, String filterAttribute) {
        return Columns.none()
                .and(VpnCall.VPN_NAME, String.class)
                .and(ownerAttribute, String.class)
                .and(filterAttribute, String.class)
                .and("warning", String.class);
    }

    private static Collection<Attribute<?>> settings(EndpointKind kind) {
        return EndpointAttributes.ALL.stream()
                .filter(attribute -> attribute.on(kind) != null)
                .<Attribute<?>>map(attribute -> Objects.requireNonNull(attribute.on(kind)))
                .toList();
    }
}
