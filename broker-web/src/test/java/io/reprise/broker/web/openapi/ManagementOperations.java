package io.reprise.broker.web.openapi;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.web.security.Roles;
import io.swagger.v3.oas.models.media.ArraySchema;
import io.swagger.v3.oas.models.media.BooleanSchema;
import io.swagger.v3.oas.models.media.IntegerSchema;
import io.swagger.v3.oas.models.media.Schema;
import java.util.List;

/** Describes the resources under {@code SEMP/v2/config} and {@code monitor}. Add the methods of a new resource here. */
final class ManagementOperations {
    static final String EMPTY = "{}";
    private static final String VERSION = "Without If-Match, the change applies to the latest version.";

    private ManagementOperations() {}

    static List<Description> all() {
        return List.of(
                Description.of("ConfigVpns.list", "Lists the VPNs and their settings by name.")
                        .list("MsgVpn"),
                Description.of("ConfigVpns.read", "A VPN's settings.")
                        .object("MsgVpn")
                        .versioned(),
                Description.of("ConfigVpns.create", "Creates a VPN and waits until it is ready.")
                        .accepts("MsgVpn", "{'msgVpnName':'orders','maxMsgSpoolUsage':500}")
                        .object("MsgVpn")
                        .failsWith(ErrorCode.ALREADY_EXISTS, ErrorCode.MISSING_PARAMETER),
                Description.of(
                                "ConfigVpns.replace",
                                "Creates or replaces a VPN. Omitted settings get their defaults. " + VERSION)
                        .accepts("MsgVpn", "{'maxMsgSpoolUsage':800}")
                        .object("MsgVpn")
                        .versioned(),
                Description.of("ConfigVpns.change", "Updates the given settings. " + VERSION)
                        .accepts("MsgVpn", "{'maxMsgSpoolUsage':900}")
                        .object("MsgVpn")
                        .versioned(),
                Description.of(
                                "ConfigVpns.delete",
                                "Deletes a VPN. It must have no messages, no replay log and no endpoints "
                                        + "except its dead message queue.")
                        .versioned()
                        .failsWith(ErrorCode.NOT_ALLOWED),
                forEndpoints("ConfigSpools.list", "Lists a VPN's {endpoints} and their settings by name.")
                        .list("MsgVpn{Endpoint}"),
                forEndpoints("ConfigSpools.read", "A {endpoint}'s settings.")
                        .object("MsgVpn{Endpoint}")
                        .versioned(),
                forEndpoints("ConfigSpools.create", "Creates a {endpoint}. Omitted settings get their defaults.")
                        .accepts(
                                "MsgVpn{Endpoint}",
                                "{'{attribute}':'{example}','ingressEnabled':true,'egressEnabled':true}")
                        .object("MsgVpn{Endpoint}")
                        .failsWith(
                                ErrorCode.ALREADY_EXISTS,
                                ErrorCode.MISSING_PARAMETER,
                                ErrorCode.INVALID_SELECTOR,
                                ErrorCode.NOT_SUPPORTED),
                forEndpoints(
                                "ConfigSpools.replace",
                                "Creates or replaces a {endpoint}. Omitted settings get their defaults. "
                                        + "Subscriptions and messages are kept. "
                                        + VERSION)
                        .accepts("MsgVpn{Endpoint}", "{'ingressEnabled':true,'egressEnabled':true}")
                        .object("MsgVpn{Endpoint}")
                        .versioned()
                        .failsWith(ErrorCode.NOT_ALLOWED, ErrorCode.INVALID_SELECTOR, ErrorCode.NOT_SUPPORTED),
                forEndpoints("ConfigSpools.change", "Updates the given settings. " + VERSION)
                        .accepts("MsgVpn{Endpoint}", "{'maxBindCount':20}")
                        .object("MsgVpn{Endpoint}")
                        .versioned()
                        .failsWith(ErrorCode.NOT_ALLOWED, ErrorCode.INVALID_SELECTOR, ErrorCode.NOT_SUPPORTED),
                forEndpoints("ConfigSpools.delete", "Deletes a {endpoint} with its messages.")
                        .versioned()
                        .failsWith(ErrorCode.NOT_ALLOWED),
                forEndpoints("Subscriptions.list", "The subscriptions of a {endpoint}.")
                        .list("MsgVpn{Endpoint}Subscription"),
                forEndpoints("Subscriptions.read", "A subscription of a {endpoint}.")
                        .object("MsgVpn{Endpoint}Subscription"),
                forEndpoints(
                                "Subscriptions.create",
                                "Subscribes a {endpoint} to a topic filter. A topic endpoint can have "
                                        + "only one subscription.")
                        .accepts("MsgVpn{Endpoint}Subscription", "{'subscriptionTopic':'orders/eu/>'}")
                        .object("MsgVpn{Endpoint}Subscription")
                        .failsWith(
                                ErrorCode.ALREADY_EXISTS,
                                ErrorCode.MISSING_PARAMETER,
                                ErrorCode.INVALID_TOPIC,
                                ErrorCode.NOT_ALLOWED,
                                ErrorCode.SUBSCRIPTION_LIMIT),
                forEndpoints(
                                "Subscriptions.createIfAbsent",
                                "Subscribes a {endpoint} to a topic filter if it is not subscribed yet.")
                        .accepts("MsgVpn{Endpoint}Subscription", EMPTY)
                        .object("MsgVpn{Endpoint}Subscription")
                        .failsWith(ErrorCode.INVALID_TOPIC, ErrorCode.NOT_ALLOWED, ErrorCode.SUBSCRIPTION_LIMIT),
                forEndpoints(
                                "Subscriptions.delete",
                                "Deletes a subscription. Messages already on the endpoint are kept.")
                        .failsWith(ErrorCode.INVALID_TOPIC),
                forReplayLog("ConfigSpools.list", "Lists the VPN's replay log, if it has one.")
                        .list("MsgVpnReplayLog"),
                forReplayLog("ConfigSpools.read", "The replay log's settings.")
                        .object("MsgVpnReplayLog")
                        .versioned(),
                forReplayLog("ConfigSpools.create", "Creates the VPN's replay log; a second is refused.")
                        .accepts(
                                "MsgVpnReplayLog",
                                "{'replayLogName':'all','ingressEnabled':true,'egressEnabled':true,'maxSpoolUsage':1000}")
                        .object("MsgVpnReplayLog")
                        .failsWith(ErrorCode.ALREADY_EXISTS, ErrorCode.MISSING_PARAMETER, ErrorCode.NOT_ALLOWED),
                forReplayLog(
                                "ConfigSpools.replace",
                                "Creates or replaces the replay log. Omitted settings get their defaults. " + VERSION)
                        .accepts("MsgVpnReplayLog", "{'ingressEnabled':true,'egressEnabled':true,'maxSpoolUsage':1000}")
                        .object("MsgVpnReplayLog")
                        .versioned()
                        .failsWith(ErrorCode.NOT_ALLOWED),
                forReplayLog("ConfigSpools.change", "Updates the given settings. " + VERSION)
                        .accepts("MsgVpnReplayLog", "{'topicFilterEnabled':true}")
                        .object("MsgVpnReplayLog")
                        .versioned()
                        .failsWith(ErrorCode.NOT_ALLOWED),
                forReplayLog("ConfigSpools.delete", "Deletes the replay log with the messages in it.")
                        .versioned(),
                forReplayLog("Subscriptions.list", "Lists the subscriptions of the replay log's topic filter.")
                        .list("MsgVpnReplayLogTopicFilterSubscription"),
                forReplayLog("Subscriptions.read", "A subscription or exception of the replay log's topic filter.")
                        .object("MsgVpnReplayLogTopicFilterSubscription"),
                forReplayLog(
                                "Subscriptions.create",
                                "Adds a subscription to the topic filter. A leading ! makes it an exception.")
                        .accepts("MsgVpnReplayLogTopicFilterSubscription", "{'topicFilterSubscription':'orders/>'}")
                        .object("MsgVpnReplayLogTopicFilterSubscription")
                        .failsWith(
                                ErrorCode.ALREADY_EXISTS,
                                ErrorCode.MISSING_PARAMETER,
                                ErrorCode.INVALID_TOPIC,
                                ErrorCode.SUBSCRIPTION_LIMIT),
                forReplayLog("Subscriptions.createIfAbsent", "Adds a subscription or exception unless it exists.")
                        .accepts("MsgVpnReplayLogTopicFilterSubscription", EMPTY)
                        .object("MsgVpnReplayLogTopicFilterSubscription")
                        .failsWith(ErrorCode.INVALID_TOPIC, ErrorCode.SUBSCRIPTION_LIMIT),
                forReplayLog("Subscriptions.delete", "Deletes a subscription or exception.")
                        .failsWith(ErrorCode.INVALID_TOPIC),
                Description.of("ConfigObjects.list", "Lists a VPN's {objects} by name.")
                        .list("{Monitor}MsgVpn{Object}"),
                Description.of("ConfigObjects.read", "Returns the {object}.")
                        .object("{Monitor}MsgVpn{Object}")
                        .versioned(),
                Description.of("ConfigObjects.create", "Creates the {object}. Omitted settings get their defaults.")
                        .accepts("MsgVpn{Object}", "{'{attribute}':'{example}'}")
                        .object("MsgVpn{Object}")
                        .failsWith(ErrorCode.ALREADY_EXISTS, ErrorCode.MISSING_PARAMETER, ErrorCode.NOT_ALLOWED),
                Description.of(
                                "ConfigObjects.replace",
                                "Creates or replaces the {object}. Omitted settings get their defaults. " + VERSION)
                        .accepts("MsgVpn{Object}", EMPTY)
                        .object("MsgVpn{Object}")
                        .versioned()
                        .failsWith(ErrorCode.NOT_ALLOWED),
                Description.of("ConfigObjects.change", "Updates the given settings of the {object}. " + VERSION)
                        .accepts("MsgVpn{Object}", EMPTY)
                        .object("MsgVpn{Object}")
                        .versioned()
                        .failsWith(ErrorCode.NOT_ALLOWED),
                Description.of("ConfigObjects.delete", "Deletes the {object} and its child objects.")
                        .versioned()
                        .failsWith(ErrorCode.NOT_ALLOWED),
                Description.of("ConfigObjects.listOwned", "Lists an ACL profile's {objects} by name.")
                        .list("MsgVpnAclProfile{Object}"),
                Description.of("ConfigObjects.readOwned", "Returns the {object}.")
                        .object("MsgVpnAclProfile{Object}")
                        .versioned(),
                Description.of(
                                "ConfigObjects.createOwned",
                                "Creates the {object}. Omitted settings get their defaults.")
                        .accepts("MsgVpnAclProfile{Object}", "{'{attribute}':'{example}'}")
                        .object("MsgVpnAclProfile{Object}")
                        .failsWith(ErrorCode.ALREADY_EXISTS, ErrorCode.MISSING_PARAMETER, ErrorCode.NOT_ALLOWED),
                Description.of(
                                "ConfigObjects.replaceOwned",
                                "Creates or replaces the {object}. Omitted settings get their defaults. " + VERSION)
                        .accepts("MsgVpnAclProfile{Object}", EMPTY)
                        .object("MsgVpnAclProfile{Object}")
                        .versioned()
                        .failsWith(ErrorCode.NOT_ALLOWED),
                Description.of("ConfigObjects.deleteOwned", "Deletes the {object} and its child objects.")
                        .versioned()
                        .failsWith(ErrorCode.NOT_ALLOWED),
                Description.of("DeliveryPointParts.list", "Lists a REST delivery point's {objects} by name.")
                        .list("{Monitor}MsgVpnRestDeliveryPoint{Object}"),
                Description.of("DeliveryPointParts.read", "Returns the {object}.")
                        .object("{Monitor}MsgVpnRestDeliveryPoint{Object}")
                        .versioned(),
                Description.of(
                                "DeliveryPointParts.create",
                                "Creates the {object}. Omitted settings get their defaults.")
                        .accepts("MsgVpnRestDeliveryPoint{Object}", "{'{attribute}':'{example}'}")
                        .object("MsgVpnRestDeliveryPoint{Object}")
                        .failsWith(ErrorCode.ALREADY_EXISTS, ErrorCode.MISSING_PARAMETER, ErrorCode.NOT_SUPPORTED),
                Description.of(
                                "DeliveryPointParts.replace",
                                "Creates or replaces the {object}. Omitted settings get their defaults, "
                                        + "but secrets are kept. "
                                        + VERSION)
                        .accepts("MsgVpnRestDeliveryPoint{Object}", EMPTY)
                        .object("MsgVpnRestDeliveryPoint{Object}")
                        .versioned()
                        .failsWith(ErrorCode.NOT_SUPPORTED),
                Description.of("DeliveryPointParts.change", "Updates the given settings of the {object}. " + VERSION)
                        .accepts("MsgVpnRestDeliveryPoint{Object}", EMPTY)
                        .object("MsgVpnRestDeliveryPoint{Object}")
                        .versioned()
                        .failsWith(ErrorCode.NOT_SUPPORTED),
                Description.of("DeliveryPointParts.delete", "Deletes the {object}. Requests in progress finish first.")
                        .versioned(),
                Description.of("MonitorVpns.list", "Lists the VPNs and their statistics.")
                        .list("MonitorMsgVpn"),
                Description.of("MonitorVpns.read", "A VPN's statistics.").object("MonitorMsgVpn"),
                Description.of(
                                "MonitorEndpoints.list",
                                "Lists a VPN's {endpoints} with their statistics and replay state.")
                        .with(List.of(
                                Parameters.query(
                                        "search", Parameters.text(), "Text that the name must contain, ignoring case."),
                                Parameters.query(
                                        "sort",
                                        Parameters.oneOf("name", "name", "depth", "age"),
                                        "depth lists the most messages first, and age the oldest message first.")))
                        .list("MonitorMsgVpn{Endpoint}"),
                Description.of("MonitorEndpoints.read", "A {endpoint}'s statistics and replay state.")
                        .object("MonitorMsgVpn{Endpoint}"),
                Description.of(
                                "MonitorEndpoints.replayStatus",
                                "A {endpoint}'s replay state. A client needs the permission to read it.")
                        .object("MonitorMsgVpnReplayStatus"),
                Description.of("Messages.list", "Lists the messages on a {endpoint} by id.")
                        .with(List.of(Parameters.query(
                                "content",
                                Parameters.flag(false),
                                "Adds headers, properties and a preview. Requires the admin or browse role.")))
                        .withLast(Parameters.forSearches())
                        .withLast(List.of(Parameters.query(
                                "order", Parameters.oneOf("asc", "asc", "desc"), "Sort order by message id.")))
                        .failsWith(ErrorCode.INVALID_SELECTOR)
                        .list("MonitorMsgVpn{Endpoint}Msg"),
                Description.of(
                                "MessageHistories.list",
                                "Lists what happened to the messages with an id, newest message first. Without an id, all match. The ids other than msgId require the admin or browse role.")
                        .with(List.of(
                                Parameters.query("id", Parameters.text(), "Any of the following ids."),
                                Parameters.query("correlationId", Parameters.text(), "The whole correlation id."),
                                Parameters.query(
                                        "messageId", Parameters.text(), "The message id that the publisher set."),
                                Parameters.query(
                                        "msgId",
                                        Parameters.text(),
                                        "A msgId on any endpoint, or a replicationGroupMsgId."),
                                Parameters.timeLimit()))
                        .list("MonitorMsgVpnMsgHistory")
                        .failsWith(ErrorCode.NOT_ALLOWED),
                Description.of(
                                "RouteResource.list",
                                "Lists the endpoints that would get a message on a topic, and then those that nearly would.")
                        .with(List.of(Parameters.required(Parameters.query("topic", Parameters.text(), "The topic.")
                                .example("orders/eu/42"))))
                        .list("MonitorMsgVpnRoute")
                        .failsWith(ErrorCode.MISSING_PARAMETER, ErrorCode.INVALID_TOPIC),
                payload("Messages.payload", "a message on a {endpoint}"),
                payload("LoggedMessages.payload", "a logged message"),
                payload("Snapshots.payload", "a snapshot").failsWith(ErrorCode.INVALID_TOPIC),
                Description.of(
                                "LoggedMessages.export",
                                "Downloads a range of the replay log. Operators and monitors also need the browse role.")
                        .with(List.of(
                                Parameters.query("fromTime", Parameters.text(), "The start, as for a replay."),
                                Parameters.query("afterMsg", Parameters.text(), "Starts after this message id."),
                                Parameters.query("toTime", Parameters.text(), "The end, as for a replay."),
                                Parameters.query("toMsg", Parameters.text(), "Ends with this message id."),
                                Parameters.query(
                                        "acceptGap",
                                        new BooleanSchema(),
                                        "Exports the rest if messages after the start have been trimmed."),
                                Parameters.query(
                                        "topic",
                                        new ArraySchema().items(Parameters.text()),
                                        "Exports only the topics that match one of these filters.")))
                        .plain(
                                "application/jsonl",
                                Parameters.text().format("binary"),
                                "A message file. If the export fails, the connection breaks before the response ends. The header Reprise-Warning says if the log was created after the start.",
                                "")
                        .roles(Roles.ADMIN)
                        .failsWith(ErrorCode.INVALID_TOPIC),
                Description.of("LoggedMessages.timeline", "Counts the logged messages in equal intervals of time.")
                        .with(List.of(
                                Parameters.query(
                                        "fromTime",
                                        Parameters.text(),
                                        "The first second. The default is the oldest message's."),
                                Parameters.query("toTime", Parameters.text(), "The last second. The default is now."),
                                Parameters.query(
                                        "buckets", Parameters.integer(1, 500, 60), "Maximum number of intervals.")))
                        .returns("ReplayLogTimeline"),
                Description.of("Messages.read", "A message on a {endpoint}.").object("MonitorMsgVpn{Endpoint}Msg"),
                Description.of("MonitorReplayLogs.list", "Lists the VPN's replay log with its statistics.")
                        .list("MonitorMsgVpnReplayLog"),
                Description.of("MonitorReplayLogs.read", "The replay log's statistics.")
                        .object("MonitorMsgVpnReplayLog"),
                Description.of(
                                "LoggedMessages.list",
                                "Lists the logged messages. Payloads require the admin or browse role. A "
                                        + "filtered list has no count.")
                        .with(List.of(
                                Parameters.query(
                                        "receivedFrom",
                                        Parameters.text(),
                                        "Searches the messages received at or after this time."),
                                Parameters.query(
                                        "receivedTo",
                                        Parameters.text(),
                                        "Searches the messages received until this time."),
                                Parameters.query(
                                        "topic",
                                        Parameters.text(),
                                        "Searches the messages whose topic matches this filter."),
                                Parameters.query(
                                        "order", Parameters.oneOf("asc", "asc", "desc"), "Sort order by message id."),
                                Parameters.query(
                                        "fromTime",
                                        Parameters.text(),
                                        "Start time of the first page: Unix seconds, an ISO 8601 "
                                                + "time with an offset, or a negative duration (-PT20M)."),
                                Parameters.query(
                                        "fromMsg",
                                        Parameters.text(),
                                        "The replicationGroupMsgId at which the first page "
                                                + "starts. It may already be trimmed.")))
                        .withLast(Parameters.forSearches())
                        .failsWith(ErrorCode.INVALID_SELECTOR)
                        .list("MonitorMsgVpnReplayLogMsg"),
                Description.of("LoggedMessages.read", "A message in the replay log.")
                        .object("MonitorMsgVpnReplayLogMsg"),
                Description.of("MqttSessionResource.list", "Lists the MQTT sessions, connected and offline.")
                        .list("MonitorMsgVpnMqttSession"),
                Description.of("MqttSessionResource.read", "An MQTT session.").object("MonitorMsgVpnMqttSession"),
                Description.of("MqttSessionResource.subscriptions", "Lists the subscriptions of an MQTT session.")
                        .list("MonitorMsgVpnMqttSessionSubscription"),
                Description.of(
                                "Snapshots.list",
                                "Lists the snapshots by subject. Payloads require the admin or browse "
                                        + "role. A filtered list has no count.")
                        .list("MonitorMsgVpnSnapshot"),
                Description.of("Snapshots.read", "The snapshot of a subject.")
                        .object("MonitorMsgVpnSnapshot")
                        .failsWith(ErrorCode.INVALID_TOPIC),
                Description.of("ActivationResource.list", "The activations of message-driven beans on this server.")
                        .list("MonitorMsgVpnActivation"),
                Description.of("ActivationResource.read", "An activation of a message-driven bean on this server.")
                        .object("MonitorMsgVpnActivation"),
                Description.of(
                                "RunningDeliveryResource.list",
                                "Lists the messages that beans are processing: the 200 longest-running of each reachable node.")
                        .with(List.of(
                                Parameters.query("stacks", Parameters.flag(false), "Whether to fill in stackTrace.")))
                        .list("MonitorMsgVpnRunningDelivery"),
                Description.of("NodeResource.list", "Lists the nodes of the cluster, as this server sees them.")
                        .list("MonitorNode"),
                Description.of(
                                "AlarmResource.list",
                                "Lists a VPN's active and recently cleared alarms on all reachable nodes.")
                        .list("MonitorMsgVpnAlarm"),
                Description.of(
                                "AlarmResource.listAll",
                                "Lists the alarms of all VPNs, even while the database is down.")
                        .list("MonitorMsgVpnAlarm"),
                Description.of(
                                "DeadLetterLineResource.listLines",
                                "Lists the lines that threw a queue's dead letters, largest first, each with its most frequent texts.")
                        .withLast(List.of(Parameters.timeLimit()))
                        .except("topicEndpoints")
                        .list("MonitorMsgVpnQueueDeadLetterLine"),
                Description.of(
                                "ClientResource.list",
                                "Lists a VPN's current and recent clients, with their statistics.")
                        .list("MonitorMsgVpnClient"),
                Description.of("ClientResource.read", "A client's statistics.").object("MonitorMsgVpnClient"),
                Description.of("TransactionResource.list", "XA branches that are in doubt or have a heuristic outcome.")
                        .list("MonitorMsgVpnTransaction"),
                Description.of("TransactionResource.read", "A prepared XA branch.")
                        .object("MonitorMsgVpnTransaction"),
                Description.of(
                                "ConnectionResource.listeners",
                                "Lists the open AMQP, MQTT and core ports, which all VPNs share.")
                        .list("MonitorMsgVpnListener"),
                Description.of(
                                "ConnectionResource.list",
                                "Lists a VPN's AMQP, MQTT and core connections on this server.")
                        .list("MonitorMsgVpnConnection"),
                Description.of("ConnectionResource.read", "An AMQP, MQTT or core connection.")
                        .object("MonitorMsgVpnConnection"),
                Description.of("RecentTrafficResource.ofVpn", "The last hour of a VPN's traffic.")
                        .returns("RecentTraffic"),
                Description.of("RecentTrafficResource.ofEndpoint", "The last hour of a {endpoint}'s traffic.")
                        .returns("RecentTraffic"),
                Description.of(
                                "AdviceResource.list",
                                "Lists where this server and a VPN depart from the production checklist.")
                        .list("MonitorMsgVpnAdvice"),
                Description.of("RetentionResource.read", "A VPN's oldest message, and the reach of its replay log.")
                        .object("MonitorMsgVpnRetention"),
                Description.of(
                                "ErasureResource.list",
                                "Lists the running and the last 100 finished erasures, newest first.")
                        .list("MonitorMsgVpnErasure"),
                Description.of("ErasureResource.read", "The progress or result of an erasure.")
                        .object("MonitorMsgVpnErasure"),
                Description.of("FlowResource.list", "Lists the flows of a {endpoint} in bind order.")
                        .list("MonitorMsgVpn{Endpoint}TxFlow"),
                Description.of("FlowResource.read", "A flow bound to a {endpoint}.")
                        .object("MonitorMsgVpn{Endpoint}TxFlow"),
                Description.of("SettingResource.list", "Lists the settings of a {endpoint}, each with its source.")
                        .list("MonitorMsgVpn{Endpoint}Setting"),
                Description.of("RejectionResource.ofVpn", "Counts rejected sends by reason since the broker started.")
                        .list("MonitorMsgVpnRejection"),
                Description.of("RejectionResource.ofClient", "Counts a client's rejected sends by reason.")
                        .list("MonitorMsgVpnRejection"));
    }

