package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.DraftHistory;
import io.reprise.broker.engine.commit.Operation;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.AttemptsCounted;
import io.reprise.broker.engine.log.Effect.Presented;
import io.reprise.broker.engine.log.HistoryNote.Outcome;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Stored;

/**
 * Ends a delivery without an acknowledgement. Either the attempt failed and is counted, or the application never saw
 * the message and the log's record of the delivery is cleared. The message is then redelivered or dead-lettered.
 */
final class ReturnOperation extends Operation {
    private final DeadLetters deadLetters;
    private final EngineDelivery delivery;
    private final boolean counts;
    private final int failureBytes;

    ReturnOperation(EngineDelivery delivery, boolean counts, VpnCore core) {
        super(core.timeoutMillis());
        this.deadLetters = new DeadLetters(core);
        this.delivery = delivery;
        this.counts = counts;
        this.failureBytes = delivery.failures().maxStoredBytes(delivery.slot());
    }

    @Override
    public int entryBytes() {
        return super.entryBytes() + failureBytes;
    }

    @Override
    protected void onSettled(CommitOutcome outcome) {
        if (outcome instanceof CommitOutcome.Rejected) {
            delivery.returnNotStored(counts && delivery.result().verdict().counts());
        }
    }

    /** Counts the attempt or clears its record in the log, and dead-letters a rejected or exhausted message. */
    @Override
    protected boolean decide(Draft draft) {

        AckRef ref = delivery.ref();
        // If the message returned after a replay and has been delivered again, only that newer attempt counts.
        boolean current = !delivery.wasClaimedAgain() && !hasLaterAttempt(draft);
        int deadLettered = 0;
        if (current && draft.isAcknowledgeable(ref)) {
            noteAttempt(draft.history());
            delivery.result()
                    .strikesAfterLoss()
                    .ifPresent(strikes -> draft.addEffect(
                            new Effect.Doubted(ref.endpointId(), ref.generation(), ref.msgId(), strikes)));
        }
        if (current && draft.isRemovable(ref)) {
            if (!counts) {
                draft.addEffect(new Presented(ref.endpointId(), ref.generation(), ref.msgId(), 0));
            } else if (tryDeadLetter(draft)) {
                deadLettered = 1;
            } else {
                countAttempt(draft);
            }
        } else if (current && draft.isAcknowledgeable(ref)) {
            // A replay has suspended the message's backlog. Record the attempt anyway, because it may be restored.
            draft.addEffect(
                    counts
                            ? new AttemptsCounted(ref.endpointId(), ref.generation(), ref.msgId(), attempts())
                            : new Presented(ref.endpointId(), ref.generation(), ref.msgId(), 0));
        }
        draft.include(this, new Stored(0, deadLettered));
        return true;
    }

    /** A message that was only prefetched and then released has had no attempt. */
    private void noteAttempt(DraftHistory history) {
        if (delivery.result().isRejected()) {
            history.attempt(delivery, Outcome.REJECTED);
        } else if (delivery.isBatched()) {
            history.attempt(delivery, Outcome.BATCH_FAILED);
        } else if (delivery.result().deathReason() == DeathReason.CONSUMER_LOST) {
            history.attempt(delivery, counts ? Outcome.CONNECTION_LOST : Outcome.CONNECTION_LOST_UNCOUNTED);
        } else if (counts && delivery.result().verdict().noted()) {
            history.attempt(delivery, delivery.result().verdict().outcome(Outcome.FAILED));
        }
    }

    /** An administrator's pending action takes precedence, so that a message that is to be moved is not deleted instead. */
    private boolean tryDeadLetter(Draft draft) {
        int deliveries = delivery.deliveryCount();
        DeathReason reason = delivery.result().deathReason();
        return (delivery.result().isRejected() || delivery.policy().isExhausted(attempts()))
                && !delivery.hasPendingAction()
                && !delivery.result().isKeptAfterRejection()
                && !delivery.replayScope().isSerial()
                && deadLetters.deadLetter(
                        delivery.ref(), delivery.slot(), reason, deliveries, delivery.failures(), draft);
    }

    private boolean hasLaterAttempt(Draft draft) {
        AckRef ref = delivery.ref();
        EndpointState endpoint = draft.state().endpoint(ref.endpointId());
        return delivery.isVoided()
                && endpoint != null
                && endpoint.attempts(ref.generation(), ref.msgId()) > delivery.deliveryCount();
    }

    private void countAttempt(Draft draft) {
        AckRef ref = delivery.ref();
        long dueMillis =
                delivery.result().verdict().dueMillis(delivery.policy().backoffMillis(attempts()), draft.nowMillis());
        draft.addEffect(new AttemptsCounted(ref.endpointId(), ref.generation(), ref.msgId(), attempts(), dueMillis));
    }

    /** Returns the message's count after this failure, which an outage leaves unchanged. */
    private int attempts() {
        return delivery.deliveryCount() - (delivery.result().verdict().counts() ? 0 : 1);
    }
}
