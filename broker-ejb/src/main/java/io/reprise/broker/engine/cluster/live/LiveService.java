package io.reprise.broker.engine.cluster.live;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.LinkHandler;
import io.reprise.broker.engine.cluster.LinkService;
import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.model.vpn.Broker;

/** Carries the live side of a VPN over its links. */
public final class LiveService implements LinkService {
    @Override
    public ServiceId id() {
        return ServiceId.LIVE;
    }

    @Override
    public LinkHandler atOwner(Link link, Broker local) {
        return new LiveOwner(link, local);
    }

    @Override
    public LinkHandler atCaller(Link link) {
        return new LinkedStreams(link);
    }
}
