package io.reprise.broker.engine.metrics;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.model.spi.wire.Traffic;
import io.reprise.broker.model.spi.wire.WireRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;

/** The metrics of the AMQP, MQTT and core listeners. They have no VPN label, because a socket has no VPN before login. */
record WireMetrics(PrometheusRegistry registry, WireRegistry wire, InstantSource clock) {

    void register() {
        GaugeWithCallback.builder()
                .name("reprise_wire_connections")
                .help("Open AMQP, MQTT and core connections that have logged in.")
                .labelNames("protocol")
                .callback(
                        callback -> eachProtocol(protocol -> callback.call(openConnections(protocol), protocol.slug())))
                .register(registry);
        CounterWithCallback.builder()
                .name("reprise_wire_disconnects_total")
                .help("Closed AMQP, MQTT and core sockets by reason; see docs/listeners.md.")
                .labelNames("protocol", "reason")
                .callback(callback -> eachProtocol(protocol -> {
                    for (CloseReason reason : CloseReason.values()) {
                        callback.call(wire.closedCount(protocol, reason), protocol.slug(), reason.slug());
                    }
                }))
                .register(registry);
        GaugeWithCallback.builder()
                .name("reprise_wire_certificate_remaining_seconds")
                .help("Time until the certificate of a TLS listener expires; negative afterwards.")
                .labelNames("listener")
                .callback(callback -> certificateEnds()
                        .forEach((scheme, end) -> callback.call(
                                Duration.between(clock.instant(), end).toSeconds(), scheme)))
                .register(registry);
        traffic(
                "reprise_wire_received_messages_total",
                "Messages received from AMQP, MQTT and core clients.",
                Traffic::receivedMessages);
        traffic(
                "reprise_wire_sent_messages_total",
                "Messages sent to AMQP, MQTT and core clients.",
                Traffic::sentMessages);
        traffic(
                "reprise_wire_received_bytes_total",
                "Bytes received from AMQP, MQTT and core clients, after decryption.",
                Traffic::receivedBytes);
        traffic(
                "reprise_wire_sent_bytes_total",
                "Bytes sent to AMQP, MQTT and core clients, before encryption.",
                Traffic::sentBytes);
    }

    private Map<String, Instant> certificateEnds() {
        Map<String, Instant> ends = new TreeMap<>();
        wire.certificateEnds().forEach((listener, end) -> end.ifPresent(time -> ends.put(listener.scheme(), time)));
        return ends;
    }

    private long openConnections(Protocol protocol) {
        return wire.connections()
                .filter(connection -> connection.listener().protocol() == protocol)
                .count();
    }

    private void traffic(String name, String help, Function<Traffic, LongAdder> counter) {
        CounterWithCallback.builder()
                .name(name)
                .help(help)
                .labelNames("protocol")
                .callback(callback -> eachProtocol(protocol ->
                        callback.call(counter.apply(wire.traffic(protocol)).doubleValue(), protocol.slug())))
                .register(registry);
    }

    private static void eachProtocol(Consumer<Protocol> action) {
        EnumSet.allOf(Protocol.class).forEach(action);
    }
}
