package io.reprise.broker.model.spi.management;

/**
 * The value of an endpoint's setting for its active consumers.
 *
 * @param value as text; a list if the consumers differ
 * @param source the consumers that override the endpoint's value
 */
public record EffectiveSetting(String value, String source) {}
