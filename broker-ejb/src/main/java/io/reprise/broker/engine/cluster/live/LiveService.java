package io.reprise.broker.engine.cluster.live;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.LinkHandler;
import io.reprise.broker.engine.cluster.LinkService;
import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.model.spi.BrokerSpi;
import java.time.InstantSource;

/** Carries a VPN's live subscriptions (those without a queue), retained messages and direct messages between cluster nodes. */
public record LiveService(InstantSource clock) implements LinkService {

    @Override
    public ServiceId id() {
        return ServiceId.LIVE;
    }

    @Override
    public LinkHandler atOwner(Link link, BrokerSpi local) {
        return new LiveOwner(link, local);
    }

    @Override
    public LinkHandler atCaller(Link link) {
        return new LinkedStreams(link, clock);
    }
}
