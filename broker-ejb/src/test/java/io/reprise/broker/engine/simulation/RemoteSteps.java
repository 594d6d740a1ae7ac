package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.spi.consumer.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Steps of remote connections. They act on that of the first remote consumer. */
final class RemoteSteps {
    private RemoteSteps() {}

    /** A client with two links crashes repeatedly, and then waits or settles its probe. */
    static Step drawCrashLoop(RandomChoices choices) {
        List<String> endpoints = List.of(
                choices.endpoints().get(0),
                choices.endpoints().get(choices.endpoints().size() - 1));
        List<Step> steps = new ArrayList<>();
        for (int slot = 0; slot < endpoints.size(); slot++) {
            steps.add(new ConsumerSteps.Stop(slot, ConsumerSteps.StopMode.CLOSE));
            steps.add(new EndpointSteps.Configure(
                    endpoints.get(slot),
                    Map.of("maxRedelivery", choices.pick(2, 3, 20), "redeliveryDelayEnabled", false)));
        }
        steps.add(new SendSteps.Publish(0, false, choices.sends(3)));
        steps.add(new ConsumerSteps.Bind(
                0, endpoints.get(0), Client.Kind.REMOTE, Selection.ALL, 3, choices.node(), false));
        steps.add(new AddLink(1, endpoints.get(1), 3));
        steps.addAll(Collections.nCopies(choices.pick(1, 1, 2, 3, 9, 10), new Reconnect(false)));
        for (int i = 0; i < 3; i++) {
            steps.add(choices.pick(
                    new ConsumerSteps.Settle(0, 0, Outcome.ACCEPT),
                    new TimeSteps.Advance(choices.pick(999, 1_000, 2_000, 8_000), true)));
        }
        return new Step.Series(steps);
    }

    /** Attaches another link. */
    record AddLink(int slot, String endpoint, int credit) implements Step {
        static AddLink draw(RandomChoices choices) {
            return new AddLink(
                    choices.below(RandomChoices.CONSUMER_SLOTS), choices.anyEndpoint(), choices.pick(1, 3, 20));
        }

        @Override
        public void apply(World world) {
            firstRemote(world).ifPresent(first -> {
                ConsumerSteps.Bind same = first.binding.request;
                attach(
                        world,
                        new ConsumerSteps.Bind(
                                slot, endpoint, same.kind(), Selection.ALL, credit, same.node(), same.restricted()),
                        first.connection);
            });
        }
    }

    /**
     * Loses the connection, and attaches the same links to a new one.
     *
     * @param inTransaction whether the first link has accepted its oldest delivery in a transaction
     */
    record Reconnect(boolean inTransaction) implements Step {
        static Reconnect draw(RandomChoices choices) {
            return new Reconnect(choices.percent(30));
        }

        @Override
        public void apply(World world) {
            firstRemote(world).ifPresent(first -> {
                List<RemoteClient> links = first.connection.lose(first.oldest(inTransaction ? 1 : 0));
                links.forEach(link -> ConsumerSteps.close(world, link));
                world.awaitEngine();
                SharedConnection connection = new SharedConnection(first.binding);
                links.forEach(link -> attach(world, link.binding.request, connection));
            });
        }
    }

    /** Drains a link's credit. If the link's own probe is all that holds a message back, the pause must end. */
    record Drain(int slot) implements Step {
        static Drain draw(RandomChoices choices) {
            return new Drain(choices.slot());
        }

        @Override
        public void apply(World world) {
            if (world.clients.get(slot) instanceof RemoteClient link && link.binding.open && link.credit > 0) {
                boolean hasProbe = link.unsettledDeliveries.stream().anyMatch(open -> open.probe);
                boolean mustGetOne = hasProbe && Progress.isOwedMessage(link);
                link.connection.mayHaveTimedOut |= hasProbe;
                int credit = link.credit;
                link.unusedCredit = -1;
                link.receiver().drain(unused -> link.unusedCredit = unused);
                world.runUntilIdle();
                Violation.check(
                        link.unusedCredit == link.credit && (!mustGetOne || link.credit < credit),
                        "drain",
                        "%s returned %d of %d credits",
                        link,
                        link.unusedCredit,
                        credit);
                link.credit = 0;
            }
        }
    }

    private static void attach(World world, ConsumerSteps.Bind request, SharedConnection connection) {
        request.apply(world, "", binding -> new RemoteClient(request.slot(), binding, connection));
    }

    private static Optional<RemoteClient> firstRemote(World world) {
        return RemoteClient.all(world).filter(link -> link.binding.open).findFirst();
    }
}
