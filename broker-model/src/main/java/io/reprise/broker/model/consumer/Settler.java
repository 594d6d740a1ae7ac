package io.reprise.broker.model.consumer;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;

/** Stores the settlements of a {@link Receiver}. See {@link io.reprise.broker.model.vpn.MessageVpn} for the outcomes. */
public interface Settler {
    PendingOutcome submit(WorkUnit unit);

    PendingOutcome fail(Delivery delivery);

    PendingOutcome reject(Delivery delivery);
}
