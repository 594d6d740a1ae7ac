package io.reprise.broker.model.spi;

import io.reprise.broker.model.vpn.Replay;

/** Access to the three singletons. Ask at each use: the reference of a stopped container is replaced by a plain object. */
public interface Singletons {
    RoutingSpi routing();

    Replay replay();

    RedeliverySpi redelivery();
}
