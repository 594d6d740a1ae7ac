package io.reprise.broker.ra.live;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;

/** Changes the snapshots under {@code prices/}. */
public record MirroredPrices(InMemoryBroker broker) {
    public void set(String name, String price, int priority) {
        Message message = Message.to(TopicName.of("prices/" + name))
                .text(price)
                .priority(priority)
                .retained(true)
                .build();
        broker.vpn().commit(WorkUnit.publishing(message)).orThrow();
    }

    public void delete(String name) {
        broker.vpn().live().deleteSnapshot(TopicName.of("prices/" + name));
    }
}
