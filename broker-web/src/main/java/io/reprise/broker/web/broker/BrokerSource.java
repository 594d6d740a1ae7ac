package io.reprise.broker.web.broker;

import io.reprise.broker.model.spi.BrokerSpi;

/** Supplies the broker to resources, which call it for each request. Thread-safe. */
@FunctionalInterface
public interface BrokerSource {
    /** Returns the broker, or throws VPN_DOWN while it is not running. */
    BrokerSpi broker();
}
