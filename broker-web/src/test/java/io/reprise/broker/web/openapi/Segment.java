package io.reprise.broker.web.openapi;

import java.util.Arrays;

/**
 * A path segment that names a collection, with the singular name of its objects and the path parameter that follows it.
 * Add a constant for each new collection.
 */
enum Segment {
    VPNS("msgVpns", "MsgVpn", "msgVpnName", "string", "The name of the VPN.", "default"),
    QUEUES("queues", "Queue", "queueName", "string", "The name of the queue. Encode / as %2F.", "orders/eu"),
    TOPIC_ENDPOINTS(
            "topicEndpoints",
            "TopicEndpoint",
            "topicEndpointName",
            "string",
            "The name of the topic endpoint.",
            "audit"),
    SUBSCRIPTIONS(
            "subscriptions",
            "Subscription",
            "subscriptionTopic",
            "string",
            "The topic filter. Encode / as %2F.",
            "orders/eu/>"),
    MESSAGES("msgs", "Msg", "msgId", "integer", "The message's msgId.", "1"),
    REPLAY_LOGS("replayLogs", "ReplayLog", "replayLogName", "string", "The name of the replay log.", "all"),
    TOPIC_FILTERS(
            "topicFilterSubscriptions",
            "TopicFilterSubscription",
            "topicFilterSubscription",
            "string",
            "The topic filter. Encode / as %2F. A leading ! makes it an exception.",
            "orders/>"),
    ACTIVATIONS(
            "activations", "Activation", "activationName", "string", "The name of the activation.", "shop.OrderBean#1"),
    CLIENTS("clients", "Client", "clientName", "string", "The name of the client. Encode / as %2F.", "alice@10.0.0.7"),
    TRANSACTIONS("transactions", "Transaction", "xid", "string", "The XID of the branch.", "131077:0a1b:01"),
    RESTORE_POINTS(
            "restorePoints", "RestorePoint", "restorePointName", "string", "The name of the restore point.", "nightly"),
    DELIVERY_PAUSES(
            "deliveryPauses",
            "DeliveryPause",
            "deliveryPauseId",
            "string",
            "The id returned when the pause began.",
            "3f2b8c1e-7a54-4d09-9c66-0e1d5b7a2f40"),
    RECOVERIES("recoveries", "Recovery", "recoveryId", "integer", "The number of the recovery.", "1"),
    ERASURES("erasures", "Erasure", "erasureId", "string", "The id that eraseMsgs returned.", "1"),
    CONNECTIONS("connections", "Connection", "connectionId", "integer", "The number of the connection.", "1"),
    FLOWS("txFlows", "TxFlow", "flowId", "integer", "The number of the flow on its endpoint.", "1"),
    SETTINGS("settings", "Setting", "settingName", "string", "The name of the attribute.", ""),
    REJECTIONS("rejections", "Rejection", "reason", "string", "Why messages were refused.", ""),
    MQTT_SESSIONS(
            "mqttSessions",
            "MqttSession",
            "mqttSessionClientId",
            "string",
            "The MQTT client id. Encode / as %2F.",
            "sensor-7"),
    SNAPSHOTS("snapshots", "Snapshot", "subject", "string", "The subject. Encode / as %2F.", "prices/ACME"),
    NODES("nodes", "Node", "nodeName", "string", "The name of the node.", ""),
    ALARMS("alarms", "Alarm", "alarmName", "string", "The name of the alarm.", ""),
    ACL_PROFILES("aclProfiles", "AclProfile", "aclProfileName", "string", "The name of the ACL profile.", "sensors"),
    CLIENT_CONNECT_EXCEPTIONS(
            "clientConnectExceptions",
            "ClientConnectException",
            "clientConnectExceptionAddress",
            "string",
            "The address or range. Encode / as %2F.",
            "10.1.0.0/16"),
    PUBLISH_TOPIC_EXCEPTIONS(
            "publishTopicExceptions",
            "PublishTopicException",
            "publishTopicException",
            "string",
            "The URL-encoded syntax and topic filter, such as smf,orders%2F%3E.",
            "smf,orders/>"),
    SUBSCRIBE_TOPIC_EXCEPTIONS(
            "subscribeTopicExceptions",
            "SubscribeTopicException",
            "subscribeTopicException",
            "string",
            "The URL-encoded syntax and topic filter, such as smf,orders%2F%3E.",
            "smf,orders/>"),
    CLIENT_PROFILES("clientProfiles", "ClientProfile", "clientProfileName", "string", "Always default.", "default"),
    CLIENT_USERNAMES("clientUsernames", "ClientUsername", "clientUsername", "string", "The name of the user.", "alice"),
    DIVERTS("diverts", "Divert", "divertName", "string", "The name of the divert.", "copy"),
    REST_DELIVERY_POINTS(
            "restDeliveryPoints",
            "RestDeliveryPoint",
            "restDeliveryPointName",
            "string",
            "The name of the REST delivery point.",
            "shop"),
    REST_CONSUMERS_OF_POINT(
            "restConsumers", "RestConsumer", "restConsumerName", "string", "The name of the REST consumer.", "hook"),
    QUEUE_BINDINGS(
            "queueBindings",
            "QueueBinding",
            "queueBindingName",
            "string",
            "The name of the queue. Encode / as %2F.",
            "orders/eu"),
    READY_VPN("ready", "", "msgVpnName", "string", "The name of the VPN.", "default"),
    REST_VPN("v1", "", "msgVpnName", "string", "The name of the VPN.", "default"),
    UPLOAD_VPN("upload", "", "msgVpnName", "string", "The name of the VPN.", "default"),
    REST_QUEUE("QUEUE", "", "queueName", "string", "The name of the queue. Encode / as %2F.", "orders/eu"),
    REST_TOPIC_ENDPOINT(
            "TOPIC_ENDPOINT", "", "topicEndpointName", "string", "The name of the topic endpoint.", "audit"),
    REST_CONSUMERS(
            "consumers",
            "",
            "consumerId",
            "string",
            "The id returned when the consumer was created.",
            "kR3fPz0qWm4X7tYb9cVdLsA1"),
    REST_TOPIC("TOPIC", "", "topic", "string", "The topic. Levels may be separated by / or %2F.", "orders/eu/42");

