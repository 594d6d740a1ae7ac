package io.reprise.broker.model.definition;

import io.reprise.broker.model.endpoint.EndpointKind;

/** The attribute names in a definitions document. They match those of the management API. */
public final class DefinitionNames {
    static final String VERSION = "definitionsVersion";
    static final String EXPRESSIONS = "expressions";
    public static final String VPNS = "msgVpns";

    static final String VPN_NAME = "msgVpnName";
    /** The key of a VPN's list of replay logs. */
    public static final String REPLAY_LOGS = "replayLogs";

    static final String REPLAY_LOG_NAME = "replayLogName";
    /** The key of an endpoint's list of subscriptions. */
    public static final String SUBSCRIPTIONS = "subscriptions";

    static final String SUBSCRIPTION = "subscriptionTopic";
    /** The key of a replay log's list of topic filters. */
    public static final String TOPIC_FILTERS = "topicFilterSubscriptions";

    static final String TOPIC_FILTER = "topicFilterSubscription";

    private DefinitionNames() {}

    /** Returns the key of a VPN's list of endpoints of the given kind. */
    public static String collection(EndpointKind kind) {
        return kind == EndpointKind.QUEUE ? "queues" : "topicEndpoints";
    }

    static String nameAttribute(EndpointKind kind) {
        return kind == EndpointKind.QUEUE ? "queueName" : "topicEndpointName";
    }
}
