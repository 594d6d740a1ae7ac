package io.reprise.broker.web.broker;

import io.reprise.broker.model.spi.BrokerSpi;

/** Supplies the broker to resources, which call it for each request. Thread-safe. */
@FunctionalInterface
public interface BrokerSource {
    /**
     * Returns the broker.
     *
     * @throws io.reprise.broker.model.error.BrokerException VPN_DOWN while the broker is not running
     */
    BrokerSpi broker();
}
