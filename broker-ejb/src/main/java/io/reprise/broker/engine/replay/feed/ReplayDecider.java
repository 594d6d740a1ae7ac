package io.reprise.broker.engine.replay.feed;

import io.reprise.broker.engine.commit.AdmissionCheck;
import io.reprise.broker.engine.commit.ConfigurationPlan;
import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.LastValues;
import io.reprise.broker.engine.commit.Operation;
import io.reprise.broker.engine.commit.Outcomes;
import io.reprise.broker.engine.commit.PartitionKey;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.redo.EndpointRedo;
import io.reprise.broker.engine.deliver.redo.RecoveryGate;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Effect.Delayed;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.Effect.ReplayEnded;
import io.reprise.broker.engine.log.Effect.ReplayFed;
import io.reprise.broker.engine.log.Effect.ReplayJoined;
import io.reprise.broker.engine.log.Effect.ReplaySkipped;
import io.reprise.broker.engine.log.Effect.ReplayStarted;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.log.Redo;
import io.reprise.broker.engine.log.ReplayScope;
import io.reprise.broker.engine.room.Room;
import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.replay.ReplayFailure;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides the steps of a replay, each of which the log records: the start, each batch of copies, the <em>join</em>,
 * which releases the messages that were published and postponed meanwhile, and the end [LOG.md L21-L23]. A start has a
 * log entry (commit) to itself, and an entry has at most one step per endpoint. Decisions run on the committer thread.
 */
public final class ReplayDecider {
    /** The maximum bytes that one copy adds to an entry: id, priority and partition, expiry, and a share of an {@code Effect.Horizon}. */
    private static final int COPY_BYTES = 24;

    private final VpnCore core;
    private final EndpointDirectory directory;

    public ReplayDecider(VpnCore core) {
        this.core = core;
        this.directory = core.directory();
    }

    /** Plans the configuration that is stored in one transaction with the start of a replay. */
    public interface StoredWithStart {
        /** Runs on the committer thread, with the endpoint's state before the start. */
        Optional<ConfigurationPlan> plan(EndpointState before, long commitNo);
    }

    /** Starts a replay and waits for its entry. Returns false if its replay id was accepted before. */
    public boolean start(ReplayPlan plan, StoredWithStart alsoStored) {
        return start(plan, endpoint -> Optional.empty(), alsoStored);
    }

    /** Starts a replay unless the caller's own {@code refusal}, which runs on the committer thread, has a reason against it. */
    public boolean start(
            ReplayPlan plan, Function<EndpointConfig, Optional<Rejected>> refusal, StoredWithStart alsoStored) {
        return core.decide(0, (operation, draft) -> start(plan, refusal, alsoStored, operation, draft))
                        .await()
                        .orThrow()
                        .messages()
                > 0;
    }

