package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.commit.ReplayLogTrim;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.ReplayLogConfig;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.history.HistoryWriter;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.maintenance.SnapshotSweeper;
import io.reprise.broker.engine.redelivery.BacklogLosses;
import io.reprise.broker.engine.redelivery.OldMessages;
import io.reprise.broker.engine.replay.point.RestorePointCatalog;
import io.reprise.broker.engine.state.StoredKeys;
import io.reprise.broker.engine.state.index.LoggedIndex.Cut;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.definition.DataLoss;
import io.reprise.broker.model.definition.DataLoss.Kind;
import io.reprise.broker.model.definition.DefinitionNames;
import io.reprise.broker.model.definition.EndpointDefinition;
import io.reprise.broker.model.definition.PlannedChange;
import io.reprise.broker.model.definition.ReplayLogDefinition;
import io.reprise.broker.model.definition.VpnDefinition;
import io.reprise.broker.model.live.LiveStatistics;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.spi.BrokenPoints;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Counts the stored data that new settings would destroy. Used for one plan, on the caller's thread; blocks on the database. */
final class SettingLosses {
    private static final int PAGE_SIZE = 1_000;

    private final VpnEpoch epoch;
    private final VpnCore core;
    private final VpnSettings before;
    private final long nowMillis;
    private final List<DataLoss> losses = new ArrayList<>();

    private SettingLosses(VpnEpoch epoch) {
        this.epoch = epoch;
        this.core = epoch.core();
        this.before = core.directory().vpn().settings();
        this.nowMillis = core.clock().millis();
    }

    /** @param changes the existing objects that get the definition's settings */
    static List<DataLoss> of(VpnEpoch epoch, VpnDefinition wanted, List<PlannedChange> changes) {
        try {
            return new SettingLosses(epoch)
                    .count(
                            wanted,
                            changes.stream()
                                    .map(each -> List.of(each.collection(), each.name()))
                                    .collect(Collectors.toSet()));
        } catch (StoreUnavailableException e) {
            throw e.readFailure("the stored data of VPN '" + wanted.name() + "'");
        }
    }

    private List<DataLoss> count(VpnDefinition wanted, Set<List<String>> changed) {
        if (changed.contains(List.of(DefinitionNames.VPNS, wanted.name()))) {
            countHistory(wanted.settings());
            countSnapshots(wanted.settings().snapshotExpireTime());
            countCache(wanted.settings());
            countDuplicateIds(wanted.settings());
        }
        wanted.replayLogs().stream()
                .filter(log -> changed.contains(List.of(DefinitionNames.REPLAY_LOGS, log.name())))
                .forEach(this::countLog);
        wanted.endpoints().stream()
                .filter(each -> changed.contains(List.of(DefinitionNames.collection(each.kind()), each.name())))
                .forEach(this::countEndpoint);
        return losses.stream().filter(loss -> loss.count() > 0).toList();
    }

    private void countHistory(VpnSettings after) {
        if (after.maxMsgHistoryBytes() < before.maxMsgHistoryBytes()
                || isShorter(after.msgHistoryExpireTime(), before.msgHistoryExpireTime())) {
            add(
                    after.maxMsgHistoryBytes() == 0
                            ? "maxMsgHistoryUsage=0 deletes all"
                            : "the history's lower limits delete",
                    epoch.state(HistoryWriter.class).bytesBeyond(after),
                    Kind.HISTORY_BYTES);
        }
    }

    /** Ids increase with time, so a page whose last snapshot expires need not be read. */
    private void countSnapshots(Duration lifetime) {
        if (!isShorter(lifetime, before.snapshotExpireTime())) {
            return;
        }
        Predicate<Long> expires = msgId -> {
            MessageSlot slot = core.reader().slot(msgId);
            return slot != null && slot.spooledTimeMillis() <= nowMillis - lifetime.toMillis();
        };
        long count = 0;
        for (List<Long> page = snapshotsAfter(0); !page.isEmpty(); page = snapshotsAfter(page.get(page.size() - 1))) {
            long expired = expires.test(page.get(page.size() - 1))
                    ? page.size()
                    : page.stream().filter(expires).count();
            if (expired == 0) {
                break;
            }
            count += expired;
        }
        add("snapshotExpireTime deletes", count, Kind.SNAPSHOTS);
    }

    private List<Long> snapshotsAfter(long msgId) {
        return core.callOnCommitter(state -> SnapshotSweeper.oldestAfter(state, msgId));
    }

