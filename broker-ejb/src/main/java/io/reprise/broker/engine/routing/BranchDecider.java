package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.LogRoom;
import io.reprise.broker.engine.commit.Operation;
import io.reprise.broker.engine.commit.Outcomes;
import io.reprise.broker.engine.commit.Planned;
import io.reprise.broker.engine.commit.SubjectHeads;
import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.Effect.BranchDecided;
import io.reprise.broker.engine.log.Effect.BranchForgotten;
import io.reprise.broker.engine.log.Effect.BranchPrepared;
import io.reprise.broker.engine.log.Effect.BranchResolved;
import io.reprise.broker.engine.log.Effect.Counted;
import io.reprise.broker.engine.log.Effect.Doubted;
import io.reprise.broker.engine.log.Effect.PreparedWork;
import io.reprise.broker.engine.log.Effect.PublisherAccepted;
import io.reprise.broker.engine.log.Effect.Removal;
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

/** Prepares, commits and rolls back XA branches [LOG.md L26]. Used only by the committer thread. */
final class BranchDecider {
    private final VpnState state;
    private final Acceptance acceptance;
    private final LogRoom log;
    private final RecentBranches recent;
    private final RollbackDelays delays;

    BranchDecider(VpnState state, Acceptance acceptance, LogRoom log, RecentBranches recent, RollbackDelays delays) {
        this.state = state;
        this.acceptance = acceptance;
        this.log = log;
        this.recent = recent;
        this.delays = delays;
    }

    RollbackDelays delays() {
        return delays;
    }

    RecentBranches recent() {
        return recent;
    }

    /** Prepares a branch. Returns false if that must wait for the next entry. */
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
        // A cancelled replay may have given the message to another delivery, which a rollback here must not undo.
        List<EngineDelivery> current = new ArrayList<>(work.acknowledgements());
        current.removeIf(EngineDelivery::isOvertakenAfterReplay);
        List<AckRef> acks = acceptance.acknowledgeable(current, draft);
        Acceptance.Plan plan = acceptance.plan(prepare, work.right(), work.messages(), acks, draft);
        List<Planned> planned = plan.accepted();
        if (planned == null) {
            return plan.isDecided();
        }
        List<MessageSlot> slots = new ArrayList<>();
        List<PublisherAccepted> publishers = new ArrayList<>();
        for (Planned next : planned) {
            if (next instanceof Planned.Accepted accepted) {
                slots.add(acceptance.template(accepted, draft));
                prepare.accepted(accepted.message());
                draft.reserve(accepted);
                if (accepted.publisher() != null) {
                    draft.preparedPublisher(accepted.publisher());
                    publishers.add(accepted.publisher());
                }
            } else if (next instanceof Planned.Duplicate duplicate) {
                draft.duplicate(duplicate.message());
            }
        }
        acks.forEach(draft::prepared);
        draft.branch(prepare.branch());
        boolean batch = work.acknowledgements().stream().anyMatch(EngineDelivery::isBatched);
        draft.effect(new BranchPrepared(prepare.branch(), new PreparedWork(acks, slots, publishers, batch)));
        draft.include(prepare, Outcomes.DONE);
        return true;
    }

    /** Commits or rolls back a branch. Returns false if that must wait for the next entry. */
    boolean decide(BranchCompletion decide, Operation operation, Draft draft) {
        if (draft.touchesBranch(decide.branch())) {
            return false;
        }
        BranchState branch = state.branch(decide.branch());
        // A commit without the bodies was requested before the branch was prepared.
        if (branch == null
                || (decide.isCommit()
                        && decide.bodies().size() != branch.work().messages().size())) {
            operation.settle(notInDoubt(decide.branch()));
            return true;
        }
        recent.remove(decide.branch());
        draft.branch(decide.branch());
        draft.effect(new BranchDecided(decide.branch(), decide.isCommit()));
        branch.work().messages().forEach(draft::unreserve);
        CommitOutcome outcome = decide.isCommit()
                ? commitBranch(branch, decide, draft)
                : rollBackBranch(decide.branch(), branch, draft);
        delays.decided(decide.branch());
        TransactionView heuristic = decide.heuristic();
        if (heuristic != null) {
            draft.effect(new BranchResolved(heuristic));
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
            draft.branch(branch);
            draft.effect(new BranchForgotten(branch));
            draft.include(operation, Outcomes.DONE);
        } else {
            operation.settle(
                    new Rejected(ErrorCode.XA_UNKNOWN_BRANCH, "Branch " + branch + " has no heuristic outcome"));
        }
        return true;
    }

    private CommitOutcome commitBranch(BranchState branch, BranchCompletion decide, Draft draft) {
        long firstMsgId = 0;
        List<MessageSlot> messages = branch.work().messages();
        for (int i = 0; i < messages.size(); i++) {
            MessageSlot slot = acceptance.place(
                    committedTemplate(messages.get(i), decide.bodies().get(i), draft), draft);
            firstMsgId = firstMsgId == 0 ? slot.msgId() : firstMsgId;
        }
        branch.work().publishers().forEach(draft::publisher);
        for (AckRef ack : branch.work().acknowledgements()) {
            if (draft.isOn(ack) || draft.isSetAside(ack)) {
                draft.remove(ack, Removal.ACKNOWLEDGED);
            }
        }
        return new Stored(firstMsgId, messages.size());
    }

    /**
     * Builds the slot of a prepared message for the endpoints that still exist. Limits were already checked at prepare
     * [LOG.md L26]. The replay log honours its reservation, unless it has since been deleted or made too small.
     */
    private MessageSlot committedTemplate(MessageSlot prepared, BranchBody body, Draft draft) {
        List<Placement> placements = new ArrayList<>(prepared.placements());
        placements.removeIf(placement -> state.endpoint(placement.endpointId()) == null);
        boolean logged = prepared.logged() && log.fitsReserved(prepared.sizeBytes(), draft);
        BodyLocation location = BodyLocation.NOWHERE;
        if (logged || !placements.isEmpty() || SubjectHeads.isSubject(prepared.topic())) {
            location = body.uploaded().upload() != null
                    ? body.uploaded()
                    : draft.append(body.content(), prepared.body().crc32c());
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
                null);
    }

    private CommitOutcome rollBackBranch(BranchId id, BranchState branch, Draft draft) {
        for (AckRef ack : branch.work().acknowledgements()) {
            EndpointState on = state.endpoint(ack.endpointId());
            if (on != null && (draft.isOn(ack) || draft.isSetAside(ack))) {
                boolean batch = branch.work().batch();
                if (batch) {
                    draft.effect(new Doubted(
                            ack.endpointId(),
                            ack.generation(),
                            ack.msgId(),
                            on.strikes(ack.msgId()).orElse(0)));
                }
                int attempts = Math.max(
                        on.attempts(ack.generation(), ack.msgId()) + (batch ? 0 : 1),
                        on.presented(ack.generation(), ack.msgId()));
                long dueMillis = batch || !draft.isOn(ack) ? 0 : delays.dueMillis(id, ack, attempts, draft.nowMillis());
                draft.effect(new Counted(ack.endpointId(), ack.generation(), ack.msgId(), attempts, dueMillis));
            }
        }
        return Outcomes.DONE;
    }
}