    private static Description forEndpoints(String method, String summary) {
        return Description.of(method, summary).except("replayLogs").except("topicFilterSubscriptions");
    }

    private static Description forReplayLog(String method, String summary) {
        return Description.of(method, summary)
                .except("queues")
                .except("topicEndpoints")
                .except("subscriptions");
    }

    private static Description payload(String method, String source) {
        return Description.of(
                        method,
                        "Downloads the payload of " + source + ". Operators and monitors also need the browse role.")
                .with(List.of(Parameters.query(
                        "maxBytes", Fields.integer(1, Integer.MAX_VALUE), "Returns only the first bytes.")))
                .plain(
                        "application/octet-stream",
                        Parameters.text().format("binary"),
                        "The body. Map and stream messages are JSON.",
                        "")
                .roles(Roles.ADMIN)
                .failsWith(ErrorCode.CORRUPT_BODY);
    }

    static Schema<?> timeline() {
        return Fields.of("A histogram of the replay log.")
                .number("fromTime", "The start of the first interval, in Unix seconds.")
                .number("bucketSeconds", "The length of each interval.")
                .add("msgCounts", numbers(), "The messages in each interval.")
                .schema();
    }

    static Schema<?> recentTraffic() {
        return Fields.of(
                        "Samples about ten seconds apart, oldest first. The last is current. All arrays have the same length.")
                .add("times", numbers(), "The time of each sample, in Unix seconds.")
                .add("publishedMsgs", numbers(), "Messages received since the previous sample.")
                .add("acknowledgedMsgs", numbers(), "Messages acknowledged since the previous sample.")
                .add("redeliveredMsgs", numbers(), "Redeliveries since the previous sample.")
                .add("spooledMsgCounts", numbers(), "Messages stored.")
                .add("inFlightMsgCounts", numbers(), "Messages delivered and not yet settled.")
                .schema();
    }

    private static Schema<?> numbers() {
        return new ArraySchema().items(new IntegerSchema().format("int64"));
    }
}
