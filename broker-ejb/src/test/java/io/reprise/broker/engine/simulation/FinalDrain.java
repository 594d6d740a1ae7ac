package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.management.MessageState;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The last step of every trace. It removes all restrictions and consumes every message, to detect messages that are
 * permanently stuck.
 */
final class FinalDrain implements Step {
    private static final int MAX_ROUNDS = 300;
    private static final Map<String, ?> OPEN =
            Map.of("egressEnabled", true, "ingressEnabled", true, "maxDeliveredUnackedMsgsPerFlow", 1_000);

    private long startMillis;

    @Override
    public void apply(World world) {
        startMillis = world.ledger.nowMillis();
        world.clients.values().forEach(Client::revokeCredit);
        world.awaitEngine();
        List.copyOf(world.clients.values()).forEach(client -> ConsumerSteps.close(world, client));
    }

    /** Does the next round, and returns false once everything is consumed. */
    boolean advance(World world) {
        world.ledger.beginStep();
        if (!world.branches.isEmpty()) {
            // A round of its own, because a closed consumer can dead-letter a message that a branch would replace.
            List.copyOf(world.branches.keySet()).forEach(branch -> new SendSteps.Decide(branch, 0, true).apply(world));
            return true;
        }
        List<EndpointLedger> owing = world.ledger.endpoints().stream()
                .filter(endpoint -> !endpoint.copies.isEmpty() || endpoint.replay != null)
                .toList();
        Violation.check(
                world.ledger.nowMillis() - startMillis < MAX_ROUNDS * 1_000L,
                "stuck at the end",
                "%s",
                owing.stream()
                        .map(endpoint -> endpoint.name + " owes " + endpoint.copies)
                        .toList());
        Optional<EndpointLedger> keeping = owing.stream()
                .filter(endpoint -> endpoint.copies.stream()
                        .anyMatch(copy -> copy.isKeptAfterRejection() && copy.isListedAs(MessageState.HELD)))
                .findFirst();
        if (world.clients.isEmpty()) {
            bindAll(world);
        } else if (keeping.isPresent()
                && world.clients.values().stream().allMatch(client -> client.unsettledDeliveries.isEmpty())) {
            // Only an operator removes a dead letter that a bean has rejected.
            new EndpointSteps.MessageAction(keeping.get().name, Selection.ALL, false).apply(world);
        } else if (world.clients.values().stream().allMatch(client -> client.unsettledDeliveries.isEmpty())) {
            new TimeSteps.Advance(owing.stream().anyMatch(endpoint -> endpoint.replay != null) ? 1_000 : 5_000, true)
                    .apply(world);
        } else {
            world.clients.keySet().forEach(slot -> new SendSteps.Commit(slot, 1_000, List.of()).apply(world));
        }
        return !owing.isEmpty();
    }

    private static void bindAll(World world) {
        // A streamed message can exceed the whole quota, and would then be held for ever.
        new EndpointSteps.Configure(Ledger.DEAD, Map.of("maxMsgSpoolUsage", 5_000)).apply(world);
        for (EndpointLedger endpoint : world.ledger.endpoints()) {
            new EndpointSteps.Configure(endpoint.name, OPEN).apply(world);
            new ConsumerSteps.Bind(
                            world.clients.size(), endpoint.name, Client.Kind.PUSHED, Selection.ALL, 10_000, 0, false)
                    .apply(world);
        }
    }

    @Override
    public String toString() {
        return "FinalDrain";
    }
}
