package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.spi.consumer.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Fails a consumer's oldest delivery again and again, and checks that the broker slows the consumer down (docs/redelivery.md). The other
 * invariants check that the pause changes neither order nor counts, and that it ends in time.
 */
record FailRepeatedly(int slot, int times) implements Step {
    static final int FIRST_PAUSED_ATTEMPT = 10;

    /** Returns the pause after a failed attempt. */
    static long pauseMillis(int attempt) {
        return attempt < FIRST_PAUSED_ATTEMPT
                ? 0
                : Math.min(3_000, 10L << Math.min(attempt - FIRST_PAUSED_ATTEMPT, 10));
    }

    /** Sets up a consumer with one message at a time, and takes it through its first pauses. */
    static Step draw(RandomChoices choices) {
        int slot = choices.slot();
        String endpoint = choices.endpoint();
        List<Step> steps = new ArrayList<>(List.of(
                new ConsumerSteps.Stop(slot, ConsumerSteps.StopMode.CLOSE),
                new EndpointSteps.Configure(
                        endpoint, Map.of("maxRedelivery", choices.pick(0, 0, 12), "redeliveryDelayEnabled", false)),
                new SendSteps.Publish(0, false, choices.sends(2)),
                new ConsumerSteps.Bind(
                        slot, endpoint, choices.pick(Client.Kind.values()), Selection.ALL, 1, choices.node(), false),
                new FailRepeatedly(slot, FIRST_PAUSED_ATTEMPT)));
        for (int i = choices.below(3); i > 0; i--) {
            steps.add(new TimeSteps.Advance(choices.pick(9, 10, 20, 40), false));
            steps.add(new FailRepeatedly(slot, 1));
        }
        return new Step.Series(steps);
    }

    @Override
    public void apply(World world) {
        world.onClient(slot, client -> {
            ExpectedCopy previous = null;
            for (int i = 0; i < times && !client.unsettledDeliveries.isEmpty(); i++) {
                OpenDelivery failing = client.unsettledDeliveries.get(0);
                boolean mustPause = failing.copy == previous && causesPause(failing);
                previous = failing.copy;
                new ConsumerSteps.Settle(slot, 0, Outcome.FAIL).apply(world);
                client.addCredit(1);
                world.checkWithinStep.run();
                Violation.check(
                        !mustPause || !failing.copy.present || client.unsettledDeliveries.isEmpty(),
                        "no pause after failures",
                        "%s went on at once after attempt %d of %s",
                        client,
                        failing.delivery.deliveryCount(),
                        failing.copy);
            }
        });
    }

    /** A receive that does not wait ends the pause of all consumers with its name. */
    private static boolean causesPause(OpenDelivery failing) {
        Client client = failing.client;
        EndpointLedger endpoint = failing.copy.endpoint;
        return failing.delivery.deliveryCount() >= FIRST_PAUSED_ATTEMPT
                && !failing.isVoid()
                && !failing.batched
                && client.credit == 0
                && client.unsettledDeliveries.size() == 1
                && !endpoint.settings.redeliveryDelayEnabled()
                && endpoint.clients()
                        .noneMatch(other -> other instanceof PollingClient
                                && other.binding.request.slot() == client.binding.request.slot());
    }
}
