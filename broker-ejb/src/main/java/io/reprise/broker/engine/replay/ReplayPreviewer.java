package io.reprise.broker.engine.replay;

import io.reprise.broker.engine.collection.PackedMap;
import io.reprise.broker.engine.commit.BacklogScan;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.ReplayScope;
import io.reprise.broker.engine.replay.feed.LogReader;
import io.reprise.broker.engine.replay.feed.OversizedMessage;
import io.reprise.broker.engine.replay.feed.ReplayBatch;
import io.reprise.broker.engine.replay.feed.ReplayDecider;
import io.reprise.broker.engine.replay.feed.ReplayLocator;
import io.reprise.broker.engine.replay.feed.ReplayPlan;
import io.reprise.broker.engine.replay.feed.ReplaySelection;
import io.reprise.broker.engine.replay.feed.StartingRoutes;
import io.reprise.broker.engine.replay.feed.TrimmedPart;
import io.reprise.broker.engine.replay.point.ConsumedMessages;
import io.reprise.broker.engine.replay.point.PointCoverage;
import io.reprise.broker.engine.replay.point.StoredPoint;
import io.reprise.broker.engine.replay.recovery.LossRecorder;
import io.reprise.broker.engine.replay.recovery.RecoveryCatalog;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.EndpointSummary;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.replay.ReplayPreview;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/** Computes the preview of a replay from the metadata of its range. Not thread-safe. */
public record ReplayPreviewer(VpnCore core, LogReader log, ReplayLocator locator, RecoveryCatalog recoveries) {

    /** The committer lists at most this many ids of a backlog at a time. */
    private static final int IDS_PER_TASK = 1 << 16;

    /**
     * The endpoint's messages, without the copies of a running replay, which a new one would cancel.
     *
     * @param mergedRoots the originals of the retried messages that the replay would merge. The others are in {@code aliasesByRoot}
     */
    private record Backlog(long messages, PackedMap aliasesByRoot, Roaring64Bitmap mergedRoots) {}

    /** Counts the waiting messages that a replay would remove, and those of them that it would not copy. */
    private static final class Removed {
        long messages;
        long notCopied;
        long lastNotCopiedMsgId;

        void add(long msgId, boolean isCopied) {
            messages++;
            if (!isCopied) {
                notCopied++;
                lastNotCopiedMsgId = Math.max(lastNotCopiedMsgId, msgId);
            }
        }
    }

