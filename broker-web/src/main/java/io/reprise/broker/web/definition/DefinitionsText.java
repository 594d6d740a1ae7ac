package io.reprise.broker.web.definition;

import io.reprise.broker.model.definition.AttributeChange;
import io.reprise.broker.model.definition.DataLoss;
import io.reprise.broker.model.definition.Definitions;
import io.reprise.broker.model.definition.DefinitionsWriter;
import io.reprise.broker.model.definition.ImportPlan;
import io.reprise.broker.model.definition.PlannedAction;
import io.reprise.broker.model.definition.PlannedChange;
import io.reprise.broker.model.message.Sha256;
import io.reprise.broker.web.json.JsonText;
import jakarta.ws.rs.core.EntityTag;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes definitions documents and import plans as JSON. Stateless. */
final class DefinitionsText {
    private static final int TAG_BYTES = 16;

    private DefinitionsText() {}

    /** Returns the document. Equal definitions always produce the same bytes. */
    static byte[] document(Definitions definitions) {
        return JsonText.writeLines(DefinitionsWriter.toMap(definitions));
    }

    /** Returns the ETag, which is a hash of the document. */
    static EntityTag tag(byte[] document) {
        return new EntityTag(HexFormat.of().formatHex(Sha256.of(document), 0, TAG_BYTES));
    }

    /** Returns the changes that an import made or, in a dry run, would make. */
    static Map<String, Object> plan(ImportPlan plan, Map<PlannedChange, BoundConsumers> consumers) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("applied", plan.applied());
        for (PlannedAction action : PlannedAction.values()) {
            json.put(action.word() + "Count", count(plan, action));
        }
        json.put(
                "changes",
                plan.changes().stream()
                        .map(change -> change(change, consumers.get(change)))
                        .toList());
        json.put("losses", plan.losses().stream().map(DefinitionsText::loss).toList());
        json.put("lossLimit", plan.lossLimit());
        json.put("lossesGrown", plan.lossesGrown());
        json.put(
                "problems",
                plan.problems().stream()
                        .map(problem -> Map.of(
                                "status",
                                problem.code().semp().name(),
                                "code",
                                problem.code().slug(),
                                "description",
                                problem.text()))
                        .toList());
        return json;
    }

    static Map<String, Object> loss(DataLoss loss) {
        return Map.of(
                "msgVpnName",
                loss.vpn(),
                "kind",
                loss.kind().slug(),
                "cause",
                loss.cause(),
                "count",
                loss.count(),
                "description",
                loss.description());
    }

    private static long count(ImportPlan plan, PlannedAction action) {
        return plan.changes().stream()
                .filter(change -> change.action() == action)
                .count();
    }

    private static Map<String, Object> change(PlannedChange change, @Nullable BoundConsumers consumers) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("action", change.action().word());
        json.put("msgVpnName", change.vpn());
        json.put("collection", change.collection());
        if (!change.owner().isEmpty()) {
            json.put("owner", change.owner());
        }
        json.put("name", change.name());
        if (!change.attributes().isEmpty()) {
            json.put("attributes", attributes(change.attributes()));
        }
        if (change.messages() > 0) {
            json.put("deletedMsgCount", change.messages());
        }
        if (consumers != null) {
            json.put("bindCount", consumers.count());
            json.put("consumers", consumers.names());
        }
        return json;
    }

    private static List<Map<String, Object>> attributes(List<AttributeChange> attributes) {
        return attributes.stream()
                .map(each -> {
                    Map<String, Object> json = new LinkedHashMap<>();
                    json.put("attribute", each.name());
                    json.put("from", each.from());
                    json.put("to", each.to());
                    return json;
                })
                .toList();
    }
}
