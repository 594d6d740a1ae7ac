package io.reprise.broker.web.management.replay;

import static io.reprise.broker.web.management.replay.LogParameters.TOPIC;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.json.MessageLineWriter;
import io.reprise.broker.model.message.KeyProperties;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.replay.LogSelection;
import io.reprise.broker.model.replay.LoggedMessage;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.GapRefusal;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.web.request.Problems;
import io.reprise.broker.web.request.QueryParameters;
import jakarta.ws.rs.core.MultivaluedMap;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A range of the replay log to export. It holds the {@link ExportHeadStart} in memory, and then one message at a time.
 *
 * @param start what the selection begins with, as it was requested
 */
record LogExport(ReplayLog log, ReplayStart start, LogSelection selection) {
    private static final String FROM_TIME = "fromTime";
    private static final String AFTER_MSG = "afterMsg";
    private static final String TO_TIME = "toTime";
    private static final String TO_MSG = "toMsg";
    private static final String ACCEPT_GAP = "acceptGap";
    private static final int PAGE_SIZE = 1_000;

    /** The parameters mean the same as the fields of a replay request. A message id must have the prefix {@code origin}. */
    static LogExport read(MultivaluedMap<String, String> parameters, ReplayLog log, long origin, InstantSource clock) {
        Problems problems = new Problems();
        QueryParameters query = QueryParameters.read(
                parameters, Set.of(FROM_TIME, AFTER_MSG, TO_TIME, TO_MSG, TOPIC, ACCEPT_GAP), Set.of(TOPIC), problems);
        Optional<Instant> from = LogParameters.time(query, FROM_TIME, clock, problems);
        Optional<Instant> to = LogParameters.endTime(query, TO_TIME, clock, problems);
        LogParameters.rejectBoth(query, FROM_TIME, AFTER_MSG, problems);
        LogParameters.rejectBoth(query, TO_TIME, TO_MSG, problems);
        Optional<Long> after = LoggedMessageListing.msgId(query, AFTER_MSG, origin, problems);
        Optional<Long> through = LoggedMessageListing.msgId(query, TO_MSG, origin, problems);
        if ((from.isPresent() && to.isPresent() && to.get().isBefore(from.get()))
                || through.orElse(Long.MAX_VALUE) < after.orElse(0L)) {
            problems.addInvalid("end of the range", "before its start", "at or after its start");
        }
        List<TopicFilter> filters = LogParameters.filters(query, problems);
        boolean acceptGap = query.oneOf(ACCEPT_GAP, problems, "true", "false")
                .map(Boolean::parseBoolean)
                .orElse(false);
        problems.throwIfAny();
        ReplayStart start =
                StartReplayBody.start(from, after.map(msgId -> new ReplicationGroupMsgId(origin, msgId)), acceptGap);

        long newest = log.status().newestMsgId();
        return new LogExport(
                log,
                start,
                new LogSelection(
                        GapRefusal.naming(ACCEPT_GAP, () -> log.beforeStart(start)),
                        Math.min(
                                newest,
                                through.or(() -> to.map(time -> log.beforeTime(time.plusMillis(1))))
                                        .orElse(newest)),
                        filters));
    }

    /** Says so if the start precedes the log. Its creation is listed in whole seconds, so that second counts as part of it. */
    Optional<String> warning() {
        long createdMillis = log.status().createdMillis();
        return start instanceof ReplayStart.FromTime from && from.time().getEpochSecond() < createdMillis / 1_000
                ? Optional.of(ReplayResponses.createdLater(createdMillis))
                : Optional.empty();
    }

    /** Throws if trimming overtakes the export and would leave a gap. Within the head start, it moves a start that accepts a gap. */
    void writeTo(MessageLineWriter out) throws IOException {
        ExportHeadStart lines = new ExportHeadStart(out);
        List<LoggedMessage> page = log.after(selection.afterMsgId(), PAGE_SIZE);
        requireWhole();
        for (int index = 0; index < page.size() && selection.isInRange(page.get(index)); index++) {
            LoggedMessage logged = page.get(index);
            lines.pass();
            if (index == PAGE_SIZE - 1) {
                // The pages overlap by one message, which proves that none was trimmed between them.
                page = log.after(logged.msgId() - 1, PAGE_SIZE);
                if (page.isEmpty() || page.get(0).msgId() != logged.msgId()) {
                    startAfter(logged, lines);
                }
                index = -1;
            } else if (selection.hasTopicOf(logged)) {
                Optional<Message> message = log.message(logged.msgId());
                if (message.isPresent() && message.get().properties().containsKey(KeyProperties.SCHEDULE_KEY)) {
                    if (log.isWithdrawn(logged.msgId())) {
                        continue;
                    }
                    message = log.message(logged.msgId()); // Trimming also forgets that a message was withdrawn.
                }
                if (message.isPresent()) {
                    lines.add(logged, message.get());
                } else {
                    startAfter(logged, lines);
                }
            }
        }
        lines.release();
    }

    /** The start must not move past exported messages that are still in the log. */
    private void startAfter(LoggedMessage missing, ExportHeadStart lines) {
        if (lines.hasStarted() && !log.before(missing.msgId(), 1).isEmpty()) {
            throw new BrokerException(
                    ErrorCode.NOT_FOUND,
                    "message " + missing.msgId() + " was erased or lost before it could be exported");
        }
        requireWhole();
        lines.restart(missing);
    }

    private void requireWhole() {
        log.beforeStart(start);
    }
}
