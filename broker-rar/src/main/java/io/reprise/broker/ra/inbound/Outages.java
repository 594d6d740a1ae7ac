package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.ra.shared.SharedDataSource;
import java.util.Optional;

/** Recognises the failures of one bean that mean an outage. Thread-safe. */
record Outages(OutageExceptions exceptions, Optional<SharedDataSource> sharedDataSource) {
    boolean canOccur() {
        return !exceptions.names().isEmpty() || sharedDataSource.isPresent();
    }

    /**
     * Returns the outage as the cause of a pause; empty for an ordinary failure. Runs on the delivery thread, before the settlement.
     *
     * @param first the first delivery of the failed transaction
     */
    Optional<String> find(Delivery first, Throwable failure) {
        return exceptions
                .match(BeanFailures.chain(failure))
                .map(name -> "a delivery failed with " + name + ", which means an outage");
    }
}