    private boolean start(
            ReplayPlan plan,
            Function<EndpointConfig, Optional<Rejected>> refusal,
            StoredWithStart alsoStored,
            Operation start,
            Draft draft) {
        if (!draft.isBlank()) {
            return false;
        }
        VpnState state = draft.state();
        EndpointConfig endpoint = directory.byId(plan.endpointId());
        EndpointState endpointState = state.endpoint(plan.endpointId());
        if (endpoint == null || endpointState == null) {
            start.settle(new Rejected(ErrorCode.NOT_FOUND, "the endpoint was deleted before its replay began"));
            return true;
        }
        Rejected rejection = refusal.apply(endpoint).orElse(validate(plan, endpoint, state));
        if (rejection != null) {
            start.settle(rejection);
            return true;
        }
        if (!plan.replayId().isEmpty() && endpointState.replay().usedReplayIds().contains(plan.replayId())) {

            start.settle(Outcomes.DONE);
            return true;
        }
        if (endpointState.replay().state().isRunning()) {
            end(endpointState, ReplayFailure.CANCELLED, draft);
        }
        long fromMsgId = Math.min(
                state.lastMsgId(), Math.max(plan.fromMsgId(), state.log().trimmedThroughMsgId()));
        int generation = endpointState.lastGeneration() + 1;
        ReplayScope scope = new StartingRoutes(core).fix(plan, endpoint);
        if (!scope.keeps(endpointState.lastPublishedMsgId())) {
            scope = scope.discardingThrough(Long.MAX_VALUE); // There is nothing to merge.
        }
        boolean movable = plan.startMsgId().isEmpty() && scope.consumed() == null;
        draft.addEffect(new ReplayStarted(
                endpointState.id(),
                generation,
                generation + 1,
                state.lastMsgId() + 1,
                endpointState.emptyBacklogs(),
                plan.replayId(),
                fromMsgId,
                Math.max(fromMsgId, Math.min(plan.throughMsgId(), state.lastMsgId())),
                plan.ratePerSecond(),
                endpoint.routingFilters().stream().map(TopicFilter::text).toList(),
                draft.timeMillis(),
                movable ? scope.withMovableStart() : scope));
        draft.include(start, new Stored(0, 1));
        alsoStored.plan(endpointState, state.lastCommitNo() + 1).ifPresentOrElse(draft::sealWith, draft::seal);
        return true;
    }

    private @Nullable Rejected validate(ReplayPlan plan, EndpointConfig endpoint, VpnState state) {
        Redo redo = plan.scope().redo();
        Optional<RecoveryGate> recovery =
                EndpointRedo.of(core.dispatchOf(endpoint)).gate();
        if (recovery.isPresent() && (redo == null || !redo.isRecovery())) {
            return new Rejected(
                    ErrorCode.NOT_ALLOWED,
                    "Cannot replay " + endpoint.label() + " during "
                            + recovery.get().label() + ". Finish or cancel that first");
        }
        if (!directory.isReplayEnabled()) {
            return new Rejected(
                    ErrorCode.REPLAY_DISABLED,
                    "replay of " + endpoint.label() + ": the VPN has no replay log with egressEnabled=true");
        }
        if (plan.startMsgId().isPresent()
                && plan.startMsgId().getAsLong() <= state.log().trimmedThroughMsgId()) {
            return new Rejected(
                    ErrorCode.REPLAY_START_MESSAGE_UNAVAILABLE,
                    "replay of " + endpoint.label() + ": message "
                            + plan.startMsgId().getAsLong() + " is no longer in the replay log");
        }
        return refusal(plan, endpoint, state).orElse(null);
    }

    /** Returns the refusals that a preview also reports. A redo overtakes nothing, because its messages have reached the endpoint before. */
    public Optional<Rejected> refusal(ReplayPlan plan, EndpointConfig endpoint, VpnState state) {
        if (endpoint.settings().isLastValueQueue()
                && plan.scope().redo() == null
                && LastValues.overtakesStaged(
                        Math.min(plan.throughMsgId(), state.lastMsgId()), endpoint, directory, state)) {
            return Optional.of(
                    new Rejected(ErrorCode.NOT_ALLOWED, "Cannot replay: " + LastValues.stagedRefusal(endpoint)));
        }
        return Optional.empty();
    }

    /** Submits the next batch of copies. The outcome has the number that were added or skipped as withdrawn, erased or trimmed. */
    PendingOutcome feed(ReplayBatch feed) {
        long delayed = feed.messages().stream()
                .filter(message -> message.deliveryTimeMillis() != 0)
                .count();
        int entryBytes = COPY_BYTES * feed.messages().size()
                + (int) Draft.delayBytes(delayed)
                + feed.messages().stream()
                        .mapToInt(message -> Draft.keyBytes(message.keys(), 0))
                        .sum();
        return core.decide(entryBytes, (operation, draft) -> feed(feed, operation, draft));
    }

