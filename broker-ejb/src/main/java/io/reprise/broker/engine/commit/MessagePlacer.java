package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.MessageKeys;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import java.util.Map;

/**
 * Adds messages to a {@link Draft}, with their delivery delays and keys. On a last-value queue, the new message replaces the
 * previous one. Used only by the committer thread.
 */
public final class MessagePlacer {
    private MessagePlacer() {}

    public static MessageSlot place(MessageSlot template, VpnState state, EndpointDirectory directory, Draft draft) {
        MessageKeys keys = template.keys();
        MessageSlot slot =
                draft.place(keys.lastValues().isEmpty() ? template : template.withKeys(keys.withLastValues(Map.of())));
        FirstDelivery.delay(slot, state, directory, draft);
        for (Placement placement : slot.placements()) {
            EndpointConfig endpoint = directory.byId(placement.endpointId());
            if (endpoint != null && endpoint.settings().isLastValueQueue()) {
                replace(endpoint.id(), slot, state, draft);
            } else if (endpoint != null) {
                OverflowControl.placed(endpoint, draft);
            }
        }
        if (!keys.isEmpty()) {
            draft.keys().placed(slot.withKeys(keys), directory);
        }
        return slot;
    }

    private static void replace(long endpointId, MessageSlot newest, VpnState state, Draft draft) {
        EndpointState endpoint = state.endpoint(endpointId);
        if (endpoint == null) {
            return;
        }
        Draft.EndpointDelta added = draft.added(endpointId);
        long previousMsgId = added.lastValueMsgId;
        int previousBytes = added.lastValueBytes;
        if (previousMsgId == 0) {
            boolean postponed = endpoint.replay().state().holdsBack();
            previousMsgId = postponed ? endpoint.firstPostponedMsgId() : endpoint.firstMsgId();
            previousBytes = (int) (postponed ? endpoint.postponedBytes() : endpoint.sizeBytes());
        }
        AckRef replaced = new AckRef(endpointId, endpoint.generationOf(previousMsgId), previousMsgId, previousBytes);
        if (previousMsgId != 0 && !draft.isRemoved(replaced)) {
            draft.remove(replaced, Removal.REPLACED);
        }
        added.lastValueMsgId = newest.msgId();
        added.lastValueBytes = newest.sizeBytes();
    }
}