    private void countCache(VpnSettings after) {
        LiveStatistics cache = epoch.live().statistics();
        if (after.cacheExpireTime().compareTo(before.cacheExpireTime()) < 0
                || after.maxCachedMessagesPerSubject()
                        < Math.min(cache.cachedMsgs(), before.maxCachedMessagesPerSubject())
                || after.maxCacheBytes() < Math.min(cache.cachedBytes(), before.maxCacheBytes())) {
            add("the cache's lower limits delete up to", cache.cachedMsgs(), Kind.CACHED_MESSAGES);
        }
    }

    private void countDuplicateIds(VpnSettings after) {
        long count = after.maxDuplicateIds() < before.maxDuplicateIds()
                ? core.callOnCommitter(state -> state.keys().duplicateIdCount()) - after.maxDuplicateIds()
                : 0;
        if (isShorter(after.duplicateIdWindow(), before.duplicateIdWindow())) {
            count = Math.max(
                    count,
                    duplicateIdsThrough(nowMillis - after.duplicateIdWindow().toMillis()));
        }
        add("the lower limits of duplicate detection delete", count, Kind.DUPLICATE_IDS);
    }

    /** Reads page by page, so that commits go on. */
    private long duplicateIdsThrough(long timeMillis) {
        long count = 0;
        List<StoredKeys.DuplicateId> page = List.of();
        do {
            long afterMsgId = page.isEmpty() ? 0 : page.get(page.size() - 1).msgId();
            page = core.callOnCommitter(state -> duplicateIds(state.keys(), afterMsgId, timeMillis));
            count += page.size();
        } while (!page.isEmpty());
        return count;
    }

    private static List<StoredKeys.DuplicateId> duplicateIds(StoredKeys keys, long afterMsgId, long throughMillis) {
        List<StoredKeys.DuplicateId> page = new ArrayList<>();
        StoredKeys.DuplicateId next = keys.duplicateIdAfter(afterMsgId);
        while (next != null && next.timeMillis() <= throughMillis && page.size() < PAGE_SIZE) {
            page.add(next);
            next = keys.duplicateIdAfter(next.msgId());
        }
        return page;
    }

    private void countLog(ReplayLogDefinition log) {
        ReplayLogConfig current = core.directory().replayLog();
        long quotaBytes = log.settings().maxSpoolBytes();
        Cut excess = current != null && quotaBytes < current.settings().maxSpoolBytes()
                ? core.callOnCommitter(state -> ReplayLogTrim.beyondQuota(state, quotaBytes))
                : Cut.NOTHING;
        addTrim("the quota of " + ReplayLogConfig.label(log.name()), excess.messages(), excess);
        if (current != null
                && isShorter(log.settings().maxMsgAge(), current.settings().maxMsgAge())) {
            Cut tooOld = core.entries().logged().olderThan(ReplayLogTrim.ageCutoffMillis(log.settings(), nowMillis));
            addTrim("maxMsgAge of " + current.label(), Math.max(0, tooOld.messages() - excess.messages()), tooOld);
        }
    }

    private void addTrim(String limit, long count, Cut cut) {
        DataLoss loss = DataLoss.of(core.store().vpn(), limit + " deletes", count, Kind.LOGGED_MESSAGES);
        List<String> points = epoch.state(RestorePointCatalog.class).brokenByTrim(cut.throughMsgId());
        losses.add(BrokenPoints.describe(points)
                .map(broken -> new DataLoss(
                        loss.vpn(), loss.kind(), loss.cause(), count, loss.description() + " " + broken + "."))
                .orElse(loss));
    }

    private void countEndpoint(EndpointDefinition wanted) {
        losses.addAll(BacklogLosses.of(core, wanted));
        EndpointConfig current = core.endpoint(wanted.kind(), wanted.name());
        Duration limit = wanted.settings().maxMsgAge();
        if (isShorter(limit, current.settings().maxMsgAge())) {
            // The messages that a replay hides are deleted after it, if they are old enough. Staged ones age from their
            // release.
            boolean replaying =
                    core.dispatchOf(current).storedSummary().replay().state().isRunning();
            long tooOld = new OldMessages(core, current.id(), nowMillis - limit.toMillis()).count();
            add(
                    "maxMsgAge of " + current.label() + (replaying ? " deletes up to" : " deletes"),
                    tooOld + core.holdings(current).behindReplay(),
                    Kind.MESSAGES);
        }
    }

    /** Zero means no limit. */
    private static boolean isShorter(Duration limit, Duration other) {
        return !limit.isZero() && (other.isZero() || limit.compareTo(other) < 0);
    }

    private void add(String cause, long count, Kind kind) {
        losses.add(DataLoss.of(core.store().vpn(), cause, count, kind));
    }
}
