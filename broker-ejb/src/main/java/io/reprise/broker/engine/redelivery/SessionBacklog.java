package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.vpn.Caller;

/**
 * Refuses another protocol's reader on an MQTT session's queue that holds a topic whose right the user has lost. This only gives the
 * reader a clear error, so it examines just the oldest messages: each message is checked again when it is read.
 */
final class SessionBacklog {
    private static final int EXAMINED_MESSAGES = 1_000;

    private SessionBacklog() {}

    /** Throws {@code ACCESS_DENIED}. May block on the database. */
    static void requireReadable(CallScope scope, EndpointConfig endpoint, String clientName) {
        String name = endpoint.name();
        if (!EndpointName.isMqttSession(name)
                || name.equals(EndpointName.ofMqttSession(clientName).text())) {
            return;
        }
        CallScope unrestricted =
                scope.host().scope(Caller.management(scope.caller().vpnName()));
        boolean readable = new EngineMessages(unrestricted, endpoint.kind(), name)
                .after(0, EXAMINED_MESSAGES).stream()
                        .map(MessageView::topic)
                        .filter(topic -> !topic.isEmpty())
                        .allMatch(scope.readableTopics(endpoint));
        if (!readable) {
            throw BrokerException.refused(
                    ErrorCode.ACCESS_DENIED,
                    "reading " + endpoint.label() + " as '" + scope.username() + "'",
                    "it holds messages of a forbidden topic",
                    "topics that the client's ACL profile permits for subscribing");
        }
    }
}
