package io.reprise.broker.it.junit.agent;

import io.reprise.broker.it.junit.driver.MessageFilter;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.history.MessageHistory;
import io.reprise.broker.model.history.MessageHistoryQuery;
import io.reprise.broker.model.management.EndpointHealth;
import io.reprise.broker.model.management.EndpointStatistics;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.testing.JournalEntry;
import io.reprise.broker.model.spi.testing.TestControl;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Writes what a failed assertion shows: the histories of messages, the conditions of their endpoints and the faults of beans. */
record Diagnosis(BrokerSpi broker, TestControl control, Beans beans) {
    private static final int MAX_MESSAGES = 5;
    private static final int MAX_ENDPOINTS = 20;

    String explain(MessageFilter filter) {
        List<JournalEntry> all = control.journal(Broker.DEFAULT_VPN);
        List<JournalEntry> matching = Matching.select(all, filter.anywhere());
        List<JournalEntry> shown = matching.isEmpty() ? all : matching;
        List<String> lines = new ArrayList<>(beans.problems());
        if (matching.isEmpty()) {
            lines.add(all.isEmpty() ? "The test has no messages." : "No message has that content. The others are:");
        }
        lines.addAll(histories(Broker.DEFAULT_VPN, shown));
        Stream<String> named = filter.endpoints().map(this::namedCondition);
        Stream<String> visited = shown.stream()
                .flatMap(entry -> entry.arrivals().stream())
                .map(arrival -> Map.entry(arrival.kind(), arrival.endpointName()))
                .distinct()
                .filter(endpoint -> filter.endpoints().noneMatch(endpoint.getValue()::equals))
                .map(endpoint -> condition(Broker.DEFAULT_VPN, endpoint.getKey(), endpoint.getValue()));
        Stream.concat(named, visited).limit(MAX_ENDPOINTS).forEach(lines::add);
        return String.join("\n", lines);
    }

    String explainBacklogs(String vpnName) {
        TestControl.Backlogs backlogs = control.backlogs(vpnName);
        List<String> lines = new ArrayList<>(beans.problems());
        backlogs.endpoints().stream()
                .limit(MAX_ENDPOINTS)
                .forEach(backlog -> lines.add(condition(vpnName, backlog.kind(), backlog.name())));
        if (backlogs.preparedBranches() > 0) {
            lines.add("Prepared XA transactions: " + backlogs.preparedBranches());
        }
        lines.addAll(histories(
                vpnName,
                control.journal(vpnName).stream()
                        .filter(entry -> entry.arrivals().stream()
                                .anyMatch(arrival -> arrival.outcome() == JournalEntry.Outcome.QUEUED))
                        .toList()));
        return String.join("\n", lines);
    }

    private List<String> histories(String vpnName, List<JournalEntry> entries) {
        List<String> lines = new ArrayList<>();
        for (JournalEntry entry : entries.subList(0, Math.min(MAX_MESSAGES, entries.size()))) {
            Message message = entry.message();
            String body = message.bodyKind() == BodyKind.OBJECT
                    ? "An object"
                    : "Body " + Bodies.of(message).describe();
            lines.add(body + ", properties " + message.properties() + ":");
            lines.add(history(vpnName, entry).indent(2).stripTrailing());
        }
        if (entries.size() > MAX_MESSAGES) {
            lines.add("… and " + (entries.size() - MAX_MESSAGES) + " more messages");
        }
        return lines;
    }

    private String history(String vpnName, JournalEntry entry) {
        String published = "Published to '" + entry.message().topic() + "'";
        if (entry.msgId() == 0) {
            return published + " as a direct message";
        }
        try {
            return broker
                    .administration(vpnName)
                    .messageHistory(MessageHistoryQuery.msgId(entry.msgId()))
                    .histories()
                    .stream()
                    .map(MessageHistory::toString)
                    .findFirst()
                    .orElse(published + ". Its history is no longer stored");
        } catch (BrokerException switchedOff) {
            return published + ". " + switchedOff.getMessage();
        }
    }

    private String namedCondition(String name) {
        boolean isSubscription = endpoints(Broker.DEFAULT_VPN)
                .endpoint(EndpointKind.TOPIC_ENDPOINT, name)
                .isPresent();
        return condition(Broker.DEFAULT_VPN, isSubscription ? EndpointKind.TOPIC_ENDPOINT : EndpointKind.QUEUE, name);
    }

    private String condition(String vpnName, EndpointKind kind, String name) {
        try {
            EndpointStatistics statistics = endpoints(vpnName).endpointStatistics(kind, name);
            EndpointHealth health = endpoints(vpnName).endpointHealth(kind, name);
            return "The %s '%s' (messages: %d, consumers: %d) has the condition %s. %s"
                    .formatted(
                            kind.text(),
                            name,
                            statistics.totalMsgCount(),
                            statistics.activeFlows(),
                            health.condition().slug(),
                            health.reason())
                    .strip();
        } catch (BrokerException missing) {
            return String.valueOf(missing.getMessage());
        }
    }

    private VpnEndpoints endpoints(String vpnName) {
        return broker.routing().endpoints(Caller.management(vpnName));
    }
}
