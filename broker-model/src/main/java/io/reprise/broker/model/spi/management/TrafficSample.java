package io.reprise.broker.model.spi.management;

/**
 * One point of a chart of a VPN or endpoint. The first three counts cover the time since the previous point.
 *
 * @param stored the messages on the endpoint or endpoints, including those in flight
 */
public record TrafficSample(
        long epochSecond, long published, long acknowledged, long redelivered, long stored, long inFlight) {}
