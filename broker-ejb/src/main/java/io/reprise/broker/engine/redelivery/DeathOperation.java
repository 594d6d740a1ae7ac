package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.Operation;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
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
final class DeathOperation extends Operation {
    private final DeadLetters deadLetters;
    private final EndpointDispatch seizedFrom;
    private final List<MessageSlot> messages;
    private final DeathReason reason;
    private final int failureBytes;
    /**
     * The messages that could be neither moved nor deleted. The committer writes the list, and reads it when the
     * operation is settled.
     */
    private final List<MessageSlot> held = new ArrayList<>();

    DeathOperation(EndpointDispatch seizedFrom, List<MessageSlot> messages, DeathReason reason, VpnCore core) {
        super(core.timeoutMillis());
        this.deadLetters = new DeadLetters(core);
        this.seizedFrom = seizedFrom;
        this.messages = messages;
        this.reason = reason;
        this.failureBytes = messages.stream()
                .mapToInt(seizedFrom.failures()::maxStoredBytes)
                .sum();
    }

    @Override
    public int entryBytes() {
        return 64 + Draft.moveBytes(messages) + failureBytes;
    }

    /**
     * Holds messages that are exhausted or expired. Messages chosen by overflow or by an administrator become available
     * again.
     */
    private void stay() {
        if (reason == DeathReason.REDELIVERY || (reason == DeathReason.TTL && !isExpirySuspended())) {
            deadLetters.hold(seizedFrom, held, reason);
        } else {
            seizedFrom.seizures().restore(held.stream().map(MessageSlot::msgId).toList());
        }
    }

    /** The endpoint may have stopped respecting time to live since the messages were found expired. */
    private boolean isExpirySuspended() {
        return reason == DeathReason.TTL && !seizedFrom.config().settings().respectTtlEnabled();
    }

    @Override
    protected void settled(CommitOutcome how) {
        if (how instanceof CommitOutcome.Rejected) {
            seizedFrom
                    .seizures()
                    .restore(messages.stream().map(MessageSlot::msgId).toList());
        } else if (how instanceof CommitOutcome.Stored) {
            stay();
        }
    }

    @Override
    protected boolean decide(Draft draft) {
        int gone = 0;
        for (MessageSlot slot : messages) {
            AckRef ref = seizedFrom.ref(slot.msgId(), slot.sizeBytes());
            if (!seizedFrom.seizures().isSeized(slot.msgId()) || !draft.isThere(ref)) {
                continue;
            }
            int deliveries = seizedFrom.attempts(slot.msgId());
            if (!isExpirySuspended() && deadLetters.die(ref, slot, reason, deliveries, seizedFrom.failures(), draft)) {
                gone++;
            } else {
                held.add(slot);
            }
        }
        draft.include(this, new Stored(0, gone));
        return true;
    }
}
