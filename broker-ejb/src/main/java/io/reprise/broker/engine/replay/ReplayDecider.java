package io.reprise.broker.engine.replay;

import io.reprise.broker.engine.commit.Admission;
import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.Operation;
import io.reprise.broker.engine.commit.Outcomes;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Effect.Delayed;
import io.reprise.broker.engine.log.Effect.Fed;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.Effect.ReplayEnded;
import io.reprise.broker.engine.log.Effect.ReplayJoined;
import io.reprise.broker.engine.log.Effect.ReplaySkipped;
import io.reprise.broker.engine.log.Effect.ReplayStarted;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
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
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides the steps of a replay, each of which is an effect in the log: the start, each batch of copies, the join with
 * the held-back messages, and the end [LOG.md L21-L23]. A start has an entry to itself, and an entry has at most one
 * step per endpoint. Decisions run on the committer thread.
 */
final class ReplayDecider {
    /** The maximum bytes that one copy adds to an entry: its id, lane, expiration time and share of a horizon. */
    private static final int COPY_BYTES = 24;

    private final VpnCore core;
    private final EndpointDirectory directory;

    ReplayDecider(VpnCore core) {
        this.core = core;
        this.directory = core.directory();
    }

    /** Starts a replay and waits for its entry. Returns false if its replay id was accepted before. */
    boolean start(ReplayOrder order) {
        return core.decide(0, (operation, draft) -> start(order, operation, draft))
                        .await()
                        .orThrow()
                        .messages()
                > 0;
    }

    private boolean start(ReplayOrder order, Operation start, Draft draft) {
        if (!draft.isBlank()) {
            return false;
        }
        VpnState state = draft.state();
        EndpointConfig endpoint = directory.byId(order.endpointId());
        EndpointState on = state.endpoint(order.endpointId());
        if (endpoint == null || on == null) {
            start.settle(new Rejected(ErrorCode.NOT_FOUND, "the endpoint was deleted before its replay began"));
            return true;
        }
        Rejected refusal = refusal(order, endpoint, state);
        if (refusal != null) {
            start.settle(refusal);
            return true;
        }
        if (!order.replayId().isEmpty() && on.replay().spentIds().contains(order.replayId())) {

            start.settle(Outcomes.DONE);
            return true;
        }
        if (on.replay().state().isRunning()) {
            end(on, ReplayFailure.CANCELLED, draft);
        }
        long fromMsgId = Math.min(
                state.lastMsgId(), Math.max(order.fromMsgId(), state.log().trimmedThroughMsgId()));
        int generation = on.lastGeneration() + 1;
        draft.effect(new ReplayStarted(
                on.id(),
                generation,
                generation + 1,
                state.lastMsgId() + 1,
                on.emptyBacklogs(),
                order.replayId(),
                fromMsgId,
                Math.max(fromMsgId, Math.min(order.throughMsgId(), state.lastMsgId())),
                order.ratePerSecond(),
                endpoint.attracts().stream().map(TopicFilter::text).toList(),
                draft.timeMillis()));
        draft.include(start, new Stored(0, 1));
        draft.seal();
        return true;
    }

    private @Nullable Rejected refusal(ReplayOrder order, EndpointConfig endpoint, VpnState state) {
        if (!directory.isReplayEnabled()) {
            return new Rejected(
                    ErrorCode.REPLAY_DISABLED,
                    "replay of " + endpoint.label() + ": the VPN has no replay log with egressEnabled=true");
        }
        if (endpoint.settings().partitionCount() > 0) {
            return new Rejected(
                    ErrorCode.REPLAY_PARTITIONED_QUEUE,
                    "replay of " + endpoint.label() + " with partitionCount="
                            + endpoint.settings().partitionCount() + "; allowed: 0");
        }
        if (order.startMsgId().isPresent()
                && order.startMsgId().getAsLong() <= state.log().trimmedThroughMsgId()) {
            return new Rejected(
                    ErrorCode.REPLAY_START_MESSAGE_UNAVAILABLE,
                    "replay of " + endpoint.label() + ": message "
                            + order.startMsgId().getAsLong() + " is no longer in the replay log");
        }
        return null;
    }

    /** Submits the next batch of copies. The outcome has the number that were added. */
    PendingOutcome feed(ReplayFeed feed) {
        long delayed = feed.messages().stream()
                .filter(message -> message.deliveryTimeMillis() != 0)
                .count();
        int entryBytes = COPY_BYTES * feed.messages().size() + (int) Draft.delayBytes(delayed);
        return core.decide(entryBytes, (operation, draft) -> feed(feed, operation, draft));
    }

