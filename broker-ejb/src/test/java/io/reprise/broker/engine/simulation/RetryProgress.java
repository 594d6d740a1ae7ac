package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.delivery.Delivery;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Checks that neither untried messages nor due retries starve while both wait: three of the first follow each of the second. A take that is
 * undone also uses up a turn, and the ledger cannot see it. The rule is therefore checked for a polling client that has its endpoint to itself.
 */
final class RetryProgress implements Invariant {
    private static final int UNTRIED_PER_RETRY = 3;

    private final Map<Client, Turns> turns = new HashMap<>();

    private static final class Turns {
        /** The messages that the client has had, each with the count that a failure gives it. */
        final Map<ExpectedCopy, Integer> delivered = new HashMap<>();

        int untriedOwed;
        int overtakings;

        boolean isRetry(ExpectedCopy copy) {
            return mayYield(copy) && delivered.getOrDefault(copy, -1) == copy.minAttempts;
        }
    }

    static boolean mayYield(ExpectedCopy copy) {
        return copy.mayBeDelayedRetry && !ExclusiveOrder.coversDelays(copy.endpoint);
    }

    private static boolean applies(Client client) {
        EndpointLedger endpoint = client.binding.endpoint;
        return client instanceof PollingClient
                && endpoint.clients().allMatch(other -> other == client)
                && !endpoint.isPartitioned()
                && !endpoint.ordersGroups()
                && endpoint.replay == null
                && endpoint.copies.stream().noneMatch(copy -> copy.voided || copy.mayBeDeadLettered());
    }

    @Override
    public void observe(World world) {
        turns.keySet().removeIf(client -> !applies(client));
    }

    @Override
    public void checkDelivery(World world, Client client, ExpectedCopy copy, Delivery delivery) {
        if (!applies(client)) {
            return;
        }
        Turns own = turns.computeIfAbsent(client, first -> new Turns());
        if (own.isRetry(copy)) {
            Violation.check(
                    own.untriedOwed == 0 || rivals(client, copy).noneMatch(other -> other.maxAttempts == 0),
                    "untried messages starve",
                    "%s got the retry %s out of turn",
                    client,
                    copy);
            own.untriedOwed = UNTRIED_PER_RETRY;
        } else if (!delivery.redelivered()) {
            own.untriedOwed = Math.max(0, own.untriedOwed - 1);
        }
        boolean overtakes = !delivery.redelivered()
                && !delivery.doubted()
                && rivals(client, copy).anyMatch(other -> mayYield(other) && other.precedes(copy));
        own.overtakings = overtakes ? own.overtakings + 1 : 0;
        Violation.check(
                own.overtakings <= UNTRIED_PER_RETRY, "retries starve", "%s got %s in a retry's turn", client, copy);
        own.delivered.put(copy, delivery.deliveryCount());
    }

    private static Stream<ExpectedCopy> rivals(Client client, ExpectedCopy copy) {
        return copy.endpoint.copies.stream()
                .filter(other -> other != copy
                        && other.priority == copy.priority
                        && other.isAvailable()
                        && other.sinceStep < copy.endpoint.ledger.step()
                        && client.binding.selects(other));
    }
}
