package io.reprise.broker.cli.endpoint;

import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.definition.Losses;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.Table;
import io.reprise.broker.model.spi.BrokenPoints;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** What the commands for queues and for topic endpoints have in common. */
record EndpointActions(Session session, Endpoint endpoint) {

    void delete() {
        JsonObject state = session.semp().monitor(endpoint.path());
        BrokenPoints.describe(restorePointsFor(new Endpoint(endpoint.kind(), Endpoint.nameIn(state))))
                .ifPresent(broken -> session.terminal()
                        .note("Warning: " + broken + " for " + endpoint.describe() + ", even if you create it again."));
        long agreed = Endpoint.messagesIn(state);
        session.confirm(describeDeletion(agreed));
        long count = session.asks() ? Endpoint.messagesIn(session.semp().monitor(endpoint.path())) : agreed;
        if (count > agreed) {
            session.confirm(Losses.GROWN + describeDeletion(count) + " Whatever else arrives there is lost too.");
        }
        session.semp().delete(endpoint.path());
        session.print(endpoint.label(Fields.object(Map.of("deleted", true))), "Deleted " + endpoint.describe() + ".");
    }

    private String describeDeletion(long messages) {
        return "This deletes " + endpoint.describe() + " and its " + Fields.messages(messages) + ".";
    }

    /** Names the points that were taken for the endpoint, or for the whole VPN. */
    private List<String> restorePointsFor(Endpoint stored) {
        return session.semp().list("/restorePoints").stream()
                .filter(point -> Endpoint.listedIn(point).isEmpty()
                        || Endpoint.listedIn(point).contains(stored))
                .map(point -> Fields.text(point, "restorePointName"))
                .toList();
    }

    void browse(MessageList messages) {
        session.print(
                messages.read(session, endpoint, null),
                new Table()
                        .column("ID", "msgId")
                        .time("RECEIVED", "spooledTime")
                        .column("TOPIC", "topic")
                        .column("STATE", "state")
                        .column("DELIVERIES", "deliveryCount")
                        .column("PAYLOAD", MessageList::preview));
    }

    /** Deletes all messages if {@code selector} is null. */
    void purge(@Nullable String selector) {
        if (selector != null && selector.isBlank()) {
            throw ExitCode.USAGE.failure("The selector is empty. Omit it to delete all messages.");
        }
        JsonObject state = session.semp().monitor(endpoint.path());
        long total = Endpoint.messagesIn(state);
        CountedMessages counted =
                session.asks() ? CountedMessages.of(state) : new CountedMessages(total, OptionalLong.empty());
        boolean allListed = total == Fields.number(state, "spooledMsgCount");
        session.confirm(() -> "This deletes " + (allListed ? "" : "up to ")
                + (selector == null ? "" : countMatches(selector, Fields.number(state, "stagedMsgCount")) + " of ")
                + Fields.messages(total) + " from " + endpoint.describe() + "."
                + (session.asks() ? counted.caveat() : ""));
        JsonObject result =
                BulkAction.run(session, endpoint, "deleteMsgs", counted.bound(BulkAction.selecting(selector)));
        session.print(result, "Deleted " + Fields.messages(result, "deletedMsgCount") + ".");
        if (Fields.number(result, "pendingMsgCount") > 0) {
            session.terminal()
                    .note(Fields.messages(result, "pendingMsgCount") + " will follow when the running attempt ends.");
        }
        long left = allListed || selector != null
                ? 0
                : Endpoint.messagesIn(session.semp().monitor(endpoint.path()));
        if (left > 0) {
            session.terminal()
                    .note("It still holds " + Fields.messages(left)
                            + ". A purge leaves those that wait for a replay or a prepared transaction.");
        }
    }

    /** Staged messages are not searched, and may all match. A user who may delete messages but not read them cannot search either. */
    private String countMatches(String selector, long staged) {
        try {
            return Long.toString(staged
                    + session.semp()
                            .count(endpoint.path() + "/msgs?select=msgId&selector=" + BrokerHttp.encode(selector)));
        } catch (CommandFailure failure) {
            if (failure.exitCode() != ExitCode.DENIED) {
                throw failure;
            }
            session.terminal().note("The matches cannot be counted: " + failure.getMessage());
            return "an unknown number";
        }
    }
}
