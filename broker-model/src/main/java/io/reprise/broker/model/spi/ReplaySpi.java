package io.reprise.broker.model.spi;

import io.reprise.broker.model.vpn.Replay;

/** The view of the Replay singleton that the broker's own modules call. Unlike the public one, it never waits for the broker to open. */
public interface ReplaySpi extends Replay {
    String JNDI_NAME = Replay.JNDI_NAME + "!io.reprise.broker.model.spi.ReplaySpi";
}
