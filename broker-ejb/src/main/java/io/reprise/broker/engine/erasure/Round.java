package io.reprise.broker.engine.erasure;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.erasure.JobRecord.Phase;
import io.reprise.broker.engine.history.HistoryEraser;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.engine.store.SlotStore;
import io.reprise.broker.model.erasure.ErasurePlace;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/**
 * Erases up to {@link PageSearch#ROUND_SIZE} messages of a job, in short steps [LOG.md L41]:
 *
 * <ol>
 *   <li>Search the log up to the request.
 *   <li>Remove the messages from all backlogs, and search the newer entries for copies, until nothing holds any.
 *   <li>Blank them in the message history.
 *   <li>Rewrite their entries once a checkpoint has passed them, delete their uploads, and clear the caches.
 *   <li>Wait until each slot has given up the unit that it had.
 * </ol>
 *
 * A dry run only searches the log and the history. A failed step can be repeated. Not thread-safe.
 */
final class Round {
    private static final int SCRUB_ENTRIES = 32;

    private final ErasureContext context;
    private final VpnCore core;
    private final JobRecord job;
    private final boolean dryRun;
    private final Roaring64NavigableMap marked = new Roaring64NavigableMap();
    private @Nullable RemovalPass pass;
    /** The log's last entry after the latest pass. */
    private long passEndCommitNo;
    /** Whether the latest pass left nothing, so that no copy can arise after its end. */
    private boolean passWasClean;

    private @Nullable HistoryEraser history;
    private @Nullable Map<Long, Long> slotStamps;

    /**
     * The result of a step.
     *
     * @param mustSave whether the job must be stored before the next step
     * @param waitingFor empty if the next step can follow at once
     */
    record Step(boolean mustSave, List<String> waitingFor) {
        static final Step CONTINUE = new Step(false, List.of());
        static final Step SAVE = new Step(true, List.of());
    }

    Round(ErasureContext context, JobRecord job, boolean dryRun) {
        this.context = context;
        this.core = context.core();
        this.job = job;
        this.dryRun = dryRun;
    }

    Step step() {
        return switch (job.phase) {
            case WILLS -> removeWills();
            case SEARCH -> search();
            case REMOVE -> remove();
            case SEARCH_HISTORY -> searchHistory();
            case SCRUB_HISTORY ->
                history().searchNext() || history().rewriteNext() ? Step.CONTINUE : enter(Phase.SCRUB_LOG);
            case SCRUB_LOG -> scrubLog();
            case SLOTS -> awaitSlots();
            case COMPLETE -> Step.CONTINUE;
        };
    }

    private Step enter(Phase next) {
        job.phase = next;
        return Step.SAVE;
    }

    private Step removeWills() {
        if (!dryRun) {
            new SessionMessages(core, job.criteria)
                    .removeIf(found -> found.matches() && job.pending.contains(found.crc32c()));
        }
        return enter(Phase.SEARCH);
    }

    private Step search() {
        if (job.scannedCommitNo < job.request.commitNo()) {
            new PageSearch(context, job).run(job.request.commitNo());
            return Step.CONTINUE;
        }
        job.searchEndCommitNo = core.callOnCommitter(VpnState::lastCommitNo);
        return enter(dryRun ? Phase.SEARCH_HISTORY : Phase.REMOVE);
    }

    private Step remove() {
        if (job.scannedCommitNo < passEndCommitNo) {
            // A removed message can be reclaimed, so its id is stored first.
            return new PageSearch(context, job).run(passEndCommitNo) ? Step.SAVE : Step.CONTINUE;
        }
        if (passWasClean && job.held.isEmpty()) {
            return enter(Phase.SEARCH_HISTORY);
        }
        if (pass == null) {
            pass = beginPass();
        }
        if (pass.removeNext()) {
            return Step.CONTINUE;
        }
        List<String> obstacles = pass.obstacles();
        if (obstacles.isEmpty()) {
            removeRetainedCopies();
        }
        passEndCommitNo = core.callOnCommitter(VpnState::lastCommitNo);
        passWasClean = obstacles.isEmpty();
        pass = null;
        return new Step(false, obstacles);
    }

    /** A session can copy a snapshot until that is removed. */
    private void removeRetainedCopies() {
        new SessionMessages(core, job.criteria)
                .removeIf(found -> !found.isWill() && (found.matches() || job.copiedLive.contains(found.crc32c())));
    }

    private RemovalPass beginPass() {
        passWasClean = false;
        if (job.held.stream().anyMatch(msgId -> !marked.contains(msgId))) {
            context.live().eraser().eraseStored(job.msgIds::contains);
        }
        return new RemovalPass(context, job, marked);
    }

    private HistoryEraser history() {
        if (history == null) {
            history = new HistoryEraser(core, context.history(), new HistorySelection(core, job));
        }
        return history;
    }

    private Step searchHistory() {
        if (history().searchNext()) {
            return Step.CONTINUE;
        }
        job.count(ErasurePlace.MESSAGE_HISTORY, history().found());
        job.matchedMsgs += history().foundOnlyHere();
        if (job.matchedMsgs == 0 && !job.isFull()) {
            // A session's copy of a snapshot may have outlived the original.
            job.matchedMsgs = job.counts.getOrDefault(ErasurePlace.MQTT_SESSION, 0L);
        }
        return dryRun ? end() : enter(Phase.SCRUB_HISTORY);
    }

    private Step scrubLog() {
        // The same checkpoint rewrites the rows of sessions, keys and branches.
        if (!context.scrubber().reach(job.scannedCommitNo)) {
            return new Step(false, List.of("the next checkpoint"));
        }
        List<Long> page = job.commitNos.stream().limit(SCRUB_ENTRIES).boxed().toList();
        context.scrubber().scrub(page, job.msgIds::contains);
        page.forEach(job.commitNos::removeLong);
        if (!job.commitNos.isEmpty()) {
            return Step.CONTINUE;
        }
        context.scrubber().uploads().runOnce();
        core.reader().clear();
        core.dispatch().eraseFailures(job.msgIds::contains);
        // A recovery since the removal has restored the subjects' history.
        context.live().eraser().eraseStored(job.msgIds::contains);
        return job.isFull() ? end() : enter(Phase.SLOTS);
    }

    /** A slot keeps its last unit until it is reused or has been idle for a few seconds. */
    private Step awaitSlots() {
        SlotStore slots = core.store().slots();
        List<Long> ids = slots.ids();
        Map<Long, Long> stamps = new TreeMap<>();
        if (!ids.isEmpty()) {
            slots.read(ids).stream().filter(row -> row.stamp() != 0).forEach(row -> stamps.put(row.id(), row.stamp()));
        }
        if (slotStamps != null) {
            stamps.entrySet().retainAll(slotStamps.entrySet());
        }
        slotStamps = stamps;
        return stamps.isEmpty()
                ? end()
                : new Step(
                        false,
                        stamps.keySet().stream()
                                .map(id -> "slot " + id + ", which still has the unit of a shared transaction")
                                .toList());
    }

    private Step end() {
        job.endRound(core.clock().millis());
        marked.clear();
        passEndCommitNo = 0;
        passWasClean = false;
        history = null;
        return Step.SAVE;
    }
}
