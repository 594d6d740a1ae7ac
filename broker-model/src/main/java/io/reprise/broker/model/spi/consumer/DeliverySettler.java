package io.reprise.broker.model.spi.consumer;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;

/** Stores settlements. No method waits for the outcome. Thread-safe. */
public interface DeliverySettler {

    /** Stores the work unit in the VPN's next commit. One thread's units are committed in the order of its calls. */
    PendingOutcome submit(WorkUnit unit);

    /**
     * Applies {@link DeliveryAction#FAIL}, and reports when the count is stored.
     *
     * @return {@code Stored}, with one message if it was dead-lettered; {@code Rejected} if the count could not be
     *     stored, in which case the message is still offered again. {@code Stored} at once if there is nothing to
     *     count, or if its acknowledgement is being committed
     */
    PendingOutcome fail(Delivery delivery);

    /** Dead-letters the message now, as after its last attempt. If that is impossible, the effect is that of {@link #fail}. */
    PendingOutcome reject(Delivery delivery);
}
