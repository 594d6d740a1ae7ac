package io.reprise.broker.cli.publish;

import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.endpoint.Endpoint;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.model.topic.TopicName;
import jakarta.json.JsonObject;
import java.util.List;

/** Warns of the endpoints on which a message never expires, although it was published with a time to live. */
record IgnoredTtl(Session session) {
    private static final int MAX_ENDPOINTS = 20;

    /** The message is published by now, so a failure of the check must not fail the command. */
    void warn(TopicName topic) {
        try {
            List<JsonObject> routes = session.semp().list("/routes?topic=" + BrokerHttp.encode(topic.text())).stream()
                    .filter(route -> Fields.text(route, "outcome").matches("receives|conditional"))
                    .toList();
            routes.stream().limit(MAX_ENDPOINTS).forEach(this::check);
            if (routes.size() > MAX_ENDPOINTS) {
                session.terminal()
                        .note("Checked that --ttl takes effect on only " + MAX_ENDPOINTS + " of " + routes.size()
                                + " endpoints.");
            }
        } catch (CommandFailure unreadable) {
            session.terminal().note("Cannot check that --ttl takes effect. It needs respectTtlEnabled on the queue.");
        }
    }

    private void check(JsonObject route) {
        String name = Fields.text(route, "endpointName");
        Endpoint.Kind kind =
                Fields.text(route, "endpointType").equals("queue") ? Endpoint.Kind.QUEUE : Endpoint.Kind.TOPIC_ENDPOINT;
        if (!session.semp().config(new Endpoint(kind, name).path()).getBoolean("respectTtlEnabled")) {
            session.terminal().note("Warning: '" + name + "' ignores --ttl, because its respectTtlEnabled is false.");
        }
    }
}
