package io.reprise.broker.model.spi.management;

import io.reprise.broker.model.endpoint.EndpointKind;

/** An activation in {@link Activations} that measures its bean. Thread-safe; no call blocks. */
public interface TimedActivation {
    /** @param endpointName as in {@link ActivationView} */
    record Bean(String vpnName, String className, EndpointKind kind, String endpointName) {}

    Bean bean();

    MessageTimes messageTimes();
}
