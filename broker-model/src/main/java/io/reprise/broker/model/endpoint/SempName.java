package io.reprise.broker.model.endpoint;

/** An enum value that has a fixed name in the management API. */
public interface SempName {
    /** Returns the name used for queues. */
    String sempName();

    /** Returns the name used for the given endpoint kind. */
    default String sempName(EndpointKind kind) {
        return sempName();
    }
}
