package io.reprise.broker.engine.cluster.link;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.OwnedEpoch;

/** Where a VPN's calls go during one ownership epoch. */
public sealed interface Target {
    record Local(OwnedEpoch epoch) implements Target {}

    record Remote(Link link) implements Target {}
}
