package io.reprise.broker.model.spi.declaration;

import io.reprise.broker.model.endpoint.EndpointKind;

/**
 * A declared value that an endpoint does not have, although neither an administrator nor an application has overridden it.
 *
 * @param source the part of the server's configuration that gives the value
 */
public record Deviation(
        EndpointKind kind, String endpointName, String attribute, String declaredValue, String source) {}
