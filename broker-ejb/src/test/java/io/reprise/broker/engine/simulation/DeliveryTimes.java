package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.delivery.Delivery;

/** Checks that no message is delivered before its delivery time, during its back-off, or after its expiry. */
final class DeliveryTimes implements Invariant {
    @Override
    public void checkDelivery(World world, Client client, ExpectedCopy copy, Delivery delivery) {
        long earlyMillis = copy.notBeforeMillis - world.ledger.nowMillis();
        Violation.check(
                earlyMillis <= 0,
                copy.replayed ? "replayed early" : "delivered early",
                "%s got %s %d ms early",
                client,
                copy,
                earlyMillis);
        Violation.check(!copy.isExpired(), "delivered after expiry", "%s got %s", client, copy);
    }
}
