package io.reprise.broker.web.management.replay;

import io.reprise.broker.model.management.ReplayLogView;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.replay.ConsumedPeriod;
import io.reprise.broker.model.replay.ReplayBacklog;
import io.reprise.broker.model.replay.ReplayEnd;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.web.request.JsonFields;
import io.reprise.broker.web.semp.SempCall;
import java.io.InputStream;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;

/** The body of a {@code startReplay} request. A dry run previews the replay without starting it. */
record StartReplayBody(ReplayRequest request, boolean dryRun, Optional<String> logName) {
    private static final String LOG_NAME = "replayLogName";
    private static final String FROM_TIME = "fromTime";
    private static final String AFTER_MSG = "afterMsg";
    private static final String TO_TIME = "toTime";
    private static final String TO_MSG = "toMsg";
    private static final String RATE = "ratePerSecond";
    private static final String DRY_RUN = "dryRun";
    private static final String SELECTOR = "selector";
    private static final String KEEP_BACKLOG = "keepBacklog";
    private static final String DISCARD_THROUGH = "discardThroughMsgId";
    private static final String DISCARD_CHECK = "discardCheck";
    private static final String CONSUMED_AFTER = "consumedAfter";
    private static final String CONSUMED_BEFORE = "consumedBefore";
    static final String ACCEPT_GAP = "acceptGap";
    private static final String PARALLEL = "parallel";
    private static final String RESTORE_POINT = "restorePoint";
    private static final Set<String> FIELDS = Set.of(
            LOG_NAME,
            FROM_TIME,
            AFTER_MSG,
            TO_TIME,
            TO_MSG,
            RATE,
            DRY_RUN,
            SELECTOR,
            KEEP_BACKLOG,
            DISCARD_THROUGH,
            DISCARD_CHECK,
            CONSUMED_AFTER,
            CONSUMED_BEFORE,
            ACCEPT_GAP,
            PARALLEL,
            RESTORE_POINT);

    /** Relative times count back from {@code clock}. Throws {@code INVALID_PARAMETER} listing all errors. */
    static StartReplayBody read(SempCall call, InputStream json, InstantSource clock) {
        JsonFields fields = JsonFields.ofBody(call.uri(), json, FIELDS);
        Optional<Instant> from = fields.time(FROM_TIME, clock);
        Optional<ReplicationGroupMsgId> after = fields.messageId(AFTER_MSG);
        Optional<Instant> toTime = fields.endTime(TO_TIME, clock);
        Optional<ReplicationGroupMsgId> toMsg = fields.messageId(TO_MSG);
        fields.rejectBoth(FROM_TIME, AFTER_MSG);
        fields.rejectBoth(TO_TIME, TO_MSG);
        rejectEndBeforeStart(fields, from, toTime);
        String selector = fields.text(SELECTOR, "a message selector").orElse("");
        Optional<ConsumedPeriod> consumed = consumed(fields, clock);
        ReplayBacklog backlog = backlog(fields, consumed.isPresent() ? ReplayBacklog.KEEP : ReplayBacklog.IN_ORDER);
        ReplayRequest request = new ReplayRequest(
                start(from, after, consumed.isEmpty() && fields.flag(ACCEPT_GAP).orElse(false)),
                end(toTime, toMsg),
                rate(fields),
                selector,
                backlog,
                consumed);
        boolean dryRun = fields.flag(DRY_RUN).orElse(false);
        Optional<String> logName = fields.text(LOG_NAME, "the name of the VPN's replay log");
        fields.problems().throwIfAny();
        return new StartReplayBody(request, dryRun, logName);
    }

    /** Listed times are rounded down to seconds, so a start at the log's listed creation time would precede the log. Corrects that. */
    StartReplayBody alignedWith(ReplayLogView log) {
        if (!(request.from() instanceof ReplayStart.FromTime from
                && from.time().equals(Instant.ofEpochSecond(log.createdMillis() / 1_000)))) {
            return this;
        }
        ReplayStart created = new ReplayStart.FromTime(Instant.ofEpochMilli(log.createdMillis()), from.acceptGap());
        return new StartReplayBody(
                new ReplayRequest(
                        created,
                        request.to(),
                        request.ratePerSecond(),
                        request.selector(),
                        request.backlog(),
                        request.consumed()),
                dryRun,
                logName);
    }

    private static Optional<ConsumedPeriod> consumed(JsonFields fields, InstantSource clock) {

        if (fields.has(CONSUMED_AFTER) || fields.has(CONSUMED_BEFORE) || fields.has(RESTORE_POINT)) {
            return Optional.of(new ConsumedPeriod(
                    fields.time(CONSUMED_AFTER, clock),
                    fields.endTime(CONSUMED_BEFORE, clock),
                    fields.flag(ACCEPT_GAP).orElse(false),
                    fields.text(RESTORE_POINT, "the name of a restore point").orElse(""),
                    fields.flag(PARALLEL).orElse(false)));
        }
        if (fields.flag(PARALLEL).orElse(false)) {
            fields.problems()
                    .addInvalid(
                            PARALLEL,
                            "true",
                            "only with " + CONSUMED_AFTER + ", " + CONSUMED_BEFORE + " or " + RESTORE_POINT);
        }
        return Optional.empty();
    }

    private static ReplayBacklog backlog(JsonFields fields, ReplayBacklog byDefault) {
        ReplayBacklog backlog = fields.flag(KEEP_BACKLOG).map(ReplayBacklog::of).orElse(byDefault);
        Optional<Long> throughMsgId = fields.number(DISCARD_THROUGH, 0, Long.MAX_VALUE);
        Optional<String> check = fields.text(DISCARD_CHECK, "the value from a dry run");
        if (check.isPresent() && throughMsgId.isEmpty()) {
            fields.problems().addInvalid(DISCARD_CHECK, check.get(), "only with " + DISCARD_THROUGH);
        }
        if (throughMsgId.isPresent() && !backlog.equals(ReplayBacklog.DISCARD)) {
            fields.problems()
                    .addInvalid(DISCARD_THROUGH, throughMsgId.get().toString(), "only with " + KEEP_BACKLOG + "=false");
        }
        return throughMsgId
                .map(msgId -> new ReplayBacklog(false, msgId, check.orElse("")))
                .orElse(backlog);
    }

    private static int rate(JsonFields fields) {
        return fields.number(RATE, 0, ReplayRequest.MAX_RATE_PER_SECOND)
                .orElse(0L)
                .intValue();
    }

    static ReplayStart start(Optional<Instant> from, Optional<ReplicationGroupMsgId> after, boolean acceptGap) {
        return after.<ReplayStart>map(id -> new ReplayStart.AfterMessage(id, acceptGap))
                .or(() -> from.map(time -> new ReplayStart.FromTime(time, acceptGap)))
                .orElseGet(ReplayStart.Beginning::new);
    }

    private static ReplayEnd end(Optional<Instant> time, Optional<ReplicationGroupMsgId> message) {
        return message.<ReplayEnd>map(ReplayEnd.AtMessage::new)
                .or(() -> time.map(ReplayEnd.AtTime::new))
                .orElseGet(ReplayEnd.WholeLog::new);
    }

    private static void rejectEndBeforeStart(JsonFields fields, Optional<Instant> from, Optional<Instant> to) {
        if (from.isPresent() && to.isPresent() && to.get().isBefore(from.get())) {
            fields.problems().addInvalid(TO_TIME, to.get().toString(), FROM_TIME + ", " + from.get() + ", or later");
        }
    }
}