    /**
     * Returns the counts. They may or may not include messages that are published or acknowledged during the call. Throws if the request's
     * {@code discardCheck} is out of date.
     */
    public ReplayPreview preview(
            EndpointConfig endpoint, ReplayPlan plan, ReplayRequest request, boolean topicFilterEnabled) {
        SparedMessages confirmed = SparedMessages.parse(request.backlog().discardCheck());
        long lastMsgId = core.summary().lastMsgId();
        long throughMsgId = Math.min(plan.throughMsgId(), lastMsgId);
        // Taken before the count, which would otherwise exceed the range if the log is trimmed meanwhile.
        ReplayRange range =
                TrimmedPart.read(core).describe(locator.range(plan.fromMsgId(), throughMsgId), request.from());
        core.callOnCommitter(state -> new ReplayDecider(core).refusal(plan, endpoint, state))
                .ifPresent(Rejected::orThrow);
        ReplayScope scope = core.callOnCommitter(state -> new StartingRoutes(core).fix(plan, endpoint));
        ReplaySelection selection = new ReplaySelection(core, endpoint, endpoint.routingFilters(), scope, null);
        Backlog backlog = new Backlog(
                core.callOnCommitter(state -> Optional.ofNullable(state.endpoint(endpoint.id()))
                        .map(EndpointState::publishedMessages)
                        .orElse(0L)),
                new PackedMap(),
                new Roaring64Bitmap());
        BacklogScan scan = new BacklogScan(core, endpoint.id());
        scan.forEachAlias((msgId, root) -> {
            if (scope.merges() && scope.keeps(msgId)) {
                backlog.mergedRoots().addLong(root);
            } else {
                backlog.aliasesByRoot().increment(root);
            }
        });
        Roaring64Bitmap matching = new Roaring64Bitmap();
        Roaring64Bitmap matchingWaiting = new Roaring64Bitmap();
        String rejection = "";
        long logged = 0;
        long retriedCopies = 0;
        long from = plan.fromMsgId();
        while (from < throughMsgId) {
            LogReader.Page page = log.after(from, throughMsgId);
            Set<Long> waiting = backlog.messages() == 0 ? Set.of() : selection.inBacklog(page.slots());
            for (MessageSlot slot : replayable(page.slots())) {
                int own = waiting.contains(slot.msgId()) && !scope.keeps(slot.msgId()) ? 1 : 0;
                // A retried message has a new id, but a replay can deliver its logged original.
                long retried = backlog.aliasesByRoot().getOrDefault(slot.msgId(), 0);
                boolean selected =
                        !backlog.mergedRoots().contains(slot.msgId()) && selection.selects(slot, waiting, retried > 0);
                logged += own + (selected ? retried : 0);
                if (selected) {
                    rejection = rejection.isEmpty() ? OversizedMessage.describe(slot, endpoint.settings()) : rejection;
                    matching.addLong(slot.msgId());
                    retriedCopies += retried;
                    if (own + retried > 0) {
                        matchingWaiting.addLong(slot.msgId());
                    }
                }
            }
            from = page.scannedThroughMsgId();
        }
        if (!confirmed.areAmong(matching)) {
            DiscardLimit.outdated(endpoint).orThrow();
        }
        Removed removed = new Removed();
        if (!scope.keeps(1)) {
            scan.forEachId(msgId -> {
                if (msgId <= lastMsgId && !scope.keeps(msgId)) {
                    removed.add(msgId, matching.contains(msgId));
                }
            });
        }
        if (removed.messages > logged) {
            LongPredicate outside = msgId -> msgId <= plan.fromMsgId() || msgId > throughMsgId;
            logged += countLogged(endpoint, Math.min(lastMsgId, scope.discardThroughMsgId()), outside)
                    + countRetried(backlog, selection, outside);
        }
        return new ReplayPreview(
                range,
                matching.getLongCardinality(),
                removed.messages,
                Math.max(0, removed.messages - logged),
                topicFilterEnabled,
                Math.max(0, removed.notCopied - retriedCopies),
                (scope.keeps(Long.MAX_VALUE) ? Math.max(0, backlog.messages() - removed.messages) : 0)
                        + core.holdings(endpoint).incoming(),
                0,
                0,
                "",
                brokenPoints(endpoint, plan, matching),
                countReplaced(endpoint),
                removed.lastNotCopiedMsgId,
                SparedMessages.of(matchingWaiting, removed.lastNotCopiedMsgId, matching)
                        .format(),
                rejection);
    }

    /** Counts the running replay's copies. One whose original is set aside counts as part of the backlog instead, because the original returns. */
    private long countReplaced(EndpointConfig endpoint) {
        EndpointSummary summary = ReplayService.committedState(core, endpoint);
        long withOriginal = summary.setAsideMessages() - summary.own().setAside();
        return summary.replayedMessages() - withOriginal;
    }

    /** Counts the chosen messages of the backlog that another replay could bring back. */
    private long countLogged(EndpointConfig endpoint, long lastMsgId, LongPredicate chosen) {
        long count = 0;
        for (long next = log.index().logged().trimmedThroughMsgId() + 1; next <= lastMsgId; ) {
            long from = next;
            Roaring64Bitmap waiting = new Roaring64Bitmap();
            next = core.callOnCommitter(state -> {
                EndpointState found = state.endpoint(endpoint.id());
                return found == null
                        ? Long.MAX_VALUE
                        : found.forEachPublished(from, Math.min(lastMsgId, from + IDS_PER_TASK - 1), msgId -> {
                            if (chosen.test(msgId) && isReplayable(msgId, state)) {
                                waiting.addLong(msgId);
                            }
                        });
            });
            count += log.loggedAmong(waiting).getLongCardinality();
        }
        return count;
    }

