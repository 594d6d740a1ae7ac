package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.consumer.Outcome;
import java.util.List;
import java.util.Set;

/** Injects a fault. The consumers and subscribers that it ends start again afterwards. */
record Inject(Deployment.Fault fault, int node) implements Step {
    static Inject draw(RandomChoices choices) {
        return new Inject(choices.pick(Deployment.Fault.values()), choices.node());
    }

    @Override
    public void apply(World world) {
        List<Client> ended = world.clients.values().stream()
                .filter(client -> world.deployment.disrupts(fault, node, client.binding.request.node()))
                .toList();
        List<LiveSteps.Recover> recoveries = world.subscribers.values().stream()
                .filter(subscriber -> world.deployment.disrupts(fault, node, subscriber.request.node()))
                .map(subscriber -> new LiveSteps.Recover(subscriber.request.slot()))
                .toList();
        List.copyOf(world.temporaries.values()).stream()
                .filter(temporary -> world.deployment.disrupts(fault, node, temporary.node()))
                .forEach(temporary -> temporary.ended(world));
        world.locks.values().forEach(lock -> lock.mustBeLost |= world.deployment.disrupts(fault, node, lock.node));
        if (world.deployment.isOwner(node) && (fault == Deployment.Fault.CRASH || fault == Deployment.Fault.FREEZE)) {
            world.ledger.direct.stream().skip(world.ledger.flushedDirect).forEach(world.ledger.unflushedAtCrash::add);
        }
        if (fault == Deployment.Fault.HANDOVER) {
            finishDeliveries(world, ended);
        }
        List<OpenDelivery> lost = ended.stream()
                .flatMap(client -> client.unsettledDeliveries.stream())
                .toList();
        List<OpenDelivery> running = lost.stream()
                .filter(held -> !held.isVoid() && !held.client.isRemote())
                .toList();
        lost.forEach(held -> recordLoss(world, held));
        for (EndpointLedger endpoint : world.ledger.endpoints()) {
            endpoint.mayHaveSuspectMessages = true;
            endpoint.copies.forEach(ExpectedCopy::loseCountsInMemory);
            if (endpoint.replay != null) {
                endpoint.replay.setAside.forEach(ExpectedCopy::loseCountsInMemory);
            }
        }

        world.deployment.inject(fault, node);
        InMemoryCluster.soon()
                .pollInSameThread()
                .until(() -> ended.stream()
                        .allMatch(client -> !client.binding.open
                                || client.binding.flow.end().isPresent()));
        // A fenced node returns to standby only after a delay, which uses real time instead of the simulated clock.
        world.threads.runRetries();
        world.awaitEngine();

        world.locks.values().forEach(LockSteps.Held::checkNotified);
        running.forEach(held -> SendSteps.commitExpectingRejection(
                world, held.client, List.of(held), rejections(), "lost delivery committed"));
        ended.forEach(client -> ConsumerSteps.close(world, client));
        world.awaitEngine();
        ended.forEach(client -> client.binding.request.apply(world));
        recoveries.forEach(recovery -> recovery.apply(world));
    }

    /** A consumer whose own server was stopped still commits through that server. */
    private Set<ErrorCode> rejections() {
        return fault == Deployment.Fault.CRASH || fault == Deployment.Fault.RESTART
                ? Set.of(ErrorCode.DELIVERY_LOST, ErrorCode.VPN_DOWN)
                : Set.of(ErrorCode.DELIVERY_LOST);
    }

    /** Settles the open deliveries, because a handover would wait for them. */
    private static void finishDeliveries(World world, List<Client> clients) {
        clients.forEach(Client::revokeCredit);
        world.awaitEngine();
        clients.forEach(
                client -> ConsumerSteps.settle(client, List.copyOf(client.unsettledDeliveries), Outcome.RELEASE));
    }

    /** An attempt may go uncounted if it was delivered over a link or in a batch. */
    private static void recordLoss(World world, OpenDelivery held) {
        Client client = held.client;
        if (client.isRemote()) {
            held.copy.doubted |= !held.isVoid();
            held.returned();
        } else if (world.deployment.isOwner(client.binding.request.node()) && !(client instanceof BatchingClient)) {
            held.interrupted();
        } else {
            held.withdrawProvisionalCount();
            held.perhapsFailed();
        }
    }
}