    private boolean feed(ReplayBatch feed, Operation operation, Draft draft) {
        VpnState state = draft.state();
        if (draft.touchesReplay(feed.endpointId())) {
            return false;
        }
        EndpointConfig endpoint = directory.byId(feed.endpointId());
        EndpointState endpointState = state.endpoint(feed.endpointId());
        EndpointReplay replay = endpointState == null ? EndpointReplay.NONE : endpointState.replay();

        if (endpoint == null || endpointState == null || !feed.continues(replay)) {
            operation.settle(new Rejected(ErrorCode.REPLAY_NOT_RUNNING, "the replay has ended or advanced"));
            return true;
        }
        if (endpoint.settings().isLastValueQueue()) {
            // Use a separate entry. In a shared one, a copy and a new message could both stay on the queue.
            if (!draft.isBlank()) {
                return false;
            }
            draft.seal();
        }
        long trimmedThroughMsgId = state.log().trimmedThroughMsgId();
        if (replay.isOvertakenBy(trimmedThroughMsgId)) {
            end(endpointState, ReplayFailure.MESSAGE_UNAVAILABLE, draft);
            draft.include(operation, Outcomes.DONE);
            return true;
        }
        if (replay.scope().redo() != null) {
            redo(feed, endpoint, endpointState, draft);
            draft.include(operation, Outcomes.DONE);
            return true;
        }
        ReplayBatch remaining = feed.after(trimmedThroughMsgId);
        int trimmed = feed.messages().size() - remaining.messages().size();
        if (replay.readsLog() && trimmedThroughMsgId >= feed.throughMsgId()) {
            operation.settle(
                    new Rejected(ErrorCode.REPLAY_START_MESSAGE_UNAVAILABLE, "the first batch has been trimmed"));
        } else {
            draft.include(operation, new Stored(0, trimmed + copy(remaining, endpoint, endpointState, draft)));
        }
        return true;
    }

    /** Adds as much of a batch as fits, and returns how many messages it has added or skipped. */
    private int copy(ReplayBatch feed, EndpointConfig endpoint, EndpointState endpointState, Draft draft) {
        EndpointReplay replay = endpointState.replay();
        Copies copies = new Copies(endpoint, endpointState, core.room(), draft);
        for (MessageSlot message : feed.messages()) {
            if (!copies.add(message)) {
                break;
            }
        }
        if (!copies.rejection.isEmpty()) {
            core.dispatchOf(endpoint).replayRefusals().messageRejected(copies.rejection);
            end(endpointState, ReplayFailure.MESSAGE_REJECTED, draft);
        } else {
            long cursorMsgId = copies.complete ? feed.throughMsgId() : copies.cursor(feed.fromMsgId());
            // An unreadable entry beyond the new cursor is reported by a later step.
            feed.lost().stream()
                    .filter(entry -> Math.min(entry.lastMsgId(), replay.throughMsgId()) <= cursorMsgId)
                    .forEach(entry -> draft.addEffect(new ReplaySkipped(
                            endpointState.id(),
                            feed.generation(),
                            entry.firstMsgId(),
                            entry.lastMsgId(),
                            entry.messages())));
            copies.countErased(cursorMsgId);
            addCopies(endpointState, cursorMsgId, copies, draft);
        }
        return copies.count() + copies.withdrawn + copies.erased.size();
    }

    /** Adds a batch of a replay in the order of consumption, or joins when its feeder asks for that. */
    private void redo(ReplayBatch feed, EndpointConfig endpoint, EndpointState endpointState, Draft draft) {
        draft.markReplayTouched(endpoint.id());
        ReplayBatch.Redone redone = feed.redone();
        if (redone != null) {
            new RedoCopies(endpoint, endpointState.replay(), draft).add(feed, redone);
            return;
        }
        if (endpoint.settings().isLastValueQueue()) {
            keepNewestOfAll(endpointState, draft);
        }
        join(endpointState, new Copies(endpoint, endpointState, core.room(), draft), draft);
    }

