package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.endpoint.EndpointSettings;

/**
 * Computes the earliest delivery time of a new message: the later of the sender's delivery time and the end of the
 * endpoint's {@code deliveryDelay} [JMS 3.1 §3.4.13]. Used only by the committer thread.
 */
public final class FirstDelivery {
    private FirstDelivery() {}

    /** Records the message's delay on each endpoint where it has one, in the commit that adds the message. */
    static void delay(MessageSlot placed, VpnState state, EndpointDirectory directory, Draft draft) {
        // The sender's delivery time does not apply on a dead message queue.
        boolean deadLettered = placed.deadLetter() != null;
        for (Placement placement : placed.placements()) {
            EndpointConfig endpoint = directory.byId(placement.endpointId());
            EndpointState endpointState = state.endpoint(placement.endpointId());
            if (endpoint != null && endpointState != null) {
                long untilMillis = untilMillis(
                        endpoint.settings(), deadLettered ? 0 : placed.deliveryTimeMillis(), draft.nowMillis());
                if (untilMillis != 0) {
                    draft.delay(endpointState, placed.msgId(), untilMillis);
                }
            }
        }
    }

    /** Returns the earliest delivery time of a new message in epoch milliseconds, or 0 if it is not delayed. */
    public static long untilMillis(EndpointSettings settings, long senderDeliveryTimeMillis, long nowMillis) {
        long untilMillis = Math.max(
                senderDeliveryTimeMillis, nowMillis + settings.deliveryDelay().toMillis());
        return untilMillis > nowMillis ? untilMillis : 0;
    }
}
