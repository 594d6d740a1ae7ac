package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.delivery.Delivery;

/**
 * Checks that a partitioned queue delivers the messages of a key to one session at a time, in order. A failed message
 * blocks later messages with its key.
 */
final class PartitionOrder implements Invariant {
    @Override
    public void checkDelivery(World world, Client client, ExpectedCopy copy, Delivery delivery) {
        if (!copy.endpoint.isPartitioned()) {
            return;
        }
        for (ExpectedCopy other : copy.endpoint.copies) {
            if (other != copy && other.sent.send().key() == copy.sent.send().key()) {
                check(client, copy, other);
            }
        }
    }

    private static void check(Client client, ExpectedCopy copy, ExpectedCopy other) {
        Violation.check(
                (other.voided && other.holder == null)
                        || other.deliveringSessions().allMatch(session -> session == client),
                "key with two sessions",
                "%s got %s while another has %s",
                client,
                copy,
                other);
        Violation.check(
                !ExclusiveOrder.mustPrecede(other, copy),
                "partition order",
                "%s got %s before %s",
                client,
                copy,
                other);
        boolean backsOff = other.minAttempts > 0 && other.notBeforeMillis > copy.endpoint.ledger.nowMillis();
        boolean waits = (backsOff && !other.mayBeDeadLettered()) || !other.preparedBy.isEmpty();
        Violation.check(
                !waits || other.priority != copy.priority || !other.precedes(copy),
                "key did not wait",
                "%s got %s while %s may return",
                client,
                copy,
                other);
    }
}
