package io.reprise.broker.engine.cluster;

import io.reprise.broker.model.spi.BrokerSpi;
import java.util.List;

/** Creates a service's handlers for each new {@link Link}. No method may block or send. */
public interface LinkService {
    ServiceId id();

    /** @param local this node's engine, without routing */
    LinkHandler atOwner(Link link, BrokerSpi local);

    default LinkHandler atCaller(Link link) {
        return LinkHandler.NONE;
    }

    /** Returns the constants whose ordinal begins the frames that one end sends, so that the link can check their format level. */
    default List<? extends Enum<?>> frameTypes(boolean fromOwner) {
        return List.of();
    }
}
