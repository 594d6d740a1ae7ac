package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.delivery.Delivery;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Checks that a queue with group order delivers the messages of a group to one session at a time, in order. */
final class GroupOrder implements Invariant {
    /** The messages that a later one of their group may have started before, which then stays ahead. */
    private final Set<ExpectedCopy> overtakable = new HashSet<>();

    @Override
    public void observe(World world) {
        world.ledger.endpoints().stream()
                .filter(EndpointLedger::ordersGroups)
                .flatMap(endpoint -> endpoint.copies.stream())
                .filter(GroupOrder::mayBeOvertaken)
                .forEach(overtakable::add);
    }

    private static boolean mayBeOvertaken(ExpectedCopy copy) {
        return copy.mayBeDeadLettered()
                || (copy.minAttempts == 0 && copy.endpoint.ledger.nowMillis() < copy.dueMillis)
                || copy.endpoint.bindings.stream().anyMatch(binding -> !binding.selects(copy));
    }

    @Override
    public void checkDelivery(World world, Client client, ExpectedCopy copy, Delivery delivery) {
        if (copy.endpoint.ordersGroups()) {
            observe(world);
            others(copy).forEach(other -> check(client, copy, other));
        }
    }

    private void check(Client client, ExpectedCopy copy, ExpectedCopy other) {
        Violation.check(
                other.holder == null || continues(client, other.holder.client),
                "group with two sessions",
                "%s got %s while another has %s",
                client,
                copy,
                other);
        boolean precedes = other.priority == copy.priority && other.precedes(copy);
        Violation.check(
                !precedes || other.holder != null || overtakable.contains(other),
                "group order",
                "%s got %s before %s",
                client,
                copy,
                other);
    }

    /** A client continues the groups of a consumer that it has closed. */
    private static boolean continues(Client client, Client holder) {
        return holder == client || (!holder.binding.open && !client.binding.waitsFor(holder.binding));
    }

    /** Whether another message of its group justifies that a waiting client does not get this one. */
    static boolean mayWait(Client client, ExpectedCopy copy) {
        return copy.endpoint.ordersGroups()
                && others(copy)
                        .anyMatch(other -> other.holder != null
                                ? other.holder.client != client
                                : !other.preparedBy.isEmpty()
                                        || other.isBackingOff()
                                        || !client.binding.selects(other));
    }

    private static Stream<ExpectedCopy> others(ExpectedCopy copy) {
        return copy.endpoint.copies.stream()
                .filter(other -> other != copy
                        && other.sent.send().key() == copy.sent.send().key());
    }
}
