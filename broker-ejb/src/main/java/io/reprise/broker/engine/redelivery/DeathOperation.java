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
 * A proposal to take messages off an endpoint that have died there, at most 1,000 an operation [LOG.md L19]: each goes to the
 * dead message queue, or is deleted, or stays: held where it is, but free again if it was only to make room. They were seized before; if the operation is rejected they are free
 * again, and only then.
 */
final class DeathOperation extends Operation {
    private final DeadLetters deadLetters;
    private final EndpointDispatch seizedFrom;
    private final List<MessageSlot> messages;
    private final DeathReason reason;
    private final int failureBytes;
    /** Those that could go nowhere; written by the committer, read by it when the operation is settled. */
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

    /** What has died is held; what was only to make room, or to go as an administrator wished, is as it was. */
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

    /** Messages have died: each moves, is deleted, or is held. */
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