    /** Counts the retried messages whose chosen originals another replay could bring back. */
    private long countRetried(Backlog backlog, ReplaySelection selection, LongPredicate chosen) {
        Iterator<Long> roots = backlog.aliasesByRoot().keys().filter(chosen).iterator();
        long count = 0;
        while (roots.hasNext()) {
            Set<Long> page = new HashSet<>();
            while (roots.hasNext() && page.size() < ReplayBatch.MAX_MESSAGES) {
                page.add(roots.next());
            }
            count += replayable(List.copyOf(log.slots(page, lost -> {}).values())).stream()
                    .filter(slot -> selection.selects(slot, Set.of(), true))
                    .mapToLong(slot -> backlog.aliasesByRoot().getOrDefault(slot.msgId(), 0))
                    .sum();
        }
        return count;
    }

    private static boolean isReplayable(long msgId, VpnState state) {
        return !state.keys().isWithdrawn(msgId) && !state.keys().isErased(msgId);
    }

    /** Names the covered restore points that the replay would break. Clients may not list points, and get no names. */
    private List<String> brokenPoints(EndpointConfig endpoint, ReplayPlan plan, Roaring64Bitmap replayedMsgIds) {
        if (plan.byClient()) {
            return List.of();
        }
        PointCoverage coverage = recoveries.points().coverage();
        List<StoredPoint> covered = coverage.coveredFor(endpoint);
        List<StoredPoint> broken = plan.scope().rollForward() == null
                ? coverage.needingAny(covered, endpoint, replayedMsgIds)
                : new LossRecorder(core, recoveries, endpoint, plan, false).wouldBreak(covered);
        return broken.stream().map(StoredPoint::name).toList();
    }

    /** Returns the counts for a replay of consumed messages. It reads the log only for a selector. */
    ReplayPreview preview(
            EndpointConfig endpoint, ReplayPlan plan, ConsumedMessages consumed, boolean topicFilterEnabled) {
        ReplayRange range = locator.range(plan.fromMsgId(), plan.throughMsgId());
        Roaring64Bitmap wanted = consumed.logged().clone();
        core.submitToCommitter(state -> state.keys().forEachErased(wanted::removeLong))
                .await()
                .orThrow();
        BacklogScan waiting = new BacklogScan(core, endpoint.id());
        waiting.forEachId(wanted::removeLong);
        waiting.forEachAlias((msgId, root) -> wanted.removeLong(root));
        long kept = core.callOnCommitter(state -> Optional.ofNullable(state.endpoint(endpoint.id()))
                .map(found -> found.publishedMessages()
                        + core.holdings(endpoint, state).incoming())
                .orElse(0L));
        Roaring64Bitmap matching = plan.scope().selector().isEmpty()
                ? wanted
                : select(plan, new ReplaySelection(core, endpoint, List.of(), plan.scope(), wanted::contains));
        return new ReplayPreview(
                range,
                matching.getLongCardinality(),
                0,
                0,
                topicFilterEnabled,
                0,
                kept,
                consumed.missing(),
                consumed.unrecordedBeforeMillis(),
                consumed.lostWork(),
                brokenPoints(endpoint, plan, matching),
                countReplaced(endpoint),
                0,
                SparedMessages.NONE.format(),
                "");
    }

    private Roaring64Bitmap select(ReplayPlan plan, ReplaySelection selection) {
        Roaring64Bitmap matching = new Roaring64Bitmap();
        for (long from = plan.fromMsgId(); from < plan.throughMsgId(); ) {
            LogReader.Page page = log.after(from, plan.throughMsgId());
            page.slots().stream()
                    .filter(slot -> selection.selects(slot, Set.of(), false))
                    .forEach(slot -> matching.addLong(slot.msgId()));
            from = page.scannedThroughMsgId();
        }
        return matching;
    }

    private List<MessageSlot> replayable(List<MessageSlot> slots) {
        return core.callOnCommitter(state ->
                slots.stream().filter(slot -> isReplayable(slot.msgId(), state)).toList());
    }
}