    private void addCopies(EndpointState endpointState, long cursorMsgId, Copies copies, Draft draft) {
        EndpointReplay replay = endpointState.replay();
        boolean isDone = cursorMsgId >= replay.throughMsgId();
        boolean isLastValue = copies.endpoint.settings().isLastValueQueue();
        if (isLastValue) {
            keepNewest(endpointState, isDone, cursorMsgId, copies, draft);
        }
        if (cursorMsgId > replay.cursorMsgId() || copies.count() > 0 || isDone) {
            draft.addReplayBatch(copies.toEffect(endpointState.id(), replay.generation(), cursorMsgId));
            copies.delay(replay.generation());
            copies.recordKeys(replay.generation());
            draft.markReplayTouched(endpointState.id());
        }
        if (isDone) {
            join(endpointState, copies, draft);
        }
    }

    private static void join(EndpointState endpointState, Copies copies, Draft draft) {
        long endpointId = endpointState.id();
        int generation = endpointState.replay().generation();
        boolean hasCopies = copies.count() > 0 || remainingCopies(endpointState, draft) > 0;
        if (hasCopies && ReplayJoin.overflows(copies.settings, endpointState, draft.added(endpointId).bytes)) {
            return;
        }
        draft.addEffect(new ReplayJoined(endpointId, generation));
        if (!hasCopies && !ReplayDiscard.isPending(endpointState)) {
            ReplayDiscard.countDropped(endpointState, draft);
            draft.addEffect(new ReplayEnded(endpointId, generation, ReplayFailure.NONE, draft.timeMillis()));
        }
    }

    /** Keeps the newest of a last-value queue's new and old copies, merged message and, at the join, postponed messages. */
    private static void keepNewest(
            EndpointState endpointState, boolean joins, long cursorMsgId, Copies copies, Draft draft) {
        boolean hasNewerPostponed = joins && endpointState.postponedMessages() > 0;
        boolean hasNewerMerged = LastValues.mergeWaiting(
                endpointState,
                hasNewerPostponed ? Long.MAX_VALUE : copies.lastMsgId(),
                joins ? Long.MAX_VALUE : cursorMsgId,
                draft);
        boolean hasNewer = hasNewerPostponed || hasNewerMerged;
        copies.keepLast(hasNewer ? 0 : 1);
        if (hasNewer || copies.count() > 0) {
            endpointState.forEach(endpointState.replay().generation(), (lane, msgId) -> {
                AckRef ref =
                        new AckRef(endpointState.id(), endpointState.replay().generation(), msgId, (int)
                                endpointState.sizeBytes());
                if (!draft.isRemoved(ref)) {
                    draft.remove(ref, Removal.REPLACED);
                }
            });
        }
    }

    /** Keeps the newest of a last-value queue's set-aside, postponed and later published messages. */
    private static void keepNewestOfAll(EndpointState endpointState, Draft draft) {
        LastValues.superseded(endpointState).forEach(ref -> {
            if (!draft.isRemoved(ref)) {
                draft.remove(ref, Removal.REPLACED);
            }
        });
    }

    /** Counts the copies on the endpoint that the draft entry does not remove. */
    private static long remainingCopies(EndpointState endpointState, Draft draft) {
        int generation = endpointState.replay().generation();
        long[] count = {0};
        endpointState.forEach(
                generation,
                (lane, msgId) ->
                        count[0] += draft.isRemoved(new AckRef(endpointState.id(), generation, msgId, 0)) ? 0 : 1);
        return count[0];
    }

    /** A logged message that is added to the endpoint again. */
    private record Copy(MessageSlot logged, Placement placement) {
        long msgId() {
            return logged.msgId();
        }
    }

