package io.reprise.broker.engine.simulation;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The expected state of the broker: the messages that each endpoint must deliver, and the content of the replay log.
 */
final class Ledger {
    static final String DEAD = "dead";
    static final String PARK = "park";

    /** Every confirmed message, in the VPN's order. */
    final List<ConfirmedMessage> confirmed = new ArrayList<>();

    /** Every direct message, in the order of sending. */
    final List<ConfirmedMessage> direct = new ArrayList<>();

    /** The last step that left the broker idle for long enough to reclaim space. */
    int lastIdleStep = -1;

    boolean logging = true;
    boolean mayPublish = true;
    boolean maySubscribe = true;

    /** Sorted by name, so that an endpoint precedes its dead message queue. */
    private final Map<String, EndpointLedger> endpoints = new TreeMap<>();

    private final InstantSource clock;
    private long trimmedThroughMsgId;
    private int step;

    Ledger(InstantSource clock) {
        this.clock = clock;
    }

    long nowMillis() {
        return clock.millis();
    }

    void beginStep() {
        step++;
    }

    int step() {
        return step;
    }

    void add(EndpointLedger endpoint) {
        endpoints.put(endpoint.name, endpoint);
    }

    Optional<EndpointLedger> endpoint(String name) {
        return Optional.ofNullable(endpoints.get(name));
    }

    Collection<EndpointLedger> endpoints() {
        return endpoints.values();
    }

    long lastMsgId() {
        return confirmed.isEmpty() ? 0 : confirmed.get(confirmed.size() - 1).msgId();
    }

    /** Returns the guaranteed and the direct messages. */
    Stream<ConfirmedMessage> published() {
        return Stream.concat(confirmed.stream(), direct.stream());
    }

    List<ConfirmedMessage> logged() {
        return confirmed.stream()
                .filter(sent -> sent.msgId() > trimmedThroughMsgId && sent.logged())
                .toList();
    }

    void trimThrough(ConfirmedMessage last) {
        trimmedThroughMsgId = last.msgId();
        endpoints().stream()
                .filter(endpoint -> endpoint.replay != null)
                .forEach(endpoint -> endpoint.replay.trimmed = true);
    }
}
