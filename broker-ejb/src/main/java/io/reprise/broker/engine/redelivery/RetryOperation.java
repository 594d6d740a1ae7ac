package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.Operation;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.management.RetryObstacle;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Retries a batch of reserved dead letters to their source endpoints, at an administrator's request. Messages that
 * cannot be moved stay, and become available again.
 */
final class RetryOperation extends Operation {
    private final DeadLetters deadLetters;
    private final EndpointDispatch source;
    private final List<DeadMessage> messages;
    /** The messages that could not be moved, by id. The commit thread writes it before the operation is settled. */
    private final Map<Long, RetryBlocker> blocked = new LinkedHashMap<>();

    RetryOperation(EndpointDispatch source, List<DeadMessage> messages, VpnCore core) {
        super(core.timeoutMillis());
        this.deadLetters = new DeadLetters(core);
        this.source = source;
        this.messages = messages;
    }

    /** Returns the reasons why messages were not moved. Valid once the operation is stored. */
    Collection<RetryBlocker> blockers() {
        return blocked.values();
    }

    @Override
    public int entryBytes() {
        return 64 + Draft.moveBytes(messages.stream().map(DeadMessage::slot).toList());
    }

    @Override
    protected void onSettled(CommitOutcome outcome) {
        if (outcome instanceof CommitOutcome.Rejected) {
            source.reservations()
                    .restore(messages.stream()
                            .map(message -> message.slot().msgId())
                            .toList());
        } else if (outcome instanceof CommitOutcome.Stored) {
            source.reservations().restore(List.copyOf(blocked.keySet()));
        }
    }

    @Override
    protected boolean decide(Draft draft) {
        int moved = 0;
        for (DeadMessage message : messages) {
            MessageSlot slot = message.slot();
            AckRef ref = source.ref(slot.msgId(), slot.sizeBytes());
            RetryBlocker blocker = source.reservations().isReserved(slot.msgId()) && draft.isRemovable(ref)
                    ? deadLetters.retry(ref, message, draft)
                    : new RetryBlocker(RetryObstacle.NOT_FREE, "the message has been removed");
            if (blocker == null) {
                moved++;
            } else {
                blocked.put(slot.msgId(), blocker);
            }
        }
        draft.include(this, new Stored(0, moved));
        return true;
    }
}
