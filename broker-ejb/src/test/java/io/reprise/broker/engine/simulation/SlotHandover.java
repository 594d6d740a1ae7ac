package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.store.InMemorySlots;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.vpn.Broker;
import java.util.List;

/**
 * Hands the VPN over while a consumer's database transaction has written its slot and not ended. The invariants are also checked before
 * that transaction ends, when its messages must be held, and all others delivered unless they would overtake them.
 *
 * @param distance the new owner, counted from the current one
 */
record SlotHandover(int slot, int acks, List<Send> sends, int distance, boolean commits) implements Step {
    /** A handover waits only for deliveries, so the consumer is offered some first, and bound if necessary. */
    static List<Step> draw(RandomChoices choices) {
        int slot = choices.slot();
        Client.Kind kind = choices.pick(Client.Kind.POLLING, Client.Kind.PUSHED, Client.Kind.BATCHING);
        return List.of(
                new SendSteps.Publish(choices.node(), false, choices.sends(3)),
                new ConsumerSteps.Bind(slot, choices.endpoint(), kind, Selection.ALL, 3, choices.node(), false),
                new ConsumerSteps.Credit(slot, 3),
                new SlotHandover(
                        slot,
                        choices.pick(1, 1, 2),
                        choices.sends(choices.below(3)),
                        1 + choices.below(ThreeNodes.SIZE - 1),
                        choices.percent(50)));
    }

    @Override
    public void apply(World world) {
        world.onClient(slot, client -> {
            List<OpenDelivery> held = client.oldest(acks);
            if (client.isRemote() || held.stream().anyMatch(OpenDelivery::isVoid)) {
                return;
            }
            Transaction work = new Transaction(world, sends, held);
            if (work.mustBeAccepted(false)) {
                run(world, client.binding.request.node(), work, held);
            }
        });
    }

    private void run(World world, int node, Transaction work, List<OpenDelivery> held) {
        InMemorySlots table = world.deployment.store().slotTable();
        SlotLease lease = world.deployment.broker(node).vpn(Broker.DEFAULT_VPN).leaseSlot(work.unit);
        Violation.check(table.write(lease), "fence", "%s could not write its slot", this);
        work.prepared();

        int successor = (world.deployment.ownerNode() + distance) % ThreeNodes.SIZE;
        new Inject(Deployment.Fault.HANDOVER, successor).apply(world);
        Violation.check(world.deployment.isOwner(successor), "handover", "node %d is not the owner", successor);
        SlotCommit.checkWhileLocked(world, held);

        if (commits) {
            table.commit(lease);
        } else {
            table.rollBack(lease);
        }
        CommitOutcome outcome = SlotCommit.complete(world, node, lease);
        boolean expected =
                commits ? outcome instanceof CommitOutcome.Stored : outcome instanceof CommitOutcome.Rejected;
        Violation.check(expected, "outcome of a slot", "%s gave %s", this, outcome);
        if (commits) {
            work.committed(outcome.orThrow());
        } else {
            work.rolledBack();
        }
    }
}
