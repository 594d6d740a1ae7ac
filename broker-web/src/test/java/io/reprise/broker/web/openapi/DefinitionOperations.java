package io.reprise.broker.web.openapi;

import io.reprise.broker.model.definition.DataLoss;
import io.reprise.broker.model.definition.PlannedAction;
import io.reprise.broker.model.error.ErrorCode;
import io.swagger.v3.oas.models.media.ArraySchema;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Describes the export and import of definitions, and the schemas of their requests and responses. */
final class DefinitionOperations {
    private static final String JSON = "application/json";
    private static final String EXAMPLE = "{'definitionsVersion':2,'msgVpns':[{'msgVpnName':'default'}]}";
    private static final String DOCUMENT = "The definitions, in the form accepted by PUT.";

    private DefinitionOperations() {}

    static List<Description> all() {
        return List.of(
                Description.of(
                                "DefinitionsResource.read",
                                "Exports the configuration of all VPNs, without secrets, messages or default values.")
                        .plain(JSON, Fields.reference("Definitions"), DOCUMENT, "")
                        .versioned(),
                Description.of("DefinitionsResource.readVpn", "Exports the configuration of one VPN.")
                        .plain(JSON, Fields.reference("Definitions"), DOCUMENT, "")
                        .versioned(),
                Description.of(
                                "DefinitionsResource.deletionPlan",
                                "Counts what deleting the VPN would destroy, once its endpoints and replay log are gone.")
                        .returns("DeletionPlan")
                        .failsWith(ErrorCode.NOT_ALLOWED),
                asImport(Description.of(
                        "DefinitionsResource.replace",
                        "Validates the whole document, then imports each VPN in one transaction.")),
                asImport(Description.of(
                        "DefinitionsResource.replaceVpn",
                        "Imports the definitions of one VPN, creating it if necessary.")));
    }

    private static Description asImport(Description description) {
        return description
                .with(
                        List.of(
                                Parameters.query(
                                        "dryRun", Parameters.flag(false), "Returns the plan without applying it."),
                                Parameters.query(
                                        "prune",
                                        Parameters.flag(false),
                                        "Deletes objects that the document omits, in the VPNs that it names."),
                                Parameters.query(
                                        "pruneMessages",
                                        Parameters.flag(false),
                                        "Allows pruning endpoints and replay logs that contain messages."),
                                Parameters.query(
                                        "lossLimit",
                                        Parameters.text(),
                                        "The lossLimit of a plan. The import fails with 412 if it would destroy more than that plan has shown."),
                                Parameters.query(
                                        "onConflict",
                                        Parameters.oneOf("fail", "fail", "replace", "keep", "merge"),
                                        "How to handle an existing object with different settings. merge changes only those that the document names.")))
                .accepts("Definitions", EXAMPLE)
                .returns("ImportPlan")
                .versioned()
                .failsWith(
                        ErrorCode.ALREADY_EXISTS,
                        ErrorCode.MISSING_PARAMETER,
                        ErrorCode.NOT_ALLOWED,
                        ErrorCode.NOT_SUPPORTED,
                        ErrorCode.INVALID_TOPIC,
                        ErrorCode.INVALID_SELECTOR,
                        ErrorCode.SUBSCRIPTION_LIMIT);
    }

    static Map<String, Schema<?>> schemas() {
        Map<String, Schema<?>> schemas = new LinkedHashMap<>();
        schemas.put(
                "Definitions",
                Fields.of("The configuration of one or more VPNs.")
                        .number(
                                "definitionsVersion",
                                "The format version: 2, or 1 for a document of a release 1.x.",
                                1,
                                2)
                        .flag(
                                "expressions",
                                "False in an export whose text contains ${, so that the command keeps that text. An import over HTTP refuses true.")
                        .list("msgVpns", "MsgVpnDefinition", "The VPNs, sorted by name.")
                        .schema());
        schemas.put(
                "MsgVpnDefinition",
                new ObjectSchema()
                        .additionalProperties(new Schema<>())
                        .description("A VPN's settings (see MsgVpn) and its nested collections, such as "
                                + "queues, topicEndpoints, replayLogs and aclProfiles."));
        Fields plan = Fields.of("The plan or result of an import.")
                .flag("applied", "Whether the import was applied.")
                .list("changes", "PlannedChange", "One entry per object.")
                .list("losses", "DataLoss", "The stored data that the import destroys.")
                .text(
                        "lossLimit",
                        "For the parameter lossLimit. It accepts these losses, and any size of those that have grown.")
                .flag("lossesGrown", "Whether a loss exceeds the lossLimit of this dry run.")
                .list(
                        "problems",
                        "DefinitionProblem",
                        "Problems that prevent the import. Only a dry run lists them here.");
        for (PlannedAction action : PlannedAction.values()) {
            plan.number(action.word() + "Count", "Number of changes with the action " + action.word() + ".");
        }
        schemas.put("ImportPlan", plan.schema());
        schemas.put(
                "DeletionPlan",
                Fields.of("The effect of deleting a VPN.")
                        .list("losses", "DataLoss", "The stored data that is destroyed.")
                        .schema());
        schemas.put("PlannedChange", change());
        schemas.put(
                "DataLoss",
                Fields.of("Stored data that an import destroys.")
                        .text("msgVpnName", "The data's VPN.")
                        .oneOf(
                                "kind",
                                "What is counted.",
                                Arrays.stream(DataLoss.Kind.values())
                                        .map(DataLoss.Kind::slug)
                                        .toArray(String[]::new))
                        .text("cause", "Identifies the loss, so that two plans can be compared.")
                        .number("count", "How many.")
                        .text("description", "A sentence that names the object, the amount and the cause.")
                        .schema());
        schemas.put(
                "PlannedAttribute",
                Fields.of("An attribute that differs.")
                        .text("attribute", "Its name.")
                        .add("from", new Schema<>(), "The current value.")
                        .add("to", new Schema<>(), "The value in the document.")
                        .schema());
        schemas.put(
                "DefinitionProblem",
                Fields.of("A problem that prevents an import.")
                        .text("status", "The SEMP status.")
                        .text("code", "The error code.")
                        .text("description", "A description that names the VPN and the object.")
                        .schema());
        return schemas;
    }

    private static Schema<?> change() {
        return Fields.of("The change to one object.")
                .oneOf(
                        "action",
                        "The action. With keep and conflict, the object differs but is not changed.",
                        Arrays.stream(PlannedAction.values())
                                .map(PlannedAction::word)
                                .toArray(String[]::new))
                .text("msgVpnName", "The object's VPN.")
                .text("collection", "The object's collection.")
                .text("owner", "The parent object's name, unless the parent is the VPN.")
                .text("name", "Its name.")
                .list("attributes", "PlannedAttribute", "The attributes that differ.")
                .number("deletedMsgCount", "Messages deleted with the object.")
                .number(
                        "bindCount",
                        "In a dry run, the consumers of an endpoint that is deleted or loses this subscription.")
                .add("consumers", new ArraySchema().items(new StringSchema()), "The client names of up to ten of them.")
                .schema();
    }
}
