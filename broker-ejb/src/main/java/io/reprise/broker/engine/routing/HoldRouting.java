package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.AdmissionCheck;
import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.redelivery.HoldRelease;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.model.message.Message;
import org.jspecify.annotations.Nullable;

/** Decides whether a new message waits on its endpoint's holding queue (docs/design/DRAIN.md). Used only by the committer thread. */
final class HoldRouting {
    private HoldRouting() {}

    /**
     * Returns null if the message goes to the endpoint. A scheduled one does, because it has no place in the order, except on a last-value
     * queue: there an older held message would replace it.
     */
    static @Nullable EndpointConfig holdingQueue(
            EndpointConfig endpoint, Message message, EndpointDirectory directory, Draft draft) {
        EndpointConfig holding = directory.holdingQueues().of(endpoint);
        return holding == null
                        || (message.deliveryTimeMillis() > draft.nowMillis()
                                && !endpoint.settings().isLastValueQueue())
                        || emptiedInto(holding.id(), directory, draft) != null
                ? null
                : holding;
    }

    /** Lets a message that was prepared during a hold skip the emptied queue. Otherwise overlapping transactions would keep refilling it. */
    static MessageSlot skipEmptied(MessageSlot slot, EndpointDirectory directory, Draft draft) {
        if (!directory.holdingQueues().isAnyReleasing()) {
            return slot;
        }
        return slot.withPlacements(slot.placements().stream()
                .map(placement -> {
                    EndpointConfig endpoint = emptiedInto(placement.endpointId(), directory, draft);
                    return endpoint == null || HoldRelease.needsContent(endpoint)
                            ? placement
                            : AdmissionCheck.placement(
                                    endpoint, 0, slot.priority(), slot.senderExpirationMillis(), draft.nowMillis());
                })
                .toList());
    }

    /** Returns the endpoint to which all the messages of a holding queue have been released; otherwise null. */
    private static @Nullable EndpointConfig emptiedInto(long holdingId, EndpointDirectory directory, Draft draft) {
        Long endpointId = directory.holdingQueues().releasedTo(holdingId);
        EndpointState held = draft.state().endpoint(holdingId);
        return endpointId != null && held != null && held.messages() == 0 ? directory.byId(endpointId) : null;
    }
}
