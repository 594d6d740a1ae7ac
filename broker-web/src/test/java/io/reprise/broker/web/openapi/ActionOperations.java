package io.reprise.broker.web.openapi;

import static io.reprise.broker.web.openapi.ManagementOperations.EMPTY;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.web.security.Roles;
import io.swagger.v3.oas.models.media.ArraySchema;
import io.swagger.v3.oas.models.media.IntegerSchema;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Describes the actions and the schemas of their requests and responses. Add the description of a new action here. */
final class ActionOperations {
    private static final String TIME =
            " Unix seconds, an ISO 8601 time with an offset, or a negative duration (-PT20M).";

    private ActionOperations() {}

    static List<Description> all() {
        return List.of(
                Description.of("EndpointActions.retryMsgs", "Returns dead messages to their source endpoints.")
                        .except("topicEndpoints")
                        .accepts("RetrySelection", EMPTY)
                        .returns("RetriedMsgs")
                        .failsWith(ErrorCode.INVALID_SELECTOR, ErrorCode.NOT_ALLOWED),
                Description.of(
                                "EndpointActions.deleteMsgs",
                                "Removes messages. Those in flight are included if they have failed before.")
                        .accepts("Selection", "{'selector':'JMSPriority < 2'}")
                        .returns("DeletedMsgs")
                        .failsWith(ErrorCode.INVALID_SELECTOR),
                Description.of(
                                "EndpointActions.deadLetterMsgs",
                                "Dead-letters messages. Those in flight are included if they have failed before.")
                        .accepts("Selection", EMPTY)
                        .returns("DeadLetteredMsgs")
                        .failsWith(ErrorCode.INVALID_SELECTOR, ErrorCode.NOT_ALLOWED),
                Description.of("EndpointActions.releaseMsgs", "Makes delayed messages available now.")
                        .accepts("Nothing", EMPTY)
                        .returns("ReleasedMsgs"),
                Description.of(
                                "Messages.remove",
                                "Takes one message off the {endpoint}, after its running attempt if it has one.")
                        .accepts("Nothing", EMPTY)
                        .returns("MsgActionResult")
                        .failsWith(ErrorCode.NOT_ALLOWED),
                Description.of(
                                "Messages.move",
                                "Moves one message to a queue, after its running attempt if it has one.")
                        .accepts("MoveMsg", "{'queueName':'#DEAD_MSG_QUEUE'}")
                        .returns("MsgActionResult")
                        .failsWith(ErrorCode.MISSING_PARAMETER, ErrorCode.NOT_ALLOWED, ErrorCode.QUEUE_QUOTA_EXCEEDED),
                Description.of(
                                "Messages.editAndRetry",
                                "Replaces a dead letter with a corrected message on its source endpoint. Operators also need the browse and client roles.")
                        .except("topicEndpoints")
                        .accepts("EditMsg", "{'text':'6,tea'}")
                        .returns("EditedMsg")
                        .roles(Roles.ADMIN)
                        .failsWith(ErrorCode.MISSING_PARAMETER, ErrorCode.NOT_ALLOWED, ErrorCode.MESSAGE_TOO_BIG),
                Description.of("Messages.act", "Applies the {action} action to one message.")
                        .pathValues("action", "retry", "release")
                        .except("topicEndpoints", "retry")
                        .accepts("Nothing", EMPTY)
                        .failsWith(ErrorCode.NOT_ALLOWED),
                Description.of(
                                "ReplayActions.start",
                                "Delivers the logged messages that match the {endpoint}'s subscriptions, "
                                        + "instead of its backlog or before it. A client may replay only an exclusive endpoint that "
                                        + "it can consume from.")
                        .accepts("StartReplay", "{'dryRun':true}")
                        .returns("StartedReplay")
                        .failsWith(
                                ErrorCode.REPLAY_DISABLED,
                                ErrorCode.REPLAY_START_TIME_NOT_AVAILABLE,
                                ErrorCode.REPLAY_START_MESSAGE_UNAVAILABLE,
                                ErrorCode.INVALID_SELECTOR,
                                ErrorCode.REPLAY_TEMPORARY_ENDPOINT,
                                ErrorCode.REPLAY_NOT_EXCLUSIVE),
                Description.of(
                                "ReplayActions.cancel",
                                "Cancels the running replay and restores the unacknowledged backlog.")
                        .accepts("CancelReplay", EMPTY)
                        .failsWith(ErrorCode.REPLAY_NOT_RUNNING, ErrorCode.NOT_ALLOWED),
                Description.of("ReplayActions.copy", "Copies one message from the replay log to the {endpoint}.")
                        .accepts("CopyMsgFromReplayLog", "{'replicationGroupMsgId':'{replicationGroupMsgId}'}")
                        .returns("CopiedMsg")
                        .failsWith(
                                ErrorCode.MISSING_PARAMETER,
                                ErrorCode.REPLAY_DISABLED,
                                ErrorCode.REPLAY_START_MESSAGE_UNAVAILABLE,
                                ErrorCode.NOT_ALLOWED,
                                ErrorCode.QUEUE_QUOTA_EXCEEDED,
                                ErrorCode.VPN_QUOTA_EXCEEDED),
                Description.of("EndpointActions.copyMsgFromQueue", "Copies one message from a queue to the {endpoint}.")
                        .accepts(
                                "CopyMsgFromQueue",
                                "{'sourceQueueName':'orders/eu','replicationGroupMsgId':'{replicationGroupMsgId}'}")
                        .returns("CopiedMsgOfQueue")
                        .failsWith(
                                ErrorCode.MISSING_PARAMETER,
                                ErrorCode.NOT_ALLOWED,
                                ErrorCode.QUEUE_QUOTA_EXCEEDED,
                                ErrorCode.VPN_QUOTA_EXCEEDED),
                Description.of("TransactionResource.act", "Applies the {action} action to a prepared XA branch.")
                        .pathValues("action", "commit", "rollback", "forget")
                        .accepts("Nothing", EMPTY)
                        .failsWith(ErrorCode.NOT_ALLOWED),
                Description.of(
                                "ErasureResource.erase",
                                "Starts a job that erases messages from every place in the VPN. A dry run only counts them, and is awaited for 5 seconds.")
                        .accepts("EraseMsgs", "{'selector':'customerId = 4711','dryRun':true}")
                        .returns("MonitorMsgVpnErasure")
                        .failsWith(ErrorCode.INVALID_SELECTOR, ErrorCode.INVALID_TOPIC, ErrorCode.NOT_ALLOWED),
                Description.of(
                                "RepairResource.repair",
                                "Discards the damaged log entries that keep a VPN from starting. If the VPN is served, checks and rebuilds the index of its log.")
                        .accepts("RepairLog", "{'dryRun':true}")
                        .returns("LogDamage")
                        .failsWith(ErrorCode.MISSING_PARAMETER),
                Description.of(
                                "HandoverResource.handOver",
                                "Makes another node of the cluster the owner of the VPN, as a clean stop does.")
                        .accepts("HandOver", "{'nodeName':'node2'}")
                        .returns("VpnMove")
                        .failsWith(ErrorCode.MISSING_PARAMETER, ErrorCode.NOT_ALLOWED),
                Description.of(
                                "HandoverResource.rebalance",
                                "Hands VPNs over until the numbers that the nodes own differ by at most one.")
                        .accepts("Nothing", EMPTY)
                        .returns("VpnMoves")
                        .failsWith(ErrorCode.NOT_ALLOWED),
                Description.of(
                                "HandoverResource.forgetNode",
                                "Lets pauses and recoveries stop waiting for the unfinished commits of a node that is gone for good.")
                        .accepts("ForgetNode", "{'nodeName':'node2'}")
                        .failsWith(ErrorCode.MISSING_PARAMETER, ErrorCode.NOT_ALLOWED),
                Description.of(
                                "UpgradeResource.finalizeUpgrade",
                                "Raises the database's format level to that of this release. Older nodes cannot run afterwards.")
                        .accepts("Nothing", EMPTY)
                        .returns("FinalizedUpgrade")
                        .failsWith(ErrorCode.NOT_ALLOWED),
                Description.of(
                                "DrainResource.drain",
                                "Moves messages between this server's Artemis and the default VPN for a moment. Repeat it while a destination is moving or waiting.")
                        .accepts("DrainArtemis", "{'mode':'forward','dryRun':true}")
                        .returns("DrainProgress")
                        .failsWith(ErrorCode.MISSING_PARAMETER, ErrorCode.NOT_ALLOWED, ErrorCode.NOT_FOUND),
                Description.of(
                                "MqttSessionResource.delete",
                                "Disconnects an MQTT session, publishes its will, and deletes it with its queue.")
                        .accepts("Nothing", EMPTY),
                Description.of("Snapshots.delete", "Deletes the snapshot of a subject.")
                        .accepts("Nothing", EMPTY)
                        .failsWith(ErrorCode.INVALID_TOPIC),
                Description.of(
                                "DiagnosticsResource.read",
                                "This server's JVM, threads and database settings, without secrets.")
                        .returns("Diagnostics"),
                Description.of(
                                "DiagnosticsResource.latency",
                                "Times the database with seven commits that change nothing.")
                        .returns("DatabaseLatency"),
                Description.of("ReplayLogActions.trim", "Trims the oldest messages from the replay log.")
                        .accepts("TrimLoggedMsgs", "{'olderThanTime':'-P7D'}")
                        .returns("TrimmedMsgs")
                        .failsWith(ErrorCode.MISSING_PARAMETER),
                Description.of(
                                "ConnectionResource.disconnect",
                                "Closes an AMQP, MQTT or core connection. The client may reconnect.")
                        .accepts("Nothing", EMPTY)
                        .returns("MonitorMsgVpnConnection"),
                Description.of(
                                "ConfigObjects.pause",
                                "Applies the {action} action to a REST delivery point. The effect survives a restart.")
                        .pathValues("collection", "restDeliveryPoints")
                        .accepts("Nothing", EMPTY)
                        .returns("MonitorMsgVpnRestDeliveryPoint")
                        .failsWith(ErrorCode.NOT_ALLOWED),
                Description.of(
                                "ActivationResource.act",
                                "Applies the {action} action to a bean on this server. The effect does "
                                        + "not survive a restart.")
                        .pathValues("action", "pause", "resume")
                        .accepts("Nothing", EMPTY)
                        .returns("MonitorMsgVpnActivation"));
    }

