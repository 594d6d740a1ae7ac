package io.reprise.broker.web.openapi;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.replay.DeliveryPause;
import io.swagger.v3.oas.models.media.ArraySchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Describes the operations on restore points and pauses of delivery. */
final class RestorePointOperations {
    private static final String POINT = "MsgVpnRestorePoint";
    private static final String PAUSE = "MsgVpnDeliveryPause";

    private RestorePointOperations() {}

    static List<Description> all() {
        return List.of(
                Description.of("RestorePointResource.list", "Lists the restore points.")
                        .list(POINT),
                Description.of("RestorePointResource.monitorAll", "Lists the restore points.")
                        .list(POINT),
                Description.of("RestorePointResource.read", "A restore point.").object(POINT),
                Description.of("RestorePointResource.monitor", "A restore point.")
                        .object(POINT),
                Description.of("RestorePointResource.create", "Names the position in the log that belongs to a backup.")
                        .accepts("CreateRestorePoint", "{'restorePointName':'nightly'}")
                        .returns(POINT)
                        .failsWith(
                                ErrorCode.MISSING_PARAMETER,
                                ErrorCode.ALREADY_EXISTS,
                                ErrorCode.NOT_ALLOWED,
                                ErrorCode.REPLAY_DISABLED,
                                ErrorCode.REPLAY_TEMPORARY_ENDPOINT),
                Description.of(
                                "RestorePointResource.preview",
                                "Finds the endpoints to pause for a backup of applications.")
                        .id("doMsgVpnPreviewRestorePoint")
                        .accepts("PreviewRestorePoint", "{'queueNames':['orders/eu']}")
                        .returns("RestorePointPreview")
                        .failsWith(ErrorCode.NOT_ALLOWED, ErrorCode.REPLAY_TEMPORARY_ENDPOINT),
                Description.of("RestorePointResource.delete", "Deletes a restore point.")
                        .failsWith(ErrorCode.NOT_ALLOWED),
                Description.of("DeliveryPauseResource.pause", "Pauses delivery for a limited time. Sends continue.")
                        .id("createMsgVpnDeliveryPause")
                        .accepts("PauseDelivery", "{'queueNames':['orders/eu'],'timeout':30}")
                        .returns(PAUSE)
                        .failsWith(ErrorCode.NOT_ALLOWED, ErrorCode.REPLAY_TEMPORARY_ENDPOINT),
                Description.of("DeliveryPauseResource.list", "Lists the pauses of delivery.")
                        .id("getMsgVpnDeliveryPauses")
                        .list(PAUSE),
                Description.of(
                                "DeliveryPauseResource.read",
                                "A pause of delivery, and the transactions that it waits for.")
                        .id("getMsgVpnDeliveryPause")
                        .object(PAUSE),
                Description.of("DeliveryPauseResource.resume", "Ends a pause of delivery.")
                        .id("deleteMsgVpnDeliveryPause"));
    }

    static Map<String, Schema<?>> schemas() {
        Map<String, Schema<?>> schemas = new LinkedHashMap<>();
        schemas.put(
                "CreateRestorePoint",
                withEndpoints(Fields.of("A restore point to create.")
                        .text("msgVpnName", "The VPN of the path, if given.")
                        .text("restorePointName", "Its name, of 1–100 characters.")
                        .flag("replace", "Moves an existing point of this name.")
                        .text(
                                "keepReplacedAs",
                                "Keeps the replaced point under this name, in place of any point that has it.")
                        .add(
                                "applicationNames",
                                texts(),
                                "Deployments such as shop.war. Their beans' endpoints are added, and a recovery restarts them and always drops sends.")
                        .add("withoutQueueNames", texts(), "Queues of the applications to leave out.")
                        .text("backupId", "The id that the backup's files report when they are loaded.")
                        .add("schemaNames", texts(), "The schemas whose files report that id.")
                        .text(
                                "deliveryPauseId",
                                "Takes the position and the endpoints from this pause, which must still hold.")
                        .text(
                                "backupPosition",
                                "Takes the position that `reprise restore-point backup` read from a dump.")
                        .required("restorePointName")));
        schemas.put(
                "PauseDelivery",
                withEndpoints(Fields.of("A pause to begin.")
                        .number(
                                "timeout",
                                "Seconds after which delivery resumes by itself. Default: 60.",
                                1,
                                DeliveryPause.MAX_LIMIT.toSeconds())));
        schemas.put(
                "PreviewRestorePoint",
                withEndpoints(Fields.of("Applications, and the endpoints of other consumers.")
                        .add("applicationNames", texts(), "Deployments such as shop.war.")
                        .add("withoutQueueNames", texts(), "Queues of the applications to leave out.")));
        schemas.put(
                "RestorePointPreview",
                withEndpoints(Fields.of("What a restore point would be taken for.")
                        .add("applicationNames", texts(), "The full names of the deployments.")
                        .add("warnings", texts(), "The beans whose work a recovery would not redo.")));
        return schemas;
    }

    static Schema<?> texts() {
        return new ArraySchema().items(new StringSchema());
    }

    private static Schema<?> withEndpoints(Fields fields) {
        return fields.add("queueNames", texts(), "The application's queues. Without any names, all durable endpoints.")
                .add("topicEndpointNames", texts(), "The application's topic endpoints.")
                .schema();
    }
}
