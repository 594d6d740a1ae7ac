package io.reprise.broker.ra.inbound.binding;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.EndpointAdministration;
import java.util.concurrent.atomic.AtomicReference;

/** Passes on what the engine says about the subscriptions that a bean's queue has kept, and logs each new finding. Thread-safe. */
final class LeftoverReport {
    private static final System.Logger LOG = SafeLogger.of(LeftoverReport.class);

    private final String bean;
    private final EndpointAdministration endpoints;
    private final String queue;
    private final AtomicReference<String> latest = new AtomicReference<>("");

    LeftoverReport(String bean, EndpointAdministration endpoints, String queue) {
        this.bean = bean;
        this.endpoints = endpoints;
        this.queue = queue;
    }

    /** Returns an empty text if there are none, or the queue cannot be read. May wait for another node. */
    String refresh() {
        try {
            String found = endpoints
                    .endpointHealth(EndpointKind.QUEUE, queue)
                    .leftoverSubscriptions()
                    .orElse("");
            if (!found.equals(latest.getAndSet(found)) && !found.isEmpty()) {
                LOG.log(System.Logger.Level.WARNING, bean + ": " + found);
            }
            return found;
        } catch (BrokerException unavailable) {
            return "";
        }
    }
}