    static Map<String, Schema<?>> schemas() {
        Map<String, Schema<?>> schemas = new LinkedHashMap<>();
        schemas.put("Nothing", Fields.of("An object without attributes.").schema());
        schemas.put("Selection", selection("The messages to act on."));
        putMessageActions(schemas);
        putRepair(schemas);
        schemas.put("EraseMsgs", eraseMsgs());
        putHandovers(schemas);
        putDrain(schemas);
        schemas.put("StartReplay", startReplay());
        schemas.put("StartedReplay", startedReplay());
        schemas.put(
                "CancelReplay",
                Fields.of("Options for cancelling a replay.")
                        .flag("forceComplete", "Accepted for SEMP compatibility. Cancelling never waits for consumers.")
                        .schema());
        schemas.put(
                "CopyMsgFromReplayLog",
                Fields.of("The logged message to copy.")
                        .text("replicationGroupMsgId", "The id of the logged message.")
                        .text("sourceReplayLogName", "The name of the VPN's replay log.")
                        .required("replicationGroupMsgId")
                        .schema());
        schemas.put(
                "CopiedMsg",
                Fields.of("The copy.")
                        .text("replicationGroupMsgId", "The id of the copy.")
                        .schema());
        schemas.put(
                "CopyMsgFromQueue",
                Fields.of("The queued message to copy.")
                        .text("sourceQueueName", "The source queue.")
                        .text("replicationGroupMsgId", "The id of the message on the source queue.")
                        .required("sourceQueueName", "replicationGroupMsgId")
                        .schema());
        schemas.put(
                "CopiedMsgOfQueue",
                Fields.of("The copy.")
                        .number("msgId", "The id of the copy on the target endpoint.")
                        .schema());
        schemas.put(
                "TrimLoggedMsgs",
                Fields.of("The trim position. Set exactly one field.")
                        .text("olderThanTime", "Trims messages received before this time." + TIME)
                        .text("beforeMsg", "Trims messages before this replicationGroupMsgId.")
                        .flag("dryRun", "Only counts the messages.")
                        .schema());
        schemas.put(
                "Diagnostics",
                Fields.of("One server's part of a support bundle.")
                        .number("processorCount", "The processors of the JVM.")
                        .number("maxHeapBytes", "Its heap limit.")
                        .add(
                                "systemProperties",
                                new ObjectSchema(),
                                "Those of the broker, and the versions of Java and the system.")
                        .text("threads", "A dump of up to 2,000 threads, with 100 frames each.")
                        .add(
                                "serverHooks",
                                new ObjectSchema(),
                                "For each hook into the server, ok or why its check failed.")
                        .add("databaseSettings", new ObjectSchema(), "MariaDB's variables. Absent during an outage.")
                        .schema());
        schemas.put(
                "DatabaseLatency",
                Fields.of("Median times, as the answering server sees them.")
                        .number("roundTripMicros", "A statement that does nothing.")
                        .number("flushMicros", "What a commit takes beyond that.")
                        .schema());
        putCount(schemas, "TrimmedMsgs", "trimmedMsgCount");
        putCount(schemas, "ReleasedMsgs", "releasedMsgCount");
        schemas.put(
                "RetriedMsgs",
                Fields.of("The result of a retry.")
                        .number("retriedMsgCount", "Messages retried.")
                        .number("stayedMsgCount", "Messages not retried.")
                        .add(
                                "stayed",
                                new ObjectSchema().additionalProperties(new IntegerSchema().format("int64")),
                                "Messages not retried, by reason: not-dead, not-free, origin-deleted, "
                                        + "no-room, replaced, damaged.")
                        .schema());
        return schemas;
    }

