package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.Operation;
import io.reprise.broker.engine.commit.Outcomes;
import io.reprise.broker.engine.commit.ReplayLogQuota;
import io.reprise.broker.engine.commit.RoutingDecision;
import io.reprise.broker.engine.commit.SubjectHeads;
import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.deliver.failure.FailureVerdict;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.Effect.AttemptsCounted;
import io.reprise.broker.engine.log.Effect.BranchDecided;
import io.reprise.broker.engine.log.Effect.BranchForgotten;
import io.reprise.broker.engine.log.Effect.BranchPrepared;
import io.reprise.broker.engine.log.Effect.BranchResolved;
import io.reprise.broker.engine.log.Effect.Doubted;
import io.reprise.broker.engine.log.Effect.PreparedWork;
import io.reprise.broker.engine.log.Effect.PublisherAccepted;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.HistoryNote.Outcome;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.redelivery.RollbackDelays;
import io.reprise.broker.engine.state.BranchState;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.TransactionState;
import io.reprise.broker.model.management.TransactionView;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Prepares, commits and rolls back XA branches [LOG.md L26]. Used only by the committer thread. */
record BranchDecider(
        VpnState state,
        PublishAcceptor acceptor,
        ReplayLogQuota log,
        RecentBranches recent,
        RollbackDelays delays,
        Map<BranchId, BranchNotes> notes) {

    /** Prepares an XA branch. Returns false if that must wait for the next log entry (one commit's row). */
    boolean prepare(PrepareOperation prepare, Draft draft) {
        if (draft.touchesBranch(prepare.branch())) {
            return false;
        }
        if (state.branch(prepare.branch()) != null || state.heuristics().containsKey(prepare.branch())) {
            prepare.settle(
                    new Rejected(ErrorCode.XA_DUPLICATE_BRANCH, "branch " + prepare.branch() + " is already prepared"));
            return true;
        }
        EncodedUnit work = prepare.work();
        // After a cancelled replay, the message may have been delivered again. A rollback here must not undo that.
        List<EngineDelivery> current = new ArrayList<>(work.acknowledgements());
        current.removeIf(delivery -> delivery.isVoided() && delivery.wasClaimedAgain());
        List<AckRef> acks = acceptor.effectiveAcks(current, draft);
        PublishAcceptor.Plan plan = acceptor.plan(prepare, work, acks, draft);
        List<RoutingDecision> planned = plan.accepted();
        if (planned == null) {
            return plan.isDecided();
        }
        List<MessageSlot> slots = new ArrayList<>();
        List<PublisherAccepted> publishers = new ArrayList<>();
        for (RoutingDecision next : planned) {
            if (next instanceof RoutingDecision.Accepted accepted) {
                slots.add(acceptor.buildSlot(accepted, draft, draft::appendContent));
                prepare.accepted(accepted.message());
                draft.reserve(accepted);
                if (accepted.publisher() != null) {
                    draft.addPreparedSequence(accepted.publisher());
                    publishers.add(accepted.publisher());
                }
            } else if (next instanceof RoutingDecision.Duplicate duplicate) {
                draft.addDuplicate(duplicate);
                draft.history().duplicate(duplicate, work.publisher());
            }
        }
        if (draft.history().isOn()) {
            prepare.noted(BranchNotes.of(work, planned));
        }
        acks.forEach(draft::addPreparedAck);
        draft.markBranchTouched(prepare.branch());
        boolean batch = work.acknowledgements().stream().anyMatch(EngineDelivery::isBatched);
        draft.addEffect(new BranchPrepared(
                prepare.branch(), new PreparedWork(acks, slots, publishers, batch, work.consumed())));
        draft.include(prepare, Outcomes.DONE);
        return true;
    }

    /** Commits or rolls back an XA branch. Returns false if that must wait for the next entry. */
    boolean complete(BranchCompletion completion, Operation operation, Draft draft) {
        if (draft.touchesBranch(completion.branch())) {
            return false;
        }
        BranchState branch = state.branch(completion.branch());
        // A commit that lacks the bodies was requested before the branch was prepared, so it too finds no branch.
        if (branch == null
                || (completion.isCommit()
                        && completion.bodies().size()
                                != branch.work().messages().size())) {
            operation.settle(notInDoubt(completion.branch()));
            return true;
        }
        recent.remove(completion.branch());
        draft.markBranchTouched(completion.branch());
        draft.addEffect(new BranchDecided(completion.branch(), completion.isCommit()));
        branch.work().messages().forEach(draft::unreserve);
        BranchNotes noted = Objects.requireNonNullElse(notes.remove(completion.branch()), BranchNotes.UNKNOWN);
        CommitOutcome outcome = completion.isCommit()
                ? commitWork(branch.work(), completion.bodies(), noted, draft)
                : rollBackWork(completion.branch(), branch.work(), noted, draft);
        delays.decided(completion.branch());
        TransactionView heuristic = completion.heuristic();
        if (heuristic != null) {
            draft.addEffect(new BranchResolved(heuristic));
        }
        draft.include(operation, outcome);
        return true;
    }

    private Rejected notInDoubt(BranchId branch) {
        TransactionView heuristic = state.heuristics().get(branch);
        if (heuristic == null) {
            return Outcomes.unknownBranch(branch);
        }
        return heuristic.state() == TransactionState.HEURISTICALLY_COMMITTED
                ? new Rejected(ErrorCode.XA_HEURISTIC_COMMIT, "An administrator committed branch " + branch)
                : new Rejected(ErrorCode.XA_HEURISTIC_ROLLBACK, "An administrator rolled back branch " + branch);
    }

    /** Discards a heuristic outcome. Returns false if that must wait for the next entry. */
    boolean forget(BranchId branch, Operation operation, Draft draft) {
        if (draft.touchesBranch(branch)) {
            return false;
        }
        if (state.heuristics().containsKey(branch)) {
            draft.markBranchTouched(branch);
            draft.addEffect(new BranchForgotten(branch));
            draft.include(operation, Outcomes.DONE);
        } else {
            operation.settle(
                    new Rejected(ErrorCode.XA_UNKNOWN_BRANCH, "Branch " + branch + " has no heuristic outcome"));
        }
        return true;
    }

    /** Applies work whose reservations have been released. */
    CommitOutcome commitWork(PreparedWork work, List<BranchBody> bodies, BranchNotes noted, Draft draft) {
        long firstMsgId = 0;
        List<MessageSlot> messages = work.messages();
        for (int i = 0; i < messages.size(); i++) {
            MessageSlot slot = acceptor.place(committedSlot(messages.get(i), bodies.get(i), draft), draft);
            firstMsgId = firstMsgId == 0 ? slot.msgId() : firstMsgId;
            if (draft.history().isOn()) {
                draft.history().add(noted.sent(i, slot.msgId(), bodies.get(i)));
            }
        }
        work.publishers().forEach(draft::acceptSequence);
        draft.consumed().addAll(work.consumed());
        for (AckRef ack : work.acknowledgements()) {
            if (draft.isOnEndpoint(ack) || draft.isSetAside(ack)) {
                draft.remove(ack, Removal.ACKNOWLEDGED);
                draft.history().add(noted.attempt(ack, Outcome.ACKNOWLEDGED));
            }
        }
        return new Stored(firstMsgId, messages.size());
    }

    /**
     * Builds the metadata of a prepared message for the endpoints that still exist. Limits were already checked at
     * prepare [LOG.md L26]. The replay log honours its reservation, unless it has since been deleted or made too small.
     */
    private MessageSlot committedSlot(MessageSlot prepared, BranchBody body, Draft draft) {
        List<Placement> placements = new ArrayList<>(prepared.placements());
        placements.removeIf(placement -> state.endpoint(placement.endpointId()) == null);
        boolean logged = prepared.logged() && log.fitsReserved(prepared.sizeBytes(), draft);
        BodyLocation location = BodyLocation.NOT_STORED;
        if (logged || !placements.isEmpty() || SubjectHeads.isOnSubject(prepared)) {
            location = body.uploaded().upload() != null
                    ? body.uploaded()
                    : draft.appendContent(body.content(), prepared.body().crc32c());
            location = location.withChunks(prepared.body().chunks());
        }
        return new MessageSlot(
                0,
                prepared.topic(),
                prepared.sizeBytes(),
                prepared.priority(),
                prepared.persistent(),
                logged,
                draft.timeMillis(),
                prepared.senderExpirationMillis(),
                prepared.subject(),
                placements,
                location,
                prepared.dmqEligible(),
                prepared.deliveryTimeMillis(),
                prepared.direct(),
                null,
                prepared.keys());
    }

    /** @param id null for the work of a slot */
    CommitOutcome rollBackWork(@Nullable BranchId id, PreparedWork work, BranchNotes noted, Draft draft) {
        for (AckRef ack : work.acknowledgements()) {
            EndpointState endpointState = state.endpoint(ack.endpointId());
            if (endpointState != null && (draft.isOnEndpoint(ack) || draft.isSetAside(ack))) {
                boolean batch = work.batch();
                FailureVerdict verdict = delays.judge(ack);
                if (verdict.noted()) {
                    draft.history()
                            .add(noted.attempt(
                                    ack, batch ? Outcome.BATCH_FAILED : verdict.outcome(Outcome.ROLLED_BACK)));
                }
                if (batch || !verdict.counts()) {
                    draft.addEffect(new Doubted(
                            ack.endpointId(),
                            ack.generation(),
                            ack.msgId(),
                            endpointState.note(ack.msgId()).strikes().orElse(0)));
                }
                int counted = endpointState.attempts(ack.generation(), ack.msgId());
                int attempts = verdict.counts()
                        ? Math.max(counted + (batch ? 0 : 1), endpointState.presented(ack.generation(), ack.msgId()))
                        : counted;
                long dueMillis = batch || !draft.isOnEndpoint(ack)
                        ? 0
                        : verdict.dueMillis(delays.backoffMillis(id, ack, attempts), draft.nowMillis());
                draft.addEffect(
                        new AttemptsCounted(ack.endpointId(), ack.generation(), ack.msgId(), attempts, dueMillis));
            }
        }
        return Outcomes.DONE;
    }
}
