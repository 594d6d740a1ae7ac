package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.EncodedMessage;
import io.reprise.broker.engine.commit.Operation;
import io.reprise.broker.engine.commit.Outcomes;
import io.reprise.broker.engine.commit.RoutingDecision;
import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.deliver.state.UnappliedSends;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.HistoryNote.Outcome;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.CommitTicket;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.session.SessionChange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Atomically publishes the messages of a work unit and acknowledges its deliveries. */
final class UnitOperation extends Operation {
    private final PublishAcceptor acceptor;
    private final EncodedUnit work;
    private final List<SessionChange> sessionChanges;
    private final @Nullable CommitTicket ticket;
    private final int entryBytes;
    private final boolean answeredAtAdmission;
    private final boolean deferrable;
    private final Runnable onDecided;
    private final UnappliedSends.@Nullable Send send;
    private boolean isDecided;
    private int admittedMessages;

    /**
     * @param send null unless the unit is a non-persistent send
     * @param onDecided runs once, when the unit has been applied or has failed
     */
    UnitOperation(
            EncodedUnit work,
            WorkUnit unit,
            UnappliedSends.@Nullable Send send,
            Runnable onDecided,
            PublishAcceptor acceptor,
            long timeoutMillis) {

        super(timeoutMillis);
        this.acceptor = acceptor;
        this.work = work;
        this.onDecided = onDecided;
        this.send = send;
        this.answeredAtAdmission = unit.isAnsweredAtAdmission();
        this.deferrable = unit.isUnawaited()
                && work.messages().isEmpty()
                && work.acknowledgements().stream().noneMatch(EngineDelivery::holdsBackOthers);
        this.sessionChanges = unit.sessionChanges();
        int bytes = entryBytes(work.messages(), work.acknowledgements().size()) + Draft.consumedBytes(work.consumed());
        for (SessionChange change : sessionChanges) {
            bytes += change.sizeBytes();
        }
        this.ticket = unit.ticket();
        this.entryBytes = bytes + (ticket == null ? 0 : TicketDecider.ENTRY_BYTES);
    }

    static int entryBytes(List<EncodedMessage> messages, int acknowledgements) {
        int bytes = 64 + 8 * acknowledgements;
        for (EncodedMessage message : messages) {
            bytes += message.entryBytes();
        }
        return bytes;
    }

    /**
     * Records that the work unit is in the commit being built, and answers the sender now if it does not wait for
     * storage. Called by the committer thread.
     */
    void admitted(int messagesInDraft) {
        if (answeredAtAdmission) {
            admittedMessages = messagesInDraft;
            settle(new CommitOutcome.Admitted(messagesInDraft));
        }
    }

    /** AMQP and MQTT consumers do not wait for their acknowledgements. */
    @Override
    protected boolean hasWaitingCaller() {
        return work.messages().isEmpty() && !work.acknowledgements().isEmpty()
                ? !work.acknowledgements().get(0).isRemote()
                : !answeredAtAdmission && !deferrable;
    }

    @Override
    protected boolean isDeferrable() {
        return deferrable;
    }

    @Override
    protected int lostMessages() {
        int lost = admittedMessages;
        admittedMessages = 0;
        return lost;
    }

    @Override
    public int entryBytes() {
        return entryBytes;
    }

    @Override
    protected int intakeKib() {
        return work.messages().isEmpty() ? 0 : 1 + entryBytes / 1024;
    }

    @Override
    protected long uploadedBytes() {
        return uploadedBytes(work.messages());
    }

    static long uploadedBytes(List<EncodedMessage> messages) {
        return messages.isEmpty() || messages.get(0).upload() == null
                ? 0
                : messages.stream()
                        .mapToLong(message -> message.content().length)
                        .sum();
    }

    @Override
    protected void onSettled(CommitOutcome outcome) {
        boolean admitted = outcome instanceof CommitOutcome.Admitted;
        if (!isAnsweredEarly()) {
            work.settled(outcome);
        } else if (!admitted) {
            work.recorder().lost(outcome);
        }
        if (!admitted) {
            onDraftFinished();
        }
    }

    @Override
    protected void onDraftFinished() {
        if (!isDecided) {
            isDecided = true;
            onDecided.run();
            if (send != null) {
                send.finish();
            }
        }
    }

    @Override
    protected boolean decide(Draft draft) {
        if (ticket != null && TicketDecider.isCancelled(ticket, draft)) {
            settle(TicketDecider.CANCELLED);
            return true;
        }
        List<AckRef> acks = acceptor.effectiveAcks(work.acknowledgements(), draft);
        PublishAcceptor.Plan plan = acceptor.plan(this, work, acks, draft);
        List<RoutingDecision> planned = plan.accepted();
        if (planned == null) {
            return plan.isDecided();
        }
        long firstMsgId = 0;
        int stored = 0;
        int discarded = 0;
        for (RoutingDecision next : planned) {
            if (next instanceof RoutingDecision.Accepted accepted) {
                MessageSlot slot = acceptor.place(acceptor.buildSlot(accepted, draft), draft);
                firstMsgId = firstMsgId == 0 ? slot.msgId() : firstMsgId;
                stored++;
                discarded += accepted.isDiscardedByQueue() ? 1 : 0;
                if (send != null && !isAnsweredEarly()) {
                    send.admitted(slot.placements());
                }
                draft.history().sent(slot.msgId(), accepted, work.publisher());
                draft.subjects().applyDeletion(accepted.message().message(), draft);
                if (accepted.publisher() != null) {
                    draft.acceptSequence(accepted.publisher());
                }
            } else if (next instanceof RoutingDecision.Duplicate duplicate) {
                draft.addDuplicate(duplicate);
                draft.history().duplicate(duplicate, work.publisher());
            }
        }
        acks.forEach(ack -> acknowledge(ack, draft));
        draft.consumed().addAll(work.consumed());
        if (!acks.isEmpty()) {
            work.acknowledgements().forEach(delivery -> draft.history().attempt(delivery, Outcome.ACKNOWLEDGED));
        }
        sessionChanges.forEach(change -> draft.addEffect(new Effect.SessionChanged(change)));
        if (ticket != null) {
            TicketDecider.commit(ticket, draft);
        }
        draft.include(this, stored == 0 ? Outcomes.DONE : new Stored(firstMsgId, stored, discarded));
        admitted(stored);
        return true;
    }

    private static void acknowledge(AckRef ack, Draft draft) {
        // A last-value queue may already have replaced the message in this commit.
        if (!draft.isRemoved(ack)) {
            draft.remove(ack, Removal.ACKNOWLEDGED);
        }
    }
}
