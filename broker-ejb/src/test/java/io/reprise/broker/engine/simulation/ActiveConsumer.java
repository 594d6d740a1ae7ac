package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.delivery.Delivery;

/**
 * Checks that only an active flow receives messages, within its selector and its limit of unacknowledged messages. A
 * flow that loses its permission must be ended.
 */
final class ActiveConsumer implements Invariant {
    @Override
    public void checkDelivery(World world, Client client, ExpectedCopy copy, Delivery delivery) {
        Binding binding = client.binding;
        // A revoked flow may receive until the broker ends it, which happens within the step.
        Violation.check(
                copy.endpoint.activeBindings().contains(binding)
                        || (binding.isRevoked() && binding.endedStep == world.ledger.step()),
                "inactive consumer",
                "%s got %s",
                client,
                copy);
        Violation.check(binding.selects(copy), "selector", "%s got %s", client, copy);
        Violation.check(binding.remainingCapacity() > 0, "unacknowledged limit", "%s got %s", client, copy);
    }

    @Override
    public void checkIdle(World world) {
        for (Client client : world.clients.values()) {
            Violation.check(
                    !client.binding.open || !client.binding.isRevoked(),
                    "revoked consumer",
                    "%s is still bound",
                    client);
        }
    }
}
