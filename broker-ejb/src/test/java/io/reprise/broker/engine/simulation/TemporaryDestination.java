package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;

/**
 * One owner's handle on something temporary.
 *
 * @param topic where to send to it
 * @param numbers the messages that it must hold, in order. The owners of a shared subscription have the same list
 */
record TemporaryDestination(
        int slot, int node, Kind kind, TemporaryEndpoint handle, String topic, List<Integer> numbers) {
    enum Kind {
        QUEUE,
        TOPIC,
        SUBSCRIPTION,
        SHARED_SUBSCRIPTION;

        /** Whether {@link World#USER} creates it, and the access rules keep it private. */
        boolean isPrivate() {
            return this == QUEUE || this == TOPIC;
        }
    }

    /** Records that the handle no longer keeps the destination alive. */
    void ended(World world) {
        world.temporaries.remove(slot);
        world.endedTemporaries.add(this);
    }

    Message message(int number) {
        return Message.to(TopicName.of(topic)).property(Send.NUMBER, number).build();
    }

    @Override
    public String toString() {
        return "temporary " + kind + " " + slot;
    }
}
