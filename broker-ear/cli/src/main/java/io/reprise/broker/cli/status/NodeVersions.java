package io.reprise.broker.cli.status;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.Table;
import io.reprise.broker.cli.terminal.Terminal;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Optional;

/** The versions and format levels in a list of nodes. */
record NodeVersions(List<JsonObject> nodes) {

    static NodeVersions read(Session session) {
        return new NodeVersions(session.semp().listGlobal("/nodes"));
    }

    static Table addColumns(Table table) {
        return table.column("VERSION", "version")
                .column("LEVEL", node -> known(node, "formatLevel"))
                .column("MAX LEVEL", node -> known(node, "maxFormatLevel"));
    }

    private static String known(JsonObject node, String field) {
        return node.getInt(field, 0) == 0 ? "" : Fields.text(node, field);
    }

    /** Returns the database's level; 0 until the broker has reached the database. */
    int level() {
        return highest("formatLevel");
    }

    boolean isUnfinished() {
        return level() < highest("maxFormatLevel");
    }

    /** Returns the name of the answering node if it knows fewer format levels than another node. */
    Optional<String> outdatedLocalNode() {
        int latest = highest("maxFormatLevel");
        return nodes.stream()
                .filter(node -> node.getBoolean("local", false) && node.getInt("maxFormatLevel", 0) < latest)
                .map(node -> Fields.text(node, "nodeName"))
                .findFirst();
    }

    private int highest(String field) {
        return nodes.stream().mapToInt(node -> node.getInt(field, 0)).max().orElse(0);
    }

    /** Prints the level, and in a cluster the version of each node. */
    void describe(Terminal terminal) {
        if (level() == 0) {
            return;
        }
        terminal.line("Format level " + level() + (isUnfinished() ? " (the upgrade is not finalized)" : ""));
        if (nodes.size() > 1) {
            addColumns(new Table().column("NODE", "nodeName").column("STATE", "state"))
                    .append(nodes, terminal);
        }
    }
}
