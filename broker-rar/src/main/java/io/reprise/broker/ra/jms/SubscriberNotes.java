package io.reprise.broker.ra.jms;

import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.transfer.SubscriberText;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Broker;

/** Tells the engine how durable subscribers wrote their subscriptions, for a move back to Artemis (docs/design/DRAIN.md). Thread-safe. */
public record SubscriberNotes(BrokerSpi broker, String vpnName) {
    /** Call it after the bind, so that a refused subscriber changes nothing. Blocks, and closes the flow if it fails. */
    public void note(ConsumerFlow flow, String subscription, TopicFilter topic, String selector, SubscriberText text) {
        if (!vpnName.equals(Broker.DEFAULT_VPN)) {
            return;
        }
        try {
            broker.routing().transfers(vpnName).noteSubscriber(subscription, topic, selector, text);
        } catch (RuntimeException e) {
            flow.close();
            throw e;
        }
    }
}
