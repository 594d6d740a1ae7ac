package io.reprise.broker.model.spi;

import io.reprise.broker.model.vpn.Replay;

/** The Routing, Replay and Redelivery singletons. Do not cache them: plain objects replace the EJBs when the container stops. */
public interface Singletons {
    RoutingSpi routing();

    Replay replay();

    RedeliverySpi redelivery();
}