    /** The messages of a batch that fit on the endpoint. */
    private static final class Copies {
        final EndpointConfig endpoint;
        private final EndpointSettings settings;
        private final EndpointState endpointState;
        private final Draft draft;
        private final long shareBytes;
        private final List<Copy> copies = new ArrayList<>();
        private long bytes;
        /** Whether every message so far has fitted. */
        boolean complete = true;
        /** Why a message can never fit; empty if there is none. */
        String rejection = "";

        /** The number of scheduled messages that were skipped, because their sender has replaced or cancelled them. */
        int withdrawn;
        /** The ids of the messages that were skipped because they are erased. */
        final List<Long> erased = new ArrayList<>(0);

        Copies(EndpointConfig endpoint, EndpointState endpointState, Room room, Draft draft) {
            this.shareBytes = room.maxReplayBytes(endpointState.sizeBytes(), draft.addedBytes());
            this.endpoint = endpoint;
            this.settings = endpoint.settings();
            this.endpointState = endpointState;
            this.draft = draft;
        }

        /** Adds a copy. Returns false if it does not fit now. */
        boolean add(MessageSlot message) {
            if (draft.state().keys().isErased(message.msgId())) {
                erased.add(message.msgId());
                return true;
            }
            // A cancellation came too late for a message that this endpoint has consumed.
            if (endpointState.replay().scope().consumed() == null
                    && draft.keys().isWithdrawn(message)) {
                withdrawn++;
                return true;
            }
            long quota = settings.isLastValueQueue() ? Long.MAX_VALUE : settings.maxSpoolBytes();
            rejection = OversizedMessage.describe(message, settings);
            long usedBytes = endpointState.sizeBytes() + draft.added(endpointState.id()).bytes + bytes;
            // One copy is always allowed, so the VPN's reserve can only slow a replay down.
            boolean leavesReserve =
                    usedBytes == 0 || settings.isLastValueQueue() || bytes + message.sizeBytes() <= shareBytes;
            complete = rejection.isEmpty() && usedBytes + message.sizeBytes() <= quota && leavesReserve;
            if (complete) {
                copies.add(new Copy(message, placement(message)));
                bytes += message.sizeBytes();
            }
            return complete;
        }

        /** The copy's time to live starts again now. Messages without a key are spread over the partitions by their ids. */
        private Placement placement(MessageSlot message) {
            return AdmissionCheck.placement(
                    endpoint,
                    PartitionKey.on(endpoint, message.keys().groupHashOr((int) message.msgId()), 0),
                    message.priority(),
                    AdmissionCheck.deadline(draft.nowMillis(), message.ttlMillis()),
                    draft.nowMillis());
        }

        /** Returns the new cursor when only part of the batch fitted. */
        long cursor(long fromMsgId) {
            return copies.isEmpty() ? fromMsgId : copies.get(copies.size() - 1).msgId();
        }

        int count() {
            return copies.size();
        }

        /** Returns the id of the last copy, or 0. */
        long lastMsgId() {
            return cursor(0);
        }

        /** Counts the erased messages that the cursor passes. A later batch has the others again. */
        void countErased(long cursorMsgId) {
            List<Long> passed =
                    erased.stream().filter(msgId -> msgId <= cursorMsgId).toList();
            if (!passed.isEmpty()) {
                draft.addEffect(new ReplaySkipped(
                        endpointState.id(),
                        endpointState.replay().generation(),
                        passed.get(0),
                        passed.get(passed.size() - 1),
                        passed.size()));
            }
        }

        void keepLast(int count) {
            copies.subList(0, Math.max(0, copies.size() - count)).clear();
            bytes = copies.stream().mapToLong(copy -> copy.logged().sizeBytes()).sum();
        }

        /** Delays the copies whose delivery time is still in the future. */
        void delay(int generation) {
            for (Copy copy : copies) {
                if (copy.logged().deliveryTimeMillis() > draft.nowMillis()) {
                    draft.addEffect(new Delayed(
                            endpointState.id(),
                            generation,
                            copy.msgId(),
                            copy.logged().deliveryTimeMillis()));
                }
            }
        }