    private static void putMessageActions(Map<String, Schema<?>> schemas) {
        schemas.put("RetrySelection", selection("The dead letters to retry."));
        schemas.put(
                "MoveMsg",
                Fields.of("Where the message goes.")
                        .text("queueName", "The target queue.")
                        .required("queueName")
                        .schema());
        schemas.put(
                "EditMsg",
                Fields.of("The correction.")
                        .text("text", "The new body.")
                        .required("text")
                        .schema());
        schemas.put(
                "EditedMsg",
                Fields.of("The corrected message.")
                        .number("msgId", "Its id on the source endpoint.")
                        .schema());
        schemas.put(
                "MsgActionResult",
                Fields.of("The result of an action on one message.")
                        .oneOf(
                                "outcome",
                                "pending: the action takes effect when the running attempt ends. gone: the message was acknowledged or removed first.",
                                "done",
                                "pending",
                                "gone")
                        .schema());
        schemas.put("DeletedMsgs", removedMessages("deletedMsgCount"));
        schemas.put("DeadLetteredMsgs", removedMessages("deadLetteredMsgCount"));
    }

    private static Schema<?> selection(String subject) {
        return Fields.of(subject
                        + " A message must match every field that is set. Do not set both selector and groupId.")
                .text("selector", "A Jakarta Messaging selector.")
                .text("groupId", "A line or a text from deadLetterLines.")
                .text("deathEndpointName", "The endpoint from which they were dead-lettered.")
                .oneOf("deathEndpointType", "Its type. Requires deathEndpointName.", "queue", "topicEndpoint")
                .number(
                        "throughMsgId",
                        "The highest msgId to take, which spares the messages that arrived after a count.")
                .schema();
    }

