package io.reprise.broker.engine.deliver;

import java.util.function.Function;
import java.util.function.Supplier;

/** Creates each endpoint's instances of the parts that this package asks, and whose classes it does not know. */
public record DispatchParts(
        Function<EndpointAccess, BeanOutages> outages,
        Function<EndpointAccess, RedoOrder> redo,
        Supplier<SessionTurns> turns) {}
