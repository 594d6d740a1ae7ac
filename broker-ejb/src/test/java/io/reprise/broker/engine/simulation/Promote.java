package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.VpnSpi;
import java.util.List;
import java.util.Optional;

/**
 * Sends a direct message on a topic that endpoints may subscribe to. They must get a copy, and the replay log gets one
 * only if they do.
 *
 * @param joinsCommit whether a guaranteed message follows, whose commit the copy can join. Otherwise it waits in real time
 */
record Promote(int node, Send send, boolean joinsCommit) implements Step {
    static Promote draw(RandomChoices choices) {
        return new Promote(
                choices.node(), Send.draw(choices).toSubject(choices.pick("t/0", "t/1"), true), choices.percent(80));
    }

    @Override
    public void apply(World world) {
        Transaction copies = new Transaction(world, List.of(send), List.of());
        // A copy that only a selector refuses leaves nothing to wait for, and could be routed during a later step.
        if (!copies.mustBeAccepted(false)
                || world.ledger.endpoints().stream()
                        .anyMatch(endpoint -> !endpoint.settings.selector().isEmpty())) {
            return;
        }
        Ledger ledger = world.ledger;
        long commitNo = world.lastCommitNo();
        long nowMillis = ledger.nowMillis();
        VpnSpi vpn = world.connect(node, false).vpn();
        vpn.live().publish(send.message(nowMillis).build());
        ledger.direct.add(new ConfirmedMessage(send, ledger.lastMsgId(), nowMillis, nowMillis, false));
        if (joinsCommit) {
            world.awaitEngine();
            vpn.commit(WorkUnit.publishing(Send.unrouted().build())).orThrow();
        }
        if (ledger.endpoints().stream().anyMatch(endpoint -> endpoint.matches(send))) {
            MessageSlot copy = InMemoryCluster.soon()
                    .pollInSameThread()
                    .until(
                            () -> world.storedAfter(commitNo)
                                    .filter(MessageSlot::direct)
                                    .findFirst(),
                            Optional::isPresent)
                    .orElseThrow();
            copies.committed(new CommitOutcome.Stored(copy.msgId(), 1));
        }
    }
}
