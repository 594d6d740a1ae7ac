package io.reprise.broker.web.openapi;

import static io.reprise.broker.web.openapi.RestorePointOperations.texts;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.ReplayRequest;
import io.swagger.v3.oas.models.media.Schema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Describes the operations on recoveries. */
final class RecoveryOperations {

    private static final String RECOVERY = "MsgVpnRecovery";
    private static final String EXAMPLE = "{'restorePoint':'nightly','queueNames':['orders/eu'],'dropSends':true}";
    private static final ErrorCode[] PLAN_ERRORS = {
        ErrorCode.MISSING_PARAMETER,
        ErrorCode.NOT_ALLOWED,
        ErrorCode.REPLAY_DISABLED,
        ErrorCode.REPLAY_TEMPORARY_ENDPOINT
    };

    private RecoveryOperations() {}

    static List<Description> all() {
        return List.of(
                Description.of("RecoveryResource.preview", "Counts what a recovery would redo.")
                        .id("doMsgVpnPreviewRecovery")
                        .accepts("BeginRecovery", EXAMPLE)
                        .returns("RecoveryPreview")
                        .failsWith(PLAN_ERRORS),
                Description.of(
                                "RecoveryResource.begin",
                                "Stops delivery, so that an application's database can be restored.")
                        .id("createMsgVpnRecovery")
                        .accepts("BeginRecovery", EXAMPLE)
                        .returns(RECOVERY)
                        .failsWith(PLAN_ERRORS),
                Description.of("RecoveryResource.list", "Lists the recoveries.")
                        .id("getMsgVpnRecoveries")
                        .list(RECOVERY)
                        .failsWith(ErrorCode.NOT_ALLOWED),
                Description.of("RecoveryResource.read", "A recovery, and what it waits for.")
                        .id("getMsgVpnRecovery")
                        .object(RECOVERY)
                        .failsWith(ErrorCode.NOT_ALLOWED),
                Description.of("RecoveryResource.redo", "Redoes the work, after the database has been restored.")
                        .id("doMsgVpnRecoveryRedo")
                        .accepts("RedoRecovery", "{}")
                        .returns(RECOVERY)
                        .failsWith(ErrorCode.NOT_ALLOWED, ErrorCode.REPLAY_DISABLED),
                Description.of("RecoveryResource.skip", "Goes on without the message at which the recovery waits.")
                        .id("doMsgVpnRecoverySkip")
                        .accepts("SkipRecoveryMsg", "{'msgId':1}")
                        .returns(RECOVERY)
                        .failsWith(ErrorCode.MISSING_PARAMETER, ErrorCode.NOT_ALLOWED),
                Description.of("RecoveryResource.cancel", "Gives the recovery up, and resumes delivery.")
                        .id("doMsgVpnRecoveryCancel")
                        .returns(RECOVERY)
                        .failsWith(ErrorCode.NOT_ALLOWED));
    }

    static Map<String, Schema<?>> schemas() {
        Map<String, Schema<?>> schemas = new LinkedHashMap<>();
        schemas.put(
                "BeginRecovery",
                withOptions(Fields.of("What to recover.")
                        .text("restorePoint", "The restore point of the backup.")
                        .add(
                                "queueNames",
                                texts(),
                                "The application's queues. Without any names, those of the point. An application's point always adds its own.")
                        .add("topicEndpointNames", texts(), "The application's topic endpoints.")
                        .add(
                                "withoutQueueNames",
                                texts(),
                                "Queues to leave out. They go on delivering, and their work is not redone.")
                        .required("restorePoint")));
        schemas.put("RedoRecovery", withOptions(Fields.of("Changes to the options with which the recovery began.")));
        schemas.put(
                "SkipRecoveryMsg",
                Fields.of("The message to skip.")
                        .number("msgId", "The recovery's blockingMsgId.")
                        .required("msgId")
                        .schema());
        schemas.put(
                "RecoveryPreview",
                Fields.of("What a recovery would redo.")
                        .list("endpoints", "RecoveryPreviewEndpoint", "The counts of each endpoint.")
                        .number(
                                "estimatedTime",
                                "The seconds that the redo would take, judged by recent transactions; 0 if unknown.")
                        .add("warnings", texts(), "What could make the result differ from the original.")
                        .list("risks", "RecoveryRisk", "What the broker knows to be outside its control.")
                        .schema());
        schemas.put(
                "RecoveryRisk",
                Fields.of("Something that can make a recovery's result wrong.")
                        .text("kind", "Such as not-restarted, uncontrolled-order or uncontrolled-sends.")
                        .text("subject", "The name of the application, bean, endpoint or restore point.")
                        .text("text", "The explanation.")
                        .schema());
        schemas.put(
                "RecoveryPreviewEndpoint",
                Fields.of("What a recovery would redo on one endpoint.")
                        .text("queueName", "Its name, if it is a queue.")
                        .text("topicEndpointName", "Its name, if it is a topic endpoint.")
                        .number("matchingMsgCount", "The messages to redo.")
                        .number("keptMsgCount", "The waiting messages, which follow the recovery.")
                        .number("missingMsgCount", "The consumed messages that the log lacks, including erased ones.")
                        .text("gap", "Why the recovery needs acceptGap; empty if it does not.")
                        .schema());
        return schemas;
    }

    private static Schema<?> withOptions(Fields fields) {
        return fields.flag(
                        "dropSends",
                        "Drops what consumers send in a redone transaction. The default is true, and an application's point always does.")
                .flag("parallel", "Lets consumers work at the same time. Only for independent messages.")
                .number(
                        "batchSize",
                        "The most consecutive messages that beans redo in one transaction. Not with parallel.",
                        1,
                        RecoveryOptions.MAX_BATCH_SIZE)
                .flag("acceptGap", "Continues although some work cannot be redone.")
                .number(
                        "ratePerSecond",
                        "The most messages per second and endpoint; 0 for no limit.",
                        0,
                        ReplayRequest.MAX_RATE_PER_SECOND)
                .schema();
    }
}
