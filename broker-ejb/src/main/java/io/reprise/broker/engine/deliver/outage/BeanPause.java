package io.reprise.broker.engine.deliver.outage;

import io.reprise.broker.engine.deliver.EndpointAccess;
import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.deliver.EngineSession;
import io.reprise.broker.engine.deliver.failure.StoredPause;
import io.reprise.broker.model.management.ConsumerPause;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Whether one flow of a bean is paused. A paused one gets messages only as its {@link ProbeSchedule} allows. Its
 * {@link OutageRule} begins and ends the pause. Guarded by the dispatch monitor.
 */
final class BeanPause {
    private record Paused(StoredPause stored, ProbeSchedule probes) {}

    private final EndpointAccess endpoint;
    private final OutageRule rule;
    private volatile Optional<Paused> paused = Optional.empty();

    /** The bean's oldest pause when one of its flows was unbound, until this one succeeds or resumes. */
    private volatile @Nullable StoredPause inherited;

    /** Deliveries with a lower token began before the end of the latest pause. */
    private long resumedToken;

    BeanPause(EndpointAccess endpoint, OutageRule rule) {
        this.endpoint = endpoint;
        this.rule = rule;
    }

    /** Begins the pause, or continues it for another interval. */
    void pauseForInterval(String cause, boolean outage) {
        Duration interval = rule.policy.intervalAfter(outage);
        long sinceMillis = current().map(StoredPause::sinceMillis).orElseGet(this::nowMillis);
        pauseUntil(
                new StoredPause(cause, outage, sinceMillis),
                interval.isZero() ? ProbeSchedule.NEVER : nowMillis() + interval.toMillis());
    }

    /** Allows a probe now, or as soon as the running one has failed. */
    void probeEarly() {
        probes().ifPresent(probes -> {
            probes.addEarlyProbe();
            rule.beans.changed(rule);
        });
    }

    int earlyProbes() {
        return probes().map(ProbeSchedule::earlyProbes).orElse(0);
    }

    /** Whether a delivery was already running when the pause began or ended. */
    boolean hasOverlapped(EngineDelivery delivery) {
        return delivery.token() < resumedToken || (isPaused() && !delivery.isProbe());
    }

    void succeeded(EngineDelivery delivery) {
        inherited = null;
        if (delivery.isProbe() || probes().filter(ProbeSchedule::awaitsOperator).isEmpty()) {
            resume();
        }
    }

    void pauseUntil(StoredPause next, long dueMillis) {
        ProbeSchedule probes = probes().orElseGet(() -> new ProbeSchedule(endpoint, rule.beans::offerProbes));
        paused = Optional.of(new Paused(next, probes));
        probes.waitUntil(dueMillis);
        endpoint.releasePrefetched(rule.flow);
        rule.beans.changed(rule);
    }

    void resume() {
        if (isPaused()) {
            paused = Optional.empty();
            inherited = null;
            resumedToken = endpoint.context().tokens().next();
            rule.beans.changed(rule);
        }
    }

    /** Does not need the monitor. */
    Optional<StoredPause> current() {
        return paused.map(Paused::stored);
    }

    Optional<ProbeSchedule> probes() {
        return paused.map(Paused::probes);
    }

    void inherit(StoredPause oldest) {
        StoredPause known = inherited;
        inherited = known == null || oldest.sinceMillis() < known.sinceMillis() ? oldest : known;
    }

    /** Returns nothing unless this flow is paused. Does not need the monitor. */
    Stream<StoredPause> pausesToStore() {
        return current().stream().flatMap(own -> Stream.concat(Stream.of(own), Stream.ofNullable(inherited)));
    }

    /** Does not need the monitor. */
    boolean isPaused() {
        return paused.isPresent();
    }

    /** Returns from when the flow can get a message; 0 if it is not paused. */
    long dueMillis() {
        return probes().map(ProbeSchedule::waitEndMillis).orElse(0L);
    }

    Optional<ConsumerPause> view() {
        return paused.map(now -> new ConsumerPause(
                rule.flow.clientName(),
                now.stored().cause(),
                now.stored().sinceMillis(),
                dueMillis() == ProbeSchedule.NEVER ? 0 : now.probes().nextProbeMillis(),
                rule.failed.latest()));
    }

    boolean blocks(EngineSession session) {
        return isPaused() && !probes().orElseThrow().admits(session);
    }

    boolean isProbeDue() {
        return probes().filter(ProbeSchedule::isDue).isPresent();
    }

    private long nowMillis() {
        return endpoint.context().clock().millis();
    }
}
