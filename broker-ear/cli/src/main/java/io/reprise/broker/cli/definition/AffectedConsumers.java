package io.reprise.broker.cli.definition;

import io.reprise.broker.cli.terminal.Fields;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reports the consumers that a plan's deletions affect. */
final class AffectedConsumers {
    private static final int MAX_SENTENCES = 10;
    private static final String COUNT = "bindCount";

    private AffectedConsumers() {}

    /** Returns empty unless the broker has counted the change's consumers. */
    static Optional<String> detail(JsonObject change) {
        if (!change.containsKey(COUNT)) {
            return Optional.empty();
        }
        String consumers = Fields.number(change, COUNT) == 0 ? "no consumer" : describe(change);
        if (isSubscription(change)) {
            return Optional.of("affects " + consumers);
        }
        return Optional.of(
                (Fields.number(change, "deletedMsgCount") == 0 ? "no message, " : "") + "unbinds " + consumers);
    }

    static List<String> sentences(JsonObject plan) {
        List<JsonObject> changes = Fields.rows(plan, "changes").stream()
                .filter(change -> Fields.number(change, COUNT) > 0)
                .toList();
        List<String> sentences = changes.stream()
                .limit(MAX_SENTENCES)
                .map(AffectedConsumers::sentence)
                .collect(Collectors.toCollection(ArrayList::new));
        if (changes.size() > MAX_SENTENCES) {
            sentences.add("Further deletions that affect consumers: " + (changes.size() - MAX_SENTENCES) + ".");
        }
        return sentences;
    }

    private static String sentence(JsonObject change) {
        String harm = isSubscription(change)
                ? "'" + Fields.text(change, "owner") + "' stops these messages for "
                : Fields.text(change, "collection") + " unbinds ";
        return "VPN '" + Fields.text(change, "msgVpnName") + "': pruning '" + Fields.text(change, "name") + "' from "
                + harm + describe(change) + ".";
    }

    private static boolean isSubscription(JsonObject change) {
        return change.containsKey("owner");
    }

    private static String describe(JsonObject change) {
        long count = Fields.number(change, COUNT);
        List<String> names = change.get("consumers") instanceof JsonArray array
                ? array.getValuesAs(JsonString::getString)
                : List.of();
        return count + (count == 1 ? " consumer (" : " consumers (") + String.join(", ", names) + ")";
    }
}
