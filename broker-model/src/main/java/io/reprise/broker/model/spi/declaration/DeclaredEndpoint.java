package io.reprise.broker.model.spi.declaration;

import io.reprise.broker.model.endpoint.EndpointSettings;
import java.util.Map;

/**
 * The settings of a declared queue, or of the subscriptions on a declared topic.
 *
 * @param sources by attribute name, the part of the server's configuration that gives the value. Other attributes have the Jakarta
 *     Messaging defaults
 */
public record DeclaredEndpoint(EndpointSettings settings, Map<String, String> sources) {}