    private final String segment;
    private final String singular;
    private final String parameter;
    private final String type;
    private final String text;
    private final String example;

    Segment(String segment, String singular, String parameter, String type, String text, String example) {
        this.segment = segment;
        this.singular = singular;
        this.parameter = parameter;
        this.type = type;
        this.text = text;
        this.example = example;
    }

    /** Returns the collection named by {@code segment}, which describes the path variable that follows it. */
    static Segment after(String segment, String variable) {
        return Arrays.stream(values())
                .filter(candidate -> candidate.segment.equals(segment))
                .findFirst()
                .orElseThrow(() -> new AssertionError("the variable {" + variable + "} after " + segment
                        + " is not known: add the collection to Segment, with the description of its parameter"));
    }

    /**
     * Returns the segment's part of an operation id: a collection's singular or plural name, or else the capitalised
     * segment.
     */
    static String idPart(String segment, boolean plural) {
        return Arrays.stream(values())
                .filter(candidate -> candidate.segment.equals(segment) && !candidate.singular.isEmpty())
                .findFirst()
                .map(candidate -> candidate.singular + (plural ? "s" : ""))
                .orElseGet(() -> capitalised(segment));
    }

    static String capitalised(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    String parameter() {
        return parameter;
    }

    String type() {
        return type;
    }

    String text() {
        return text;
    }

    String example() {
        return example;
    }

    /** Returns the example without the {@code smf,} prefix, which appears only in paths. */
    String exampleName() {
        return example.startsWith("smf,") ? example.substring("smf,".length()) : example;
    }
}