    private static Schema<?> removedMessages(String field) {
        return Fields.of("The result of an action.")
                .number(field, "Messages affected.")
                .number("pendingMsgCount", "Messages that follow when their running attempt ends.")
                .schema();
    }

    private static void putCount(Map<String, Schema<?>> schemas, String name, String field) {
        schemas.put(
                name,
                Fields.of("The result of an action.")
                        .number(field, "Messages affected.")
                        .schema());
    }

    private static Schema<?> startReplay() {
        return Fields.of("The range to replay. The default is the whole log.")
                .text("replayLogName", "The name of the VPN's replay log.")
                .text("fromTime", "Start time." + TIME)
                .text("afterMsg", "Starts after this replicationGroupMsgId.")
                .text("toTime", "End time. One on a whole second includes that second." + TIME)
                .text("toMsg", "Ends with this replicationGroupMsgId.")
                .text(
                        "consumedAfter",
                        "Replays what the endpoint acknowledged from this time on, and keeps the waiting messages."
                                + TIME)
                .text("consumedBefore", "Replays what the endpoint acknowledged until this time." + TIME)
                .text("restorePoint", "Replays what the endpoint has acknowledged since this restore point.")
                .flag(
                        "acceptGap",
                        "Starts even if the log lacks messages after the start, or consumed ones, or the period is not fully recorded.")
                .flag(
                        "parallel",
                        "Lets beans process consumed messages in several sessions at once, which can change their order.")
                .number(
                        "ratePerSecond",
                        "Maximum messages per second; 0 means no limit.",
                        0,
                        ReplayRequest.MAX_RATE_PER_SECOND)
                .text("selector", "Replays only the messages that match this message selector.")
                .flag(
                        "keepBacklog",
                        "True replays none of the waiting messages, and holds them back until the range has been added. False discards those that the replay does not select. Without it, they are delivered with the range, in the order of publication.")
                .number(
                        "discardThroughMsgId",
                        "With keepBacklog=false: the value from a dry run, so that later messages are kept.",
                        0,
                        Long.MAX_VALUE)
                .text(
                        "discardCheck",
                        "With discardThroughMsgId: the value from the same dry run. The replay is refused if it could discard a message that the dry run did not count.")
                .flag("dryRun", "Counts the affected messages without changing anything.")
                .schema();
    }

