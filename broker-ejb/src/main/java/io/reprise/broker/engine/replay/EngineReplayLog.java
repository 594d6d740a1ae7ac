package io.reprise.broker.engine.replay;

import static io.reprise.broker.engine.replay.feed.LogReader.translatingReadFailures;

import io.reprise.broker.engine.commit.CommitCounters;
import io.reprise.broker.engine.commit.Outcomes;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.read.StoredContent;
import io.reprise.broker.engine.deliver.read.TimedSearch;
import io.reprise.broker.engine.endpoint.ReplayLogConfig;
import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.replay.feed.LogReader;
import io.reprise.broker.engine.replay.feed.LogReader.Page;
import io.reprise.broker.engine.replay.feed.ReplayLocator;
import io.reprise.broker.engine.replay.feed.TrimmedPart;
import io.reprise.broker.engine.replay.point.RestorePointCatalog;
import io.reprise.broker.engine.state.ReplayLogSummary;
import io.reprise.broker.engine.state.index.LoggedIndex;
import io.reprise.broker.engine.state.index.LoggedIndex.Cut;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.replay.LogSelection;
import io.reprise.broker.model.replay.LoggedMatches;
import io.reprise.broker.model.replay.LoggedMessage;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.model.replay.ReplayLogStatus;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.search.MessageSearch;
import io.reprise.broker.model.search.SearchProgress;
import io.reprise.broker.model.spi.ReadStart;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Lets administrators browse and trim a VPN's replay log; see docs/replay.md. An instance stays valid when the VPN is
 * reopened. Thread-safe.
 */
record EngineReplayLog(CallScope scope) implements ReplayLog {
    private static final int MAX_LIMIT = 1_000;

    /** A page that came out short may have met erased messages, which must not be skipped one read at a time. */
    private static final int MIN_FURTHER_MESSAGES = 128;

    /** The objects that one call needs, all from the same opening of the VPN. */
    private record LogAccess(VpnCore core, long originBits, ReplayLogConfig config, LogReader reader) {}

    private LogAccess access() {
        VpnEpoch epoch = scope.epoch();
        VpnCore core = epoch.core();
        ReplayLogConfig config = core.directory().replayLog();
        if (config == null) {
            throw new BrokerException(
                    ErrorCode.NOT_FOUND, "VPN '" + scope.caller().vpnName() + "' has no replay log");
        }
        return new LogAccess(core, epoch.originBits(), config, new LogReader(core.store(), core.entries()));
    }

    private LogAccess accessAfterSends() {
        scope.core().sends().awaitAll();
        return access();
    }

    @Override
    public ReplayLogStatus status() {
        LogAccess access = access();
        access.core().sends().awaitForStatistics();
        ReplayLogSummary stats = access.core().summary().replayLog();
        long nowMillis = access.core().clock().millis();
        CommitCounters counters = scope.vpn().counters();
        return new ReplayLogStatus(
                stats.usageBytes(),
                stats.messages(),
                stats.oldestMsgId(),
                stats.oldestTimeMillis(),
                stats.newestMsgId(),
                stats.newestTimeMillis(),
                access.config().createdMillis(),
                counters.logged.total().events(),
                counters.trimmed.total().events(),
                counters.overQuota(),
                counters.logged.recent(nowMillis).events(),
                counters.trimmed.recent(nowMillis).events(),
                counters.logged.total().bytes(),
                counters.trimmed.total().bytes(),
                counters.logged.recent(nowMillis).bytes(),
                counters.trimmed.recent(nowMillis).bytes(),
                TrimmedPart.of(stats, access.config()).beforeMillis());
    }

    @Override
    public List<LoggedMessage> after(long msgId, int limit) {
        LogAccess access = accessAfterSends();
        long throughMsgId = access.core().summary().lastMsgId();
        return page(access, msgId, limit, (from, wanted) -> access.reader().after(from, throughMsgId, wanted));
    }

    @Override
    public List<LoggedMessage> before(long msgId, int limit) {
        LogAccess access = accessAfterSends();
        return page(access, msgId, limit, access.reader()::before);
    }

    @Override
    public LoggedMatches search(MessageSearch request, boolean descending) {
        return searchIn(LogSelection.ALL, request, descending);
    }

    @Override
    public LoggedMatches searchIn(LogSelection selection, MessageSearch request, boolean descending) {
        return ReadStart.asOneRead(() -> searchPages(selection, request, descending));
    }

    private LoggedMatches searchPages(LogSelection selection, MessageSearch request, boolean descending) {
        VpnCore core = accessAfterSends().core();
        TimedSearch search = new TimedSearch(request, core.reader(), core.clock());
        TimedSearch.Batches<LoggedMessage> batches = (from, limit) -> (descending
                        ? before(Math.min(from - 1, selection.throughMsgId()) + 1, limit)
                        : after(Math.max(from, selection.afterMsgId()), limit))
                .stream().filter(selection::isInRange).toList();
        List<LoggedMessage> found = new ArrayList<>();
        SearchProgress progress = translatingReadFailures(() -> search.run(
                batches,
                LoggedMessage::msgId,
                message -> selection.hasTopicOf(message) && search.matches(message.msgId(), 0, null),
                found));
        return new LoggedMatches(found, progress);
    }

