package io.reprise.broker.engine.log;

import io.reprise.broker.model.live.SubjectPosition;
import java.util.List;

/** Builds {@link MessageSlot}s, the metadata that a commit stores for each message. */
public final class TestSlots {
    private TestSlots() {}

    /** Returns the slot of a guaranteed, DMQ-eligible message that has not been moved. */
    public static MessageSlot published(
            long msgId,
            String topic,
            int sizeBytes,
            int priority,
            boolean persistent,
            boolean logged,
            long spooledTimeMillis,
            long senderExpirationMillis,
            List<Placement> placements,
            BodyLocation body) {
        return new MessageSlot(
                msgId,
                topic,
                sizeBytes,
                priority,
                persistent,
                logged,
                spooledTimeMillis,
                senderExpirationMillis,
                SubjectPosition.NONE,
                placements,
                body,
                true,
                0,
                false,
                null);
    }
}
