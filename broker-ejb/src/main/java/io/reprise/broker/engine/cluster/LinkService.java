package io.reprise.broker.engine.cluster;

import io.reprise.broker.model.spi.BrokerSpi;

/** Creates a service's handlers for each new {@link Link}. Neither method may block or send. */
public interface LinkService {
    ServiceId id();

    /** @param local this node's engine, without routing */
    LinkHandler atOwner(Link link, BrokerSpi local);

    default LinkHandler atCaller(Link link) {
        return LinkHandler.NONE;
    }
}
