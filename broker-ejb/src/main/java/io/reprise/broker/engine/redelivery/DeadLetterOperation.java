package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.Operation;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.failure.RejectedDeadLetters;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import java.util.ArrayList;
import java.util.List;

/**
 * Dead-letters up to 1,000 reserved messages of an endpoint [LOG.md L19]. Each is moved to the dead message queue,
 * deleted or left in place. If the operation is rejected, the reservations are cancelled; if its outcome is unknown,
 * they remain.
 */
final class DeadLetterOperation extends Operation {
    private final VpnCore core;
    private final DeadLetters deadLetters;
    private final EndpointDispatch source;
    private final List<MessageSlot> messages;
    private final DeathReason reason;
    private final int failureBytes;
    /** The messages that could be neither moved nor deleted. Used only by the committer thread. */
    private final List<MessageSlot> unmoved = new ArrayList<>();

    private final List<MessageSlot> kept = new ArrayList<>();

    DeadLetterOperation(EndpointDispatch source, List<MessageSlot> messages, DeathReason reason, VpnCore core) {
        super(core.timeoutMillis());
        this.deadLetters = new DeadLetters(core);
        this.core = core;
        this.source = source;
        this.messages = messages;
        this.reason = reason;
        this.failureBytes =
                messages.stream().mapToInt(source.failures()::maxStoredBytes).sum();
    }

    @Override
    public int entryBytes() {
        return 64 + Draft.moveBytes(messages) + failureBytes;
    }

    /**
     * Withholds exhausted, rejected or expired messages, which a consumer would only find and refuse again. The others are offered again.
     */
    private void holdOrRestoreUnmoved() {
        boolean holds = switch (reason) {
            case REDELIVERY, CONSUMER_LOST, REJECTED -> true;
            case TTL -> source.config().settings().respectTtlEnabled();
            case OVERFLOW, ADMIN -> false;
        };
        if (holds) {
            deadLetters.hold(source, unmoved, reason);
        } else {
            source.reservations()
                    .restore(unmoved.stream().map(MessageSlot::msgId).toList());
        }
    }

    private boolean isSuspended() {
        return switch (reason) {
            // The settings may have changed since the messages were found expired.
            case TTL -> !core.directory().removesExpired(source.config());
            // A replay may have started since the excess was measured, so that the oldest messages are its copies.
            case OVERFLOW -> source.storedSummary().replay().state().holdsBack();
            case REDELIVERY, CONSUMER_LOST, ADMIN, REJECTED -> false;
        };
    }

    @Override
    protected void onSettled(CommitOutcome outcome) {
        if (outcome instanceof CommitOutcome.Rejected) {
            source.reservations()
                    .restore(messages.stream().map(MessageSlot::msgId).toList());
        } else if (outcome instanceof CommitOutcome.Stored) {
            holdOrRestoreUnmoved();
            deadLetters.keepRejected(source, kept);
        }
    }

    @Override
    protected boolean decide(Draft draft) {
        int removed = 0;
        for (MessageSlot slot : messages) {
            AckRef ref = source.ref(slot.msgId(), slot.sizeBytes());
            if (!source.reservations().isReserved(slot.msgId()) || !draft.isRemovable(ref)) {
                continue;
            }
            int deliveries = source.attempts(slot.msgId());
            if (reason == DeathReason.REJECTED && RejectedDeadLetters.keeps(source.config(), slot)) {
                kept.add(slot);
            } else if (!isSuspended()
                    && deadLetters.deadLetter(ref, slot, reason, deliveries, source.failures(), draft)) {
                removed++;
            } else {
                unmoved.add(slot);
            }
        }
        draft.include(this, new Stored(0, removed));
        return true;
    }
}
