package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.MessageVpn;
import java.util.List;

/**
 * A temporary queue of {@link World#USER}.
 *
 * @param numbers the messages that it must hold, in order
 */
record TemporaryQueue(int slot, int node, TemporaryEndpoint handle, List<Integer> numbers) {
    String name() {
        return handle.name();
    }

    /** Records that the queue must no longer exist. */
    void ended(World world) {
        world.temporaryQueues.remove(slot);
        world.endedTemporaryQueues.add(this);
    }

    /** Sends as another user, which the access rules must always allow. */
    CommitOutcome send(World world, int fromNode, int number) {
        Message message = Message.to(TopicName.of(TopicName.QUEUE_PREFIX + name()))
                .property(Send.NUMBER, number)
                .build();
        return asOtherUser(world, fromNode).commit(WorkUnit.publishing(message));
    }

    static MessageVpn asOtherUser(World world, int node) {
        return world.deployment.broker(node).vpn(Broker.DEFAULT_VPN, World.OTHER_IDENTITY);
    }

    @Override
    public String toString() {
        return "temporary queue " + slot;
    }
}