    private static Schema<?> startedReplay() {
        return Fields.of("The range selected for a replay.")
                .number("fromTime", "When the first message of the range was received, in Unix seconds.")
                .number("firstMsgId", "The first message of the range.")
                .number("lastMsgId", "The last message of the range.")
                .number("loggedMsgCount", "Logged messages in the range.")
                .number(
                        "trimmedBeforeTime",
                        "The time from which the log is whole, in Unix seconds, if messages after the start have been trimmed; otherwise 0.")
                .number(
                        "unloggedBeforeTime",
                        "When the log was created, in Unix seconds, if that is after the start and nothing has been trimmed; otherwise 0.")
                .number("ratePerSecond", "As requested.")
                .flag("dryRun", "As requested.")
                .number("matchingMsgCount", "With dryRun: how many would be replayed.")
                .number("removedMsgCount", "With dryRun: how many would be removed from the endpoint.")
                .number("removedNotLoggedMsgCount", "With dryRun: how many of these are not in the log.")
                .number("discardedMsgCount", "With dryRun: how many of the removed ones would not be delivered at all.")
                .number(
                        "discardThroughMsgId",
                        "With dryRun: the value for the start, which then keeps all later messages.")
                .text(
                        "discardCheck",
                        "With dryRun: the value for the start, which then discards only the counted messages.")
                .number(
                        "keptMsgCount",
                        "With dryRun: how many would stay on the endpoint. Those that the replay selects count in matchingMsgCount too.")
                .flag("replacesReplay", "With dryRun: whether the start would cancel an unfinished replay.")
                .number(
                        "replacedMsgCount",
                        "With dryRun: how many unconsumed messages of that replay would leave the endpoint, in addition to removedMsgCount.")
                .number("missingMsgCount", "With dryRun: how many of the consumed messages are not in the log.")
                .number(
                        "unrecordedBeforeTime",
                        "With dryRun: when the record of acknowledgements begins, in Unix seconds, if the period begins earlier; otherwise 0.")
                .text(
                        "lostWork",
                        "With dryRun: why the restore point needs acceptGap, if it lies between an unfinished recovery or replay and a redo from an older point; otherwise empty.")
                .text(
                        "rejection",
                        "With dryRun: the first message that is too large for the endpoint, which fails the replay; otherwise empty.")
                .flag("hasGap", "With dryRun: whether the start needs acceptGap.")
                .add(
                        "brokenRestorePointNames",
                        new ArraySchema().items(new StringSchema()),
                        "With dryRun: the restore points that the replay would leave uncovered. Empty for a client.")
                .text("summary", "With dryRun: the counts in words.")
                .flag("topicFilterEnabled", "With dryRun: whether the log has a topic filter.")
                .text("topicFilterRemark", "With dryRun: what the filter means for the replay.")
                .schema();
    }

