package io.reprise.broker.model.consumer;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;

/**
 * Stores the settlements of a {@link Receiver}. See {@link io.reprise.broker.model.vpn.MessageVpn} for the outcomes.
 *
 * @deprecated Still works, but gets no new operations. Consume with Jakarta Messaging or another protocol.
 */
@Deprecated
public interface Settler {
    PendingOutcome submit(WorkUnit unit);

    PendingOutcome fail(Delivery delivery);

    PendingOutcome reject(Delivery delivery);
}
