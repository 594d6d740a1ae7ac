package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.delivery.Delivery;

/**
 * Checks that exactly the presented deliveries count, that the counts survive faults, and that the delivery limit is
 * enforced.
 */
final class DeliveryCounts implements Invariant {
    @Override
    public void checkDelivery(World world, Client client, ExpectedCopy copy, Delivery delivery) {
        int attempts = delivery.deliveryCount() - 1;
        checkCount(copy, attempts);
        Violation.check(
                !copy.endpoint.policy().isExhausted(attempts),
                "delivery limit",
                "%s after %d attempts",
                copy,
                attempts);
    }

    @Override
    public void checkIdle(World world) {
        world.ledger.endpoints().stream()
                .flatMap(endpoint -> endpoint.copies.stream())
                .filter(copy -> copy.view != null && !copy.isTaken() && !copy.awaitsReplay())
                .forEach(copy -> checkCount(copy, copy.view.deliveryCount()));
    }

    private static void checkCount(ExpectedCopy copy, int attempts) {
        Violation.check(
                attempts >= copy.minAttempts && attempts <= copy.maxAttempts,
                "delivery count",
                "%s has %d counted attempts, expected %d to %d",
                copy,
                attempts,
                copy.minAttempts,
                copy.maxAttempts);
    }
}