    private boolean feed(ReplayFeed feed, Operation operation, Draft draft) {
        VpnState state = draft.state();
        if (draft.touchesReplay(feed.endpointId())) {
            return false;
        }
        EndpointConfig endpoint = directory.byId(feed.endpointId());
        EndpointState on = state.endpoint(feed.endpointId());
        EndpointReplay replay = on == null ? EndpointReplay.NONE : on.replay();
        boolean current = replay.state().holdsBack()
                && replay.generation() == feed.generation()
                && replay.cursorMsgId() == feed.fromMsgId();
        if (endpoint == null || on == null || !current) {
            operation.settle(new Rejected(ErrorCode.REPLAY_NOT_RUNNING, "the replay has ended or advanced"));
            return true;
        }
        if (endpoint.settings().isLastValueQueue()) {
            // Use a separate entry. A copy and a publish in the same entry would not replace each other.
            if (!draft.isBlank()) {
                return false;
            }
            draft.seal();
        }
        if (state.log().trimmedThroughMsgId() > feed.fromMsgId()) {
            end(on, ReplayFailure.MESSAGE_UNAVAILABLE, draft);
            draft.include(operation, Outcomes.DONE);
            return true;
        }
        Copies copies = new Copies(endpoint, on, draft);
        for (MessageSlot message : feed.messages()) {
            if (!copies.add(message)) {
                break;
            }
        }
        if (copies.rejected) {
            end(on, ReplayFailure.MESSAGE_REJECTED, draft);
        } else {
            long cursorMsgId = copies.complete ? feed.throughMsgId() : copies.cursor(feed.fromMsgId());
            // An entry beyond the new cursor is reported by a later step.
            feed.lost().stream()
                    .filter(entry -> Math.min(entry.lastMsgId(), replay.throughMsgId()) <= cursorMsgId)
                    .forEach(entry -> draft.effect(new ReplaySkipped(
                            on.id(), feed.generation(), entry.firstMsgId(), entry.lastMsgId(), entry.messages())));
            put(on, cursorMsgId, copies, draft);
        }
        draft.include(operation, new Stored(0, copies.count()));
        return true;
    }

    private void put(EndpointState on, long cursorMsgId, Copies copies, Draft draft) {
        EndpointReplay replay = on.replay();
        boolean isDone = cursorMsgId >= replay.throughMsgId();
        boolean isLastValue = copies.endpoint.settings().isLastValueQueue();
        if (isLastValue) {
            keepNewest(on, isDone, copies, draft);
        }
        if (cursorMsgId > replay.cursorMsgId() || copies.count() > 0 || isDone) {
            draft.feed(copies.fed(on.id(), replay.generation(), cursorMsgId));
            copies.delay(replay.generation());
            draft.replay(on.id());
        }
        if (isDone) {
            draft.effect(new ReplayJoined(on.id(), replay.generation()));
            if (copies.count() == 0 && remaining(on, draft) == 0) {
                draft.effect(new ReplayEnded(on.id(), replay.generation(), ReplayFailure.NONE, draft.timeMillis()));
            }
        }
    }

    /**
     * Keeps only the newest message on a last-value queue, among the new copies, the existing copies and, at the join,
     * the held-back messages.
     */
    private static void keepNewest(EndpointState on, boolean joins, Copies copies, Draft draft) {
        boolean newer = joins && on.heldBackMessages() > 0;
        copies.keepLast(newer ? 0 : 1);
        if (newer || copies.count() > 0) {
            on.forEach(on.replay().generation(), (lane, msgId) -> {
                AckRef ref = new AckRef(on.id(), on.replay().generation(), msgId, (int) on.sizeBytes());
                if (!draft.isRemoved(ref)) {
                    draft.remove(ref, Removal.REPLACED);
                }
            });
        }
    }

    /**
     * Keeps only the newest message on a last-value queue, among the set-aside messages, the held-back ones and those
     * published after the join.
     */
    private static void keepNewestOfAll(EndpointState on, Draft draft) {
        List<AckRef> there = new ArrayList<>();
        for (int generation : on.publishedGenerations()) {
            on.forEach(
                    generation,
                    (lane, msgId) -> there.add(new AckRef(on.id(), generation, msgId, (int) on.bytesLike(generation))));
        }
        there.sort(Comparator.comparingLong(AckRef::msgId));
        there.subList(0, Math.max(0, there.size() - 1)).forEach(ref -> {
            if (!draft.isRemoved(ref)) {
                draft.remove(ref, Removal.REPLACED);
            }
        });
    }

