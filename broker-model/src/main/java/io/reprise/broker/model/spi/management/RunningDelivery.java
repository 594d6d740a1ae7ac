package io.reprise.broker.model.spi.management;

import io.reprise.broker.model.endpoint.EndpointKind;

/**
 * A message that a bean is processing.
 *
 * @param activation see {@link ActivationView#name}
 * @param stackTrace the top of the thread's stack, one frame per line; empty unless it was requested
 */
public record RunningDelivery(
        String node,
        String activation,
        EndpointKind kind,
        String endpointName,
        long msgId,
        long runningSeconds,
        String threadName,
        String stackTrace) {}