        void recordKeys(int generation) {
            for (Copy copy : copies) {
                if (!copy.logged().keys().isEmpty()) {
                    draft.keys().replayed(copy.logged(), endpoint, generation);
                }
            }
        }

        ReplayFed toEffect(long endpointId, int generation, long cursorMsgId) {
            return new ReplayFed(
                    endpointId,
                    generation,
                    cursorMsgId,
                    copies.stream().mapToLong(Copy::msgId).toArray(),
                    copies.stream().mapToInt(copy -> copy.placement().lane()).toArray(),
                    copies.stream()
                            .mapToLong(copy -> copy.placement().expirationMillis())
                            .toArray(),
                    bytes,
                    draft.timeMillis());
        }
    }

    /** Cancels the running replay, unless a recovery holds the endpoint, which would then fail. */
    public PendingOutcome cancel(long endpointId) {
        return core.decide(0, (operation, draft) -> {
            Optional<RecoveryGate> recovery = Optional.ofNullable(
                            core.dispatch().endpoint(endpointId))
                    .flatMap(dispatch -> EndpointRedo.of(dispatch).gate());
            if (recovery.isEmpty()) {
                return end(endpointId, 0, ReplayFailure.CANCELLED, operation, draft);
            }
            operation.settle(new Rejected(
                    ErrorCode.NOT_ALLOWED,
                    "Cannot cancel a replay to " + core.dispatch().label(endpointId) + " during "
                            + recovery.get().label()
                            + ". An administrator can give that up with 'reprise recovery cancel'"));
            return true;
        });
    }

    /** Ends a replay; generation 0 means the running one. Completion ({@code NONE}) is rejected while copies remain. */
    public PendingOutcome end(long endpointId, int generation, ReplayFailure failure) {
        return core.decide(0, (operation, draft) -> end(endpointId, generation, failure, operation, draft));
    }

    private boolean end(long endpointId, int generation, ReplayFailure failure, Operation end, Draft draft) {
        EndpointConfig endpoint = directory.byId(endpointId);
        boolean needsOwnEntry = endpoint != null && endpoint.settings().isLastValueQueue();
        if (draft.touchesReplay(endpointId) || needsOwnEntry && !draft.isBlank()) {
            return false;
        }
        EndpointState endpointState = draft.state().endpoint(endpointId);
        EndpointReplay replay = endpointState == null ? EndpointReplay.NONE : endpointState.replay();
        boolean sameReplay = generation == 0 || generation == replay.generation();
        boolean complete = failure == ReplayFailure.NONE;
        boolean stateAllows = complete
                ? replay.state() == ReplayState.PENDING_COMPLETE
                : replay.state().isRunning();
        if (endpointState == null
                || !sameReplay
                || !stateAllows
                || complete && (remainingCopies(endpointState, draft) > 0 || ReplayDiscard.isPending(endpointState))) {
            end.settle(new Rejected(ErrorCode.REPLAY_NOT_RUNNING, "no matching replay is running"));
            return true;
        }
        end(endpointState, failure, draft);
        draft.include(end, Outcomes.DONE);
        if (needsOwnEntry) {
            draft.seal();
        }
        return true;
    }

    private void end(EndpointState endpointState, ReplayFailure failure, Draft draft) {
        EndpointConfig endpoint = directory.byId(endpointState.id());
        if (failure != ReplayFailure.NONE
                && endpoint != null
                && endpoint.settings().isLastValueQueue()) {
            keepNewestOfAll(endpointState, draft);
        }
        if (failure == ReplayFailure.NONE) {
            ReplayDiscard.countDropped(endpointState, draft);
        }
        draft.addEffect(
                new ReplayEnded(endpointState.id(), endpointState.replay().generation(), failure, draft.timeMillis()));
        draft.markReplayTouched(endpointState.id());
    }
}
