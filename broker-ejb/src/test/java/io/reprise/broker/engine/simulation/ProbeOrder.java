package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.delivery.Delivery;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Checks that among the links that wait to send a probe, the message with the most strikes goes first. */
final class ProbeOrder implements Invariant {
    /** The message with which each link waited after the previous step. */
    private final Map<RemoteClient, ExpectedCopy> waiting = new HashMap<>();

    @Override
    public void checkIdle(World world) {
        waiting.clear();
        RemoteClient.all(world).forEach(link -> nextProbe(link).ifPresent(copy -> waiting.put(link, copy)));
    }

    @Override
    public void checkDelivery(World world, Client client, ExpectedCopy copy, Delivery delivery) {
        if (client instanceof RemoteClient link
                && !link.connection.mayHaveTimedOut
                && link.connection.openDeliveries().findAny().isEmpty()) {
            for (RemoteClient other : link.connection.links) {
                nextProbe(other)
                        .filter(next -> other != link && next == waiting.get(other))
                        .ifPresent(next -> Violation.check(
                                next.minStrikes <= copy.maxStrikes,
                                "probe order",
                                "%s went before %s, which has %d strikes",
                                copy,
                                next,
                                next.minStrikes));
            }
        }
    }

    /** Returns the link's next message, if the guarantees determine it and it needs a probe. */
    private static Optional<ExpectedCopy> nextProbe(RemoteClient link) {
        EndpointLedger endpoint = link.binding.endpoint;
        if (!endpoint.isExclusive()
                || endpoint.ordersGroups()
                || endpoint.replay != null
                || endpoint.policy().maxDeliveries() == 0
                || !Progress.isOwedMessage(link)) {
            return Optional.empty();
        }
        return endpoint.copies.stream()
                .filter(copy -> !copy.isTaken()
                        && link.binding.selects(copy)
                        && copy.notBeforeMillis <= endpoint.ledger.nowMillis())
                .min(Comparator.<ExpectedCopy>comparingInt(copy -> -copy.priority)
                        .thenComparing(ExpectedCopy.POSITION))
                .filter(copy -> copy.isAvailable() && copy.doubted && !RetryProgress.mayYield(copy));
    }
}
