package io.reprise.broker.engine.deliver.outage;

import io.reprise.broker.engine.deliver.BeanOutages;
import io.reprise.broker.engine.deliver.ConsumerTrouble;
import io.reprise.broker.engine.deliver.EndpointAccess;
import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.deliver.EngineFlow;
import io.reprise.broker.engine.deliver.failure.StoredPause;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.ConsumerPause;
import io.reprise.broker.model.management.MessageState;
import io.reprise.broker.model.spi.consumer.PausePolicy;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Stream;

/**
 * Connects the {@link OutageRule}s of an endpoint's flows to its dispatch. Each flow pauses by itself, because an outage may affect only
 * one node. The flows of one bean are <em>twins</em>. Guarded by the dispatch monitor.
 */
public final class PausedBeans implements BeanOutages {
    private static final System.Logger LOG = SafeLogger.of(PausedBeans.class);

    /** Reached after about half a minute of growing delays. */
    private static final int SUSPECT_FAILURES = 5;

    private final EndpointAccess endpoint;
    private final List<OutageRule> rules = new CopyOnWriteArrayList<>();

    public PausedBeans(EndpointAccess endpoint) {
        this.endpoint = endpoint;
    }

    // ---- Methods that any thread calls without holding the monitor ----

    /** A restart or a redeployment may have been the fix, so a stored pause continues with a probe. */
    @Override
    public void enable(EngineFlow flow, PausePolicy policy, Runnable onChange) {
        endpoint.change(() -> {
            if (!flow.isClosed() && flow.outage() == null) {
                OutageRule rule = new OutageRule(endpoint, this, flow, policy, onChange);
                rules.add(rule);
                flow.attachOutage(rule);
                endpoint.context()
                        .sink()
                        .storedPause(endpoint.config().id(), rule.key())
                        .ifPresent(stored -> rule.pause.pauseUntil(
                                stored, endpoint.context().clock().millis()));
            }
        });
    }

    /** A flow that a working consumer has replaced gets no probe, so it resumes and stands by. */
    @Override
    public void offerProbes() {
        if (!hasPaused()) {
            return;
        }
        endpoint.change(() -> rules.stream()
                .filter(rule -> rule.pause.isProbeDue())
                .forEach(rule -> {
                    endpoint.reassignConsumers();
                    if (!endpoint.isActive(rule.flow)
                            && endpoint.flows().stream()
                                    .anyMatch(other -> !other.isPaused() && endpoint.isActive(other))) {
                        rule.resume();
                    }
                }));
    }

    @Override
    public boolean hasPaused() {
        return rules.stream().anyMatch(rule -> rule.pause.isPaused());
    }

    // ---- Methods that require the monitor ----

    /** A stopping owner unbinds twins one by one. Their interrupted deliveries may pause them, which must not replace the older pause. */
    @Override
    public void unbound(EngineFlow flow) {
        if (flow.outage() instanceof OutageRule leaving) {
            pauseToStore(leaving)
                    .ifPresent(oldest -> withKey(leaving.key()).forEach(twin -> twin.pause.inherit(oldest)));
        }
        rules.removeIf(rule -> rule.flow == flow);
    }

    @Override
    public void removed(long msgId, boolean acknowledged) {
        for (OutageRule rule : rules) {
            rule.failed.forget(msgId);
            EngineDelivery delivery = acknowledged ? endpoint.deliveryOf(msgId) : null;
            if (delivery != null && delivery.session().flow() == rule.flow) {
                rule.succeeded(delivery);
            }
        }
    }

    @Override
    public void messageArrived() {
        rules.forEach(OutageRule::messageArrived);
    }

    /** A recovery restores the application's data before its redo, and that may be the repair for which a bean waits. */
    @Override
    public void redoStarted() {
        rules.forEach(rule -> rule.pause.probeEarly());
    }

    @Override
    public Optional<ConsumerTrouble.Suspect> suspect() {
        return rules.stream()
                .map(rule -> rule.failed)
                .filter(failed -> failed.timesBlamed(failed.oldest()) >= SUSPECT_FAILURES)
                .findFirst()
                .map(failed -> endpoint.describeSuspect(failed.oldest(), failed.failures(failed.oldest())))
                .filter(suspect -> suspect.state() != MessageState.HELD);
    }

    @Override
    public void forgetMessages() {
        rules.forEach(rule -> rule.failed.clear());
    }

    /** Twins add up their failures, or each further node would cost the messages more attempts. */
    long failuresOfTwins(OutageRule rule) {
        return withKey(rule.key())
                .filter(twin -> twin != rule)
                .mapToLong(twin -> twin.streak.length())
                .sum();
    }

    @Override
    public Optional<ConsumerPause> longest() {
        return rules.stream()
                .flatMap(rule -> rule.pause.view().stream())
                .min(Comparator.comparingLong(ConsumerPause::sinceMillis));
    }

    /** Stores and reports a change on another thread, because this may be the commit thread [LOG.md L5]. */
    void changed(OutageRule rule) {
        endpoint.reassignConsumers();
        try {
            endpoint.context().wakeUps().execute(() -> {
                endpoint.context().sink().storePause(endpoint.config().id(), rule.key(), () -> pauseToStore(rule));
                rule.onChange.run();
            });
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.DEBUG, "The server is stopping; a bean's pause is not stored", e);
        }
    }

    /** Does not need the monitor. */
    private Optional<StoredPause> pauseToStore(OutageRule changed) {
        return Stream.concat(Stream.of(changed), withKey(changed.key()))
                .flatMap(rule -> rule.pause.pausesToStore())
                .min(Comparator.comparingLong(StoredPause::sinceMillis));
    }

    private Stream<OutageRule> withKey(String key) {
        return rules.stream().filter(rule -> rule.key().equals(key));
    }
}
