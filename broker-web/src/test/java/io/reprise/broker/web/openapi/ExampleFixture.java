package io.reprise.broker.web.openapi;

import io.reprise.broker.model.definition.Definitions;
import io.reprise.broker.web.HttpCalls;
import io.reprise.broker.web.HttpServer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates the objects that the document's examples name, and captures the broker's state. */
final class ExampleFixture {
    private static final String CONFIG = "SEMP/v2/config/msgVpns/default/";

    private final HttpServer server;
    private @Nullable Definitions createdDefinitions;

    ExampleFixture(HttpServer server) {
        this.server = server;
    }

    /** Creates or resets the objects, unless nothing has changed since the last call. */
    void create() {
        if (definitions().equals(createdDefinitions)) {
            return;
        }
        HttpCalls admin = server.as("admin");
        admin.json("PUT", "SEMP/v2/config/msgVpns/orders", "{}");
        admin.json("PUT", CONFIG + "queues/orders%2Feu", "{'owner':'client'}");
        admin.json("PUT", CONFIG + "topicEndpoints/audit", "{'owner':'client'}");
        admin.json("PUT", CONFIG + "queues/orders%2Feu/subscriptions/orders%2Feu%2F%3E", "{}");
        admin.json("PUT", CONFIG + "topicEndpoints/audit/subscriptions/orders%2Feu%2F%3E", "{}");
        admin.json("PUT", CONFIG + "aclProfiles/sensors", "{}");
        admin.json("PUT", CONFIG + "aclProfiles/sensors/clientConnectExceptions/10.1.0.0%2F16", "{}");
        admin.json("PUT", CONFIG + "aclProfiles/sensors/publishTopicExceptions/smf,orders%2F%3E", "{}");
        admin.json("PUT", CONFIG + "aclProfiles/sensors/subscribeTopicExceptions/smf,orders%2F%3E", "{}");
        admin.json("PUT", CONFIG + "clientUsernames/alice", "{}");
        admin.json("PUT", CONFIG + "diverts/copy", "{}");
        admin.json("PUT", CONFIG + "restDeliveryPoints/shop", "{}");
        admin.json("PUT", CONFIG + "restDeliveryPoints/shop/restConsumers/hook", "{}");
        admin.json("PUT", CONFIG + "restDeliveryPoints/shop/queueBindings/orders%2Feu", "{}");
        admin.json(
                "PUT", CONFIG + "replayLogs/all", "{'ingressEnabled':false,'egressEnabled':false,'maxSpoolUsage':0}");
        admin.json("PUT", CONFIG + "replayLogs/all/topicFilterSubscriptions/orders%2F%3E", "{}");
        createdDefinitions = definitions();
    }

    /** Returns a snapshot that stays equal as long as nothing is configured, published or changed by an action. */
    List<Object> brokerState() {
        return List.of(
                definitions(), server.engine().published(), server.engine().actions());
    }

    private Definitions definitions() {
        return server.broker().definitions().export(server.broker().vpnNames());
    }
}
