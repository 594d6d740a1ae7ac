package io.reprise.broker.cli.status;

import io.reprise.broker.cli.connection.Semp;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.Table;
import io.reprise.broker.cli.terminal.Terminal;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;

/** The part of {@code reprise status} that differs by VPN. An entry has {@code msgVpnName}, {@code advice} and the fields of {@link #read}. */
record VpnStatuses(List<JsonObject> entries) {
    private static final int MAX_ENDPOINTS = 100;

    /**
     * Adds {@code vpn}, {@code queues} and {@code topicEndpoints} to an entry.
     *
     * @throws CommandFailure if the VPN does not answer. The fields that were read before that remain
     */
    static void read(Semp vpn, Map<String, Object> entry) {
        entry.put("vpn", vpn.monitor(""));
        entry.put("queues", vpn.list("/queues", "condition!=ok", MAX_ENDPOINTS));
        entry.put("topicEndpoints", vpn.list("/topicEndpoints", "condition!=ok", MAX_ENDPOINTS));
    }

    void describe(Terminal terminal) {
        new Table()
                .column("VPN", "msgVpnName")
                .column("STATE", "state")
                .column("MESSAGES", "spooledMsgCount")
                .column("BYTES", "spooledBytes")
                .column("IN FLIGHT", "inFlightMsgCount")
                .column("REPLAYS", "runningReplays")
                .append(
                        entries.stream()
                                .map(entry -> entry.containsKey("vpn") ? Fields.child(entry, "vpn") : entry)
                                .toList(),
                        terminal);
        conditions("QUEUE", "queueName").append(rows("queues"), terminal);
        conditions("TOPIC ENDPOINT", "topicEndpointName").append(rows("topicEndpoints"), terminal);
    }

    /** Returns a list of all entries together. */
    List<JsonObject> rows(String list) {
        return entries.stream()
                .flatMap(entry -> Fields.rows(entry, list).stream())
                .toList();
    }

    private Table conditions(String heading, String nameField) {
        Table table = entries.size() > 1 ? new Table().column("VPN", "msgVpnName") : new Table();
        return table.column(heading, nameField).column("CONDITION", "condition").column("NOTE", "conditionReason");
    }
}
