package io.reprise.broker.engine.replay.feed;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.ReplayLogConfig;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.ReplayScope;
import io.reprise.broker.engine.selector.Selector;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.replay.ConsumedPeriod;
import io.reprise.broker.model.replay.ReplayEnd;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.selector.SelectorParser;
import io.reprise.broker.model.spi.ReplayStartCheck;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Validates a replay request, and resolves it to a range of message ids. Thread-safe. May block on the database.
 *
 * @param lastMsgId supplies the last assigned message id without blocking
 */
public record ReplayLocator(
        LogReader log, long originBits, InstantSource clock, LongSupplier lastMsgId, Supplier<TrimmedPart> trimmed) {

    public static ReplayLocator of(VpnEpoch epoch) {
        VpnCore core = epoch.core();
        return new ReplayLocator(
                new LogReader(core.store(), core.entries()),
                epoch.originBits(),
                core.clock(),
                () -> core.summary().lastMsgId(),
                () -> TrimmedPart.read(core));
    }

    /**
     * Resolves a request to a range. Whether that is whole is for {@link TrimmedPart#requireWhole} to say afterwards.
     *
     * @param config the replay log's configuration; null if there is none
     * @param replayId the id of a client's request; empty for an administrator's
     * @throws BrokerException {@code REPLAY_TEMPORARY_ENDPOINT}, {@code REPLAY_DISABLED}, {@code
     *     REPLAY_START_TIME_NOT_AVAILABLE}, {@code REPLAY_START_MESSAGE_UNAVAILABLE}, {@code INVALID_SELECTOR} or
     *     {@code INVALID_PARAMETER}
     */
    public ReplayPlan locate(
            @Nullable ReplayLogConfig config,
            EndpointConfig endpoint,
            String replayId,
            ReplayRequest request,
            boolean byClient) {
        String description = "replay of " + endpoint.label();
        if (endpoint.isTemporary()) {
            throw BrokerException.refused(
                    ErrorCode.REPLAY_TEMPORARY_ENDPOINT,
                    description,
                    "it is temporary",
                    "a queue or a durable topic endpoint");
        }
        ReplayStartCheck check =
                ReplayStartCheck.of(description, Optional.ofNullable(config).map(ReplayLogConfig::view));
        requireRate(description, request.ratePerSecond());
        requireEndAfterStart(description, request);
        request.consumed().ifPresent(period -> requireValid(description, request, period));
        ReplayScope scope = scope(description, endpoint, request);
        long throughMsgId = throughMsgId(description, request.to());
        long fromMsgId = fromMsgId(check, request.from());
        return new ReplayPlan(
                endpoint.id(),
                replayId,
                fromMsgId,
                request.from().acceptGap() ? OptionalLong.empty() : OptionalLong.of(fromMsgId + 1),
                throughMsgId,
                request.ratePerSecond(),
                scope,
                byClient);
    }

    /** Throws {@code INVALID_PARAMETER} for another VPN's id, or {@code REPLAY_START_MESSAGE_UNAVAILABLE}. */
    public MessageSlot requireLogged(ReplicationGroupMsgId id) {
        MessageSlot slot = log.slot(requireOwnId("copy from the replay log", id));
        if (slot == null) {
            throw BrokerException.refused(
                    ErrorCode.REPLAY_START_MESSAGE_UNAVAILABLE,
                    "copy from the replay log",
                    id.format(),
                    "a message that the log holds");
        }
        return slot;
    }

    private static ReplayScope scope(String description, EndpointConfig endpoint, ReplayRequest request) {
        if (request.keepBacklog()
                && request.consumed().isEmpty()
                && endpoint.settings().isLastValueQueue()) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "keepBacklog of " + description,
                    true,
                    "false or no value, because a queue with maxMsgSpoolUsage=0 holds only one message");
        }
        String selector = request.selector().strip();
        if (!selector.isEmpty()) {
            SelectorParser.requireStorableLength(selector);
            Selector.compile(selector);
        }
        ReplayScope scope = new ReplayScope(selector, request.keepBacklog());
        return request.keepBacklog()
                ? scope
                : scope.discardingThrough(request.backlog().discardThroughMsgId());
    }

    private void requireValid(String description, ReplayRequest request, ConsumedPeriod period) {
        boolean isWholeLog =
                request.from() instanceof ReplayStart.Beginning && request.to() instanceof ReplayEnd.WholeLog;
        if (!isWholeLog || !request.keepBacklog()) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    description + " with consumedAfter, consumedBefore or restorePoint",
                    isWholeLog ? "keepBacklog=false" : "fromTime, afterMsg, toTime or toMsg",
                    "only a selector and a rate; the waiting messages always stay");
        }
        if (!period.restorePoint().isEmpty()
                && (period.after().isPresent() || period.before().isPresent())) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    description + " with restorePoint",
                    "consumedAfter or consumedBefore",
                    "either a restore point or times");
        }
        Instant latest = period.before().filter(clock.instant()::isAfter).orElseGet(clock::instant);
        if (period.after().filter(latest::isBefore).isPresent()) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "consumedAfter of " + description,
                    period.after().orElseThrow(),
                    "neither in the future nor after consumedBefore");
        }
    }

    private static void requireRate(String description, int ratePerSecond) {
        if (ratePerSecond < 0 || ratePerSecond > ReplayRequest.MAX_RATE_PER_SECOND) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "ratePerSecond of " + description,
                    ratePerSecond,
                    "0 (no limit) to " + ReplayRequest.MAX_RATE_PER_SECOND);
        }
    }

    private static void requireEndAfterStart(String description, ReplayRequest request) {
        if (request.from() instanceof ReplayStart.FromTime from
                && request.to() instanceof ReplayEnd.AtTime to
                && to.time().isBefore(from.time())) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "end of " + description,
                    to.time(),
                    "not before its start, " + from.time());
        }
    }

    private long requireOwnId(String description, ReplicationGroupMsgId id) {
        return ReplayStartCheck.requireOwnId(description, id, originBits);
    }

    /** Validates a start, and returns the id that its range follows. */
    private long fromMsgId(ReplayStartCheck check, ReplayStart start) {
        if (start instanceof ReplayStart.FromTime from) {
            check.requireTime(
                    from.time(),
                    clock.instant(),
                    start.acceptGap() || trimmed.get().cuts(start));
        } else if (start instanceof ReplayStart.AfterMessage after) {
            long msgId = requireOwnId(check.description(), after.id());
            boolean isLogged = log.isLogged(msgId);
            TrimmedPart gone = trimmed.get();
            check.requireMessage(after.id(), isLogged || gone.cuts(start) || gone.endsWith(msgId));
        }
        return msgIdBefore(check.description(), start);
    }

    /** Returns the id that a start's range follows. Throws {@code INVALID_PARAMETER} for an id of another VPN. */
    public long msgIdBefore(String description, ReplayStart start) {
        if (start instanceof ReplayStart.AfterMessage after) {
            return requireOwnId(description, after.id());
        }
        return start instanceof ReplayStart.FromTime from ? msgIdBefore(from.time()) : 0;
    }

    /** Returns the id before the first message that was spooled at or after the time. */
    private long msgIdBefore(Instant time) {
        // Read the last id first, so that a message committed in between falls after it.
        long last = lastMsgId.getAsLong();
        long first = log.firstMsgIdAtOrAfter(time.toEpochMilli());
        return first == 0 ? last : first - 1;
    }

    private long throughMsgId(String description, ReplayEnd end) {
        if (end instanceof ReplayEnd.AtMessage bound) {
            return requireOwnId(description, bound.id());
        }
        if (end instanceof ReplayEnd.AtTime boundary) {
            boolean isPast = boundary.time().toEpochMilli() < clock.millis();
            long last = isPast ? lastMsgId.getAsLong() : Long.MAX_VALUE;
            long next = log.firstMsgIdAtOrAfter(boundary.time().toEpochMilli() + 1);
            return next == 0 ? last : next - 1;
        }
        return Long.MAX_VALUE;
    }

    /** Describes the logged messages in a range, which must not extend beyond the last assigned id. */
    public ReplayRange range(long fromMsgId, long throughMsgId) {
        long from = fromMsgId;
        while (from < throughMsgId) {
            LogReader.Page page = log.after(from, throughMsgId, 1);
            List<MessageSlot> slots = page.slots();
            if (!slots.isEmpty()) {
                LogReader.Page last = lastPageBefore(throughMsgId + 1);
                return new ReplayRange(
                        slots.get(0).spooledTimeMillis(),
                        slots.get(0).msgId(),
                        last.slots().isEmpty()
                                ? slots.get(slots.size() - 1).msgId()
                                : last.slots().get(0).msgId(),
                        log.count(fromMsgId, throughMsgId));
            }
            from = page.scannedThroughMsgId();
        }
        return ReplayRange.EMPTY;
    }

    private LogReader.Page lastPageBefore(long msgId) {
        LogReader.Page page = log.before(msgId, 1);
        while (page.slots().isEmpty() && !page.isLast()) {
            page = log.before(page.scannedThroughMsgId(), 1);
        }
        return page;
    }
}