    private static void putHandovers(Map<String, Schema<?>> schemas) {
        schemas.put(
                "HandOver",
                Fields.of("Where the VPN goes.")
                        .text("nodeName", "The next owner. Required.")
                        .schema());
        schemas.put(
                "ForgetNode",
                Fields.of("The node that is gone.")
                        .text("nodeName", "Its name, as a pause or a recovery gives it. Required.")
                        .schema());
        schemas.put(
                "VpnMove",
                Fields.of("A change of owner. The nodes are equal if the VPN was already there.")
                        .text("msgVpnName", "The name of the VPN.")
                        .text("previousOwnerNode", "The owner before the action.")
                        .text("ownerNode", "The owner after the action.")
                        .schema());
        schemas.put(
                "VpnMoves",
                Fields.of("What a rebalance did.")
                        .list("moves", "VpnMove", "The VPNs that were handed over.")
                        .schema());
        schemas.put(
                "FinalizedUpgrade",
                Fields.of("What finalizing did. The levels are equal if there was nothing to do.")
                        .number("previousFormatLevel", "The format level before the request.")
                        .number("formatLevel", "The format level now.")
                        .schema());
    }

    private static void putDrain(Map<String, Schema<?>> schemas) {
        schemas.put(
                "DrainArtemis",
                Fields.of("One step of a drain.")
                        .oneOf(
                                "mode",
                                "hold also keeps new messages behind the drained ones, and release only ends that. back disables the VPN.",
                                "forward",
                                "hold",
                                "release",
                                "back")
                        .add(
                                "names",
                                new ArraySchema().items(new StringSchema()),
                                "Only these queues and subscriptions. Not with back.")
                        .flag("dryRun", "Reports without changing anything.")
                        .required("mode")
                        .schema());
        schemas.put(
                "DrainProgress",
                Fields.of("The state after a step.")
                        .list("destinations", "DrainedDestination", "Those that have or had anything to move.")
                        .schema());
        schemas.put(
                "DrainedDestination",
                Fields.of("A destination in both brokers.")
                        .oneOf("kind", "The kind of destination.", "queue", "subscription")
                        .text("name", "Its name in Reprise.")
                        .text("artemisName", "Its name in Artemis; empty if there is none.")
                        .number("artemisMsgCount", "Its messages in Artemis.")
                        .number("repriseMsgCount", "Its messages in Reprise, including held ones.")
                        .number("movedMsgCount", "All that have ever moved in this direction.")
                        .flag("held", "Whether its new messages are held.")
                        .oneOf("state", "left means that the rest cannot move.", "moving", "waiting", "left", "done")
                        .text("reason", "Why it waits or is left.")
                        .schema());
    }

    private static void putRepair(Map<String, Schema<?>> schemas) {
        schemas.put(
                "RepairLog",
                Fields.of("Options for a log repair. One must be true.")
                        .flag("dryRun", "Reports the loss without changing anything.")
                        .flag("acceptLoss", "Confirms that the damaged entries may be discarded.")
                        .schema());
        schemas.put(
                "LogDamage",
                Fields.of("What a log repair loses.")
                        .flag("dryRun", "As requested.")
                        .number("lostMsgCount", "Messages in the damaged entries, including consumed ones.")
                        .list("entries", "DamagedEntry", "The damaged entries.")
                        .add(
                                "removedMsgCounts",
                                new ObjectSchema().additionalProperties(new IntegerSchema().format("int64")),
                                "Unreadable messages by endpoint, as far as the checkpoint knows them.")
                        .add(
                                "failedReplays",
                                new ArraySchema().items(new StringSchema()),
                                "Endpoints whose replay fails.")
                        .add(
                                "indexDamage",
                                new ArraySchema().items(new StringSchema()),
                                "The damaged parts of the log's index, and whether they could be rebuilt.")
                        .schema());
        schemas.put(
                "DamagedEntry",
                Fields.of("A damaged log entry.")
                        .number("commitNo", "Its number.")
                        .number("firstMsgId", "Its first message; 0 if it has none.")
                        .number("lastMsgId", "Its last message; 0 if it has none.")
                        .number("time", "When it was written, in Unix seconds.")
                        .schema());
    }

    private static Schema<?> eraseMsgs() {
        return Fields.of("The messages to erase. Give at least one criterion; a message must meet all that are given.")
                .text("selector", "A Jakarta Messaging selector.")
                .text("topicFilter", "A topic filter.")
                .add(
                        "msgIds",
                        new ArraySchema().items(new StringSchema()),
                        "Up to 10,000 values of msgId or replicationGroupMsgId.")
                .flag("dryRun", "Only counts the messages.")
                .schema();
    }
}