    private static List<LoggedMessage> page(
            LogAccess access, long fromMsgId, int limit, BiFunction<Long, Integer, Page> pages) {
        if (limit < 1 || limit > MAX_LIMIT) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER, "page size for the replay log", limit, "1 to " + MAX_LIMIT);
        }
        return translatingReadFailures(() -> {
            List<LoggedMessage> messages = new ArrayList<>();
            Page page = pages.apply(fromMsgId, limit);
            while (addAll(page, access.originBits(), limit, messages) && !page.isLast()) {
                page = pages.apply(page.scannedThroughMsgId(), Math.max(MIN_FURTHER_MESSAGES, limit - messages.size()));
            }
            return messages;
        });
    }

    /** Adds a page's messages up to the limit, and returns whether there is room for more. */
    private static boolean addAll(Page page, long originBits, int limit, List<LoggedMessage> messages) {
        page.slots().stream()
                .filter(slot -> !slot.isErased())
                .limit(limit - messages.size())
                .forEach(slot -> messages.add(toLoggedMessage(slot, originBits)));
        return messages.size() < limit;
    }

    private static LoggedMessage toLoggedMessage(MessageSlot slot, long originBits) {
        return new LoggedMessage(
                slot.msgId(),
                new ReplicationGroupMsgId(originBits, slot.msgId()),
                slot.topic(),
                slot.sizeBytes(),
                slot.priority(),
                slot.persistent(),
                slot.spooledTimeMillis(),
                slot.senderExpirationMillis());
    }

    @Override
    public long beforeTime(Instant time) {
        LogAccess access = accessAfterSends();
        long first = access.reader().firstMsgIdAtOrAfter(time.toEpochMilli());
        return first == 0 ? access.core().summary().lastMsgId() : first - 1;
    }

    @Override
    public long beforeStart(ReplayStart start) {
        VpnCore core = accessAfterSends().core();
        String description = "range of the replay log";
        long msgId = ReplayLocator.of(scope.epoch()).msgIdBefore(description, start);
        TrimmedPart.read(core).requireWhole(description, start);
        return msgId;
    }

    @Override
    public long count(Instant from, Instant to) {
        long afterMsgId = beforeTime(from);
        long throughMsgId = beforeTime(to);
        return afterMsgId < throughMsgId
                ? translatingReadFailures(() -> access().reader().count(afterMsgId, throughMsgId))
                : 0;
    }

    @Override
    public Optional<Message> message(long msgId) {
        LogAccess access = access();
        return translatingReadFailures(() -> {
            StoredContent stored = access.reader().content(msgId, access.core().reader());
            return Optional.ofNullable(stored).map(access.core().reader()::decode);
        });
    }

    @Override
    public boolean isWithdrawn(long msgId) {
        return access().core().callOnCommitter(state -> state.keys().isWithdrawn(msgId));
    }

    @Override
    public long trimOlderThan(Instant time) {
        return trim(access().core(), logged -> logged.olderThan(time.toEpochMilli()));
    }

    @Override
    public long trimBefore(ReplicationGroupMsgId id) {
        LogAccess access = access();
        return trim(access.core(), cutBefore(access, id));
    }

    @Override
    public long countBefore(ReplicationGroupMsgId id) {
        LogAccess access = access();
        return cutBefore(access, id).apply(access.core().entries().logged()).messages();
    }

    @Override
    public List<String> coveredRestorePoints() {
        return translatingReadFailures(
                () -> scope.epoch().state(RestorePointCatalog.class).brokenByDeletion(true, List.of()));
    }

    @Override
    public List<String> restorePointsNeeding(long throughMsgId) {
        long lastMsgId =
                Math.min(throughMsgId, accessAfterSends().core().summary().lastMsgId());
        return translatingReadFailures(
                () -> scope.epoch().state(RestorePointCatalog.class).brokenByTrim(lastMsgId));
    }

    private static Function<LoggedIndex, Cut> cutBefore(LogAccess access, ReplicationGroupMsgId id) {
        if (id.origin() != access.originBits()) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER, "message id for trimming the replay log", id, "an id of this VPN");
        }
        return translatingReadFailures(() -> access.reader().cutBefore(id.msgId()));
    }

    /** Removes the oldest messages, and returns their number. The commit thread runs {@code selectCut} to choose them. */
    private static long trim(VpnCore core, Function<LoggedIndex, Cut> selectCut) {
        core.awaitSends();
        // Reads the part of the index that the commit thread will need.
        Cut unused = selectCut.apply(core.entries().logged());
        AtomicLong trimmed = new AtomicLong();
        core.decide(0, (operation, draft) -> {
                    Cut cut = selectCut.apply(core.entries().logged());
                    core.replayLogQuota()
                            .holds()
                            .refusalOfTrim("trim the replay log", draft.state(), cut::throughMsgId)
                            .ifPresentOrElse(operation::settle, () -> {
                                trimmed.set(draft.trim(cut));
                                draft.include(operation, Outcomes.DONE);
                            });
                    return true;
                })
                .await()
                .orThrow();
        return trimmed.get();
    }
}
