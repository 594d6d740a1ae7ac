package io.reprise.broker.cli.publish;

import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.endpoint.Endpoint;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.Fields;

/** Points to {@code --queue} after a publish to a topic that has the name of a queue and reaches no endpoint. */
record QueueHint(Session session) {
    void offer(String topic) {
        if (wasQueueMeant(topic)) {
            session.terminal()
                    .note("No endpoint subscribes to this topic. To send to the queue '" + topic + "', add --queue.");
        }
    }

    /** The message is published by now, so a failure of the check must not fail the command. */
    private boolean wasQueueMeant(String topic) {
        try {
            session.semp().config(new Endpoint(Endpoint.Kind.QUEUE, topic).path());
            return session.semp().list("/routes?topic=" + BrokerHttp.encode(topic)).stream()
                    .allMatch(route -> Fields.text(route, "outcome").equals("near-miss"));
        } catch (CommandFailure missingOrUnreadable) {
            return false;
        }
    }
}