    /** Counts the copies on the endpoint that the draft does not remove. */
    private static long remaining(EndpointState on, Draft draft) {
        int generation = on.replay().generation();
        long[] left = {0};
        on.forEach(
                generation,
                (lane, msgId) -> left[0] += draft.isRemoved(new AckRef(on.id(), generation, msgId, 0)) ? 0 : 1);
        return left[0];
    }

    /** A logged message that is added to the endpoint again. */
    private record Copy(long msgId, Placement placement, int sizeBytes, long deliveryTimeMillis) {}

    /** The messages of a batch that fit on the endpoint. */
    private static final class Copies {
        final EndpointConfig endpoint;
        private final EndpointSettings settings;
        private final EndpointState on;
        private final Draft draft;
        private final List<Copy> copies = new ArrayList<>();
        private long bytes;
        /** Whether every message so far has fitted. */
        boolean complete = true;
        /** Whether a message can never fit. */
        boolean rejected;

        Copies(EndpointConfig endpoint, EndpointState on, Draft draft) {
            this.endpoint = endpoint;
            this.settings = endpoint.settings();
            this.on = on;
            this.draft = draft;
        }

        /** Adds a copy. Returns false if it does not fit now. */
        boolean add(MessageSlot message) {
            long quota = settings.isLastValueQueue() ? Long.MAX_VALUE : settings.maxSpoolBytes();
            rejected = message.sizeBytes() > settings.maxMsgSizeBytes() || message.sizeBytes() > quota;
            complete = !rejected && on.sizeBytes() + draft.added(on.id()).bytes + bytes + message.sizeBytes() <= quota;
            if (complete) {
                copies.add(new Copy(
                        message.msgId(), placement(message), message.sizeBytes(), message.deliveryTimeMillis()));
                bytes += message.sizeBytes();
            }
            return complete;
        }

        /** The copy's time to live starts again now. */
        private Placement placement(MessageSlot message) {
            return Admission.placement(
                    endpoint,
                    0,
                    message.priority(),
                    Admission.deadline(draft.nowMillis(), message.ttlMillis()),
                    draft.nowMillis());
        }

        /** Returns the new cursor when only part of the batch fitted. */
        long cursor(long fromMsgId) {
            return copies.isEmpty() ? fromMsgId : copies.get(copies.size() - 1).msgId();
        }

        int count() {
            return copies.size();
        }

        void keepLast(int count) {
            copies.subList(0, Math.max(0, copies.size() - count)).clear();
            bytes = copies.stream().mapToLong(Copy::sizeBytes).sum();
        }

        /** Delays the copies whose delivery time is still in the future. */
        void delay(int generation) {
            for (Copy copy : copies) {
                if (copy.deliveryTimeMillis() > draft.nowMillis()) {
                    draft.effect(new Delayed(on.id(), generation, copy.msgId(), copy.deliveryTimeMillis()));
                }
            }
        }

        Fed fed(long endpointId, int generation, long cursorMsgId) {
            return new Fed(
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

    /** Ends a replay; generation 0 means the running one. Completion ({@code NONE}) is rejected while copies remain. */
    PendingOutcome end(long endpointId, int generation, ReplayFailure failure) {
        return core.decide(0, (operation, draft) -> end(endpointId, generation, failure, operation, draft));
    }

    private boolean end(long endpointId, int generation, ReplayFailure failure, Operation end, Draft draft) {
        EndpointConfig endpoint = directory.byId(endpointId);
        boolean alone = endpoint != null && endpoint.settings().isLastValueQueue();
        if (draft.touchesReplay(endpointId) || alone && !draft.isBlank()) {
            return false;
        }
        EndpointState on = draft.state().endpoint(endpointId);
        EndpointReplay replay = on == null ? EndpointReplay.NONE : on.replay();
        boolean meant = generation == 0 || generation == replay.generation();
        boolean complete = failure == ReplayFailure.NONE;
        boolean possible = complete
                ? replay.state() == ReplayState.PENDING_COMPLETE
                : replay.state().isRunning();
        if (on == null || !meant || !possible || complete && remaining(on, draft) > 0) {
            end.settle(new Rejected(ErrorCode.REPLAY_NOT_RUNNING, "no matching replay is running"));
            return true;
        }
        end(on, failure, draft);
        draft.include(end, Outcomes.DONE);
        if (alone) {
            draft.seal();
        }
        return true;
    }

    private void end(EndpointState on, ReplayFailure failure, Draft draft) {
        EndpointConfig endpoint = directory.byId(on.id());
        if (failure != ReplayFailure.NONE
                && endpoint != null
                && endpoint.settings().isLastValueQueue()) {
            keepNewestOfAll(on, draft);
        }
        draft.effect(new ReplayEnded(on.id(), on.replay().generation(), failure, draft.timeMillis()));
        draft.replay(on.id());
    }
}
