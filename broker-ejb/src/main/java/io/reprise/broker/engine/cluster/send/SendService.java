package io.reprise.broker.engine.cluster.send;

import io.reprise.broker.engine.cluster.ClusterEngine;
import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.LinkHandler;
import io.reprise.broker.engine.cluster.LinkService;
import io.reprise.broker.engine.cluster.NotExecutedException;
import io.reprise.broker.engine.cluster.OwnedEpoch;
import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.model.spi.BrokerSpi;
import java.time.Duration;
import java.util.List;

/** Runs other nodes' work units and XA steps at the owner. A request stays queued for at most the timeout. */
public record SendService(ClusterEngine engine, EngineSettings settings) implements LinkService {
    Duration timeout() {
        return settings.publishTimeout();
    }

    @Override
    public ServiceId id() {
        return ServiceId.SEND;
    }

    @Override
    public List<? extends Enum<?>> frameTypes(boolean fromOwner) {
        return List.of(Step.values());
    }

    @Override
    public LinkHandler atCaller(Link link) {
        return new AdmittedSends(link, settings);
    }

    @Override
    public LinkHandler atOwner(Link link, BrokerSpi local) {
        OwnedEpoch epoch = engine.owned(link.vpnName());
        if (epoch == null || epoch.epoch() != link.epoch()) {
            throw new NotExecutedException("the ownership epoch is over");
        }
        return new HostedSends(this, link, epoch);
    }
}
