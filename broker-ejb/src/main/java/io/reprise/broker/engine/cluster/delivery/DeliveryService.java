package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.LinkHandler;
import io.reprise.broker.engine.cluster.LinkService;
import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.model.spi.BrokerSpi;
import java.time.InstantSource;
import java.util.List;

/** Carries flows, browsers and temporary endpoints between a consumer's node and the node that owns the VPN. */
public record DeliveryService(InstantSource clock) implements LinkService {
    @Override
    public ServiceId id() {
        return ServiceId.DELIVERY;
    }

    @Override
    public List<? extends Enum<?>> frameTypes(boolean fromOwner) {
        return fromOwner ? List.of(Notice.values()) : List.of(Command.values());
    }

    @Override
    public LinkHandler atOwner(Link link, BrokerSpi local) {
        return new HostedNode(link, local);
    }

    @Override
    public LinkHandler atCaller(Link link) {
        return new LinkedOwner(link, clock);
    }
}
