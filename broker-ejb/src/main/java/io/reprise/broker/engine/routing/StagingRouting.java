package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.AdmissionCheck;
import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.redelivery.StagingRelease;
import io.reprise.broker.engine.state.EndpointState;
import org.jspecify.annotations.Nullable;

/** Decides whether a new message waits on its endpoint's staging queue (docs/design/DRAIN.md). Used only by the committer thread. */
final class StagingRouting {
    private StagingRouting() {}

    /**
     * Returns null if the message goes to the endpoint. A scheduled one does, because it has no place in the order, except on a last-value
     * queue: there an older staged message would replace it.
     */
    static @Nullable EndpointConfig stagingQueue(
            EndpointConfig endpoint, long deliveryTimeMillis, EndpointDirectory directory, Draft draft) {
        EndpointConfig staging = directory.stagingQueues().of(endpoint);
        return staging == null
                        || (deliveryTimeMillis > draft.nowMillis()
                                && !endpoint.settings().isLastValueQueue())
                        || emptiedInto(staging.id(), directory, draft) != null
                ? null
                : staging;
    }

    /**
     * Applies the holds as they are at a message's commit, which for a prepared message is later than its routing. The message joins a
     * staging queue so that it overtakes nothing. It skips an emptied one, which overlapping transactions would otherwise keep refilling.
     */
    static MessageSlot atCommit(MessageSlot slot, EndpointDirectory directory, Draft draft) {
        if (directory.stagingQueues().isEmpty()) {
            return slot;
        }
        return slot.withPlacements(slot.placements().stream()
                .map(placement -> {
                    EndpointConfig target = otherTarget(slot, placement.endpointId(), directory, draft);
                    return target == null
                            ? placement
                            : AdmissionCheck.placement(
                                    target, 0, slot.priority(), slot.senderExpirationMillis(), draft.nowMillis());
                })
                .toList());
    }

    /** Returns null if the message stays where it was routed. */
    private static @Nullable EndpointConfig otherTarget(
            MessageSlot slot, long routedId, EndpointDirectory directory, Draft draft) {
        EndpointConfig released = emptiedInto(routedId, directory, draft);
        if (released != null) {
            return StagingRelease.needsContent(released) ? null : released;
        }
        EndpointConfig routed = directory.byId(routedId);
        return routed == null ? null : stagingQueue(routed, slot.deliveryTimeMillis(), directory, draft);
    }

    /** Returns the endpoint to which all the messages of a staging queue have been released; otherwise null. */
    private static @Nullable EndpointConfig emptiedInto(long stagingId, EndpointDirectory directory, Draft draft) {
        Long endpointId = directory.stagingQueues().releasedTo(stagingId);
        EndpointState staged = draft.state().endpoint(stagingId);
        return endpointId != null && staged != null && staged.messages() == 0 && !draft.added(stagingId).placed
                ? directory.byId(endpointId)
                : null;
    }
}
