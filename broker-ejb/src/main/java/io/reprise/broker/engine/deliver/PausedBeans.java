package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.failure.FailureVerdict;
import io.reprise.broker.engine.deliver.failure.StoredPause;
import io.reprise.broker.engine.log.AckRef;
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
 * one node. The flows of one bean are <em>twins</em>. Guarded by the {@link DispatchMonitor}.
 */
final class PausedBeans {
    private static final System.Logger LOG = SafeLogger.of(PausedBeans.class);

    /** Reached after about half a minute of growing delays. */
    private static final int SUSPECT_FAILURES = 5;

    private final DispatchMonitor monitor;
    private final List<OutageRule> rules = new CopyOnWriteArrayList<>();

    PausedBeans(DispatchMonitor monitor) {
        this.monitor = monitor;
    }

    // ---- Methods that any thread calls without holding the monitor ----

    /** A restart or a redeployment may have been the fix, so a stored pause continues with a probe. */
    void enable(EngineFlow flow, PausePolicy policy, Runnable onChange) {
        monitor.change(() -> {
            if (!flow.isClosed() && flow.outageRule() == null) {
                OutageRule rule = new OutageRule(monitor, flow, policy, onChange);
                rules.add(rule);
                flow.outageRule(rule);
                monitor.context()
                        .sink()
                        .storedPause(monitor.config().id(), rule.key())
                        .ifPresent(stored -> rule.pause.pauseUntil(
                                stored, monitor.context().clock().millis()));
            }
        });
    }

    Optional<ConsumerPause> pauseOf(EngineFlow flow) {
        synchronized (monitor) {
            return Optional.ofNullable(flow.outageRule()).flatMap(rule -> rule.pause.view());
        }
    }

    void markOutage(EngineFlow flow, long msgId, String cause) {
        synchronized (monitor) {
            Stream.concat(
                            Stream.ofNullable(monitor.messages().claims().deliveryOf(msgId)),
                            monitor.voided().unsettled().stream())
                    .filter(delivery ->
                            delivery.msgId() == msgId && delivery.session().flow() == flow)
                    .forEach(delivery -> delivery.markOutage(cause));
        }
    }

    /** An operator's word is worth one success, so that resuming again and again gets rid of poison messages. */
    void resume(EngineFlow flow) {
        OutageRule rule = flow.outageRule();
        if (rule != null) {
            monitor.change(() -> {
                if (rule.pause.isPaused()) {
                    rule.failed.succeeded(monitor.context().tokens().next());
                }
                rule.resume();
            });
        }
    }

    /** Decides what a failed delivery costs. A second call does nothing, and a rejection says nothing about an outage. */
    void judge(EngineDelivery delivery) {
        OutageRule rule = delivery.session().flow().outageRule();
        if (delivery.isRejectedByBean()) {
            keepRejection(delivery);
        } else if (rule != null && !delivery.endsInRejection()) {
            monitor.change(() -> {
                if (!delivery.isJudged() && monitor.messages().claims().deliveryOf(delivery.msgId()) == delivery) {
                    delivery.verdict(rule.judge(delivery));
                } else if (!delivery.isJudged()
                        && delivery.isVoided()
                        && (rule.pause.isPaused() || !delivery.outage().isEmpty())) {
                    delivery.verdict(FailureVerdict.UNCOUNTED);
                    monitor.withdrawVoided(delivery);
                }
            });
        } else if (rule == null && !delivery.outage().isEmpty()) {
            // The flow was closed before its first outage could enable probes.
            delivery.verdict(FailureVerdict.UNCOUNTED);
        }
    }

    private void keepRejection(EngineDelivery delivery) {
        synchronized (monitor) {
            if (monitor.messages().claims().deliveryOf(delivery.msgId()) == delivery) {
                monitor.messages().rejectAtNextClaim(delivery.msgId());
                // A restart forgets the rejection, and a delivery limit would then delete a message that was kept.
                delivery.verdict(
                        delivery.isKeptAfterRejection()
                                ? FailureVerdict.UNCOUNTED
                                : FailureVerdict.COUNTED_WITHOUT_DELAY);
            }
        }
    }

    FailureVerdict judgeRollback(AckRef ack) {
        EngineDelivery delivery;
        synchronized (monitor) {
            delivery = monitor.isCurrent(ack) ? monitor.messages().claims().deliveryOf(ack.msgId()) : null;
        }
        if (delivery == null) {
            return FailureVerdict.COUNTED;
        }
        judge(delivery);
        return delivery.verdict();
    }

    /** Wakes the flows whose probe is due. One that a working consumer has replaced gets no probe, so it resumes and stands by. */
    void offerProbes() {
        if (!hasPaused()) {
            return;
        }
        monitor.change(() -> rules.stream()
                .filter(rule -> rule.pause.isProbeDue())
                .forEach(rule -> {
                    monitor.assignConsumers();
                    monitor.messages().claims().wakeAll();
                    if (!monitor.isActive(rule.flow)
                            && monitor.flows().all().stream()
                                    .anyMatch(other -> !other.isPaused() && monitor.isActive(other))) {
                        rule.resume();
                    }
                }));
    }

    boolean hasPaused() {
        return rules.stream().anyMatch(rule -> rule.pause.isPaused());
    }

    // ---- Methods that require the monitor ----

    /** A stopping owner unbinds twins one by one. Their interrupted deliveries may pause them, which must not replace the older pause. */
    void unbound(EngineFlow flow) {
        OutageRule leaving = flow.outageRule();
        if (leaving != null) {
            pauseToStore(leaving)
                    .ifPresent(oldest -> withKey(leaving.key()).forEach(twin -> twin.pause.inherit(oldest)));
        }
        rules.removeIf(rule -> rule.flow == flow);
    }

    /** Must be called before the message's claim ends. */
    void removed(long msgId, boolean acknowledged) {
        for (OutageRule rule : rules) {
            rule.failed.forget(msgId);
            EngineDelivery delivery = acknowledged ? monitor.messages().claims().deliveryOf(msgId) : null;
            if (delivery != null && delivery.session().flow() == rule.flow) {
                rule.succeeded(delivery);
            }
        }
    }

    void messageArrived() {
        rules.forEach(OutageRule::messageArrived);
    }

    /** A recovery restores the application's data before its redo, and that may be the repair for which a bean waits. */
    void redoStarted() {
        rules.forEach(rule -> rule.pause.probeEarly());
    }

    /** Returns a message that keeps failing while others succeed. Its delivery count need not show that. */
    Optional<ConsumerTrouble.Suspect> suspect() {
        return rules.stream()
                .map(rule -> rule.failed)
                .filter(failed -> failed.timesBlamed(failed.oldest()) >= SUSPECT_FAILURES)
                .findFirst()
                .map(failed -> ConsumerTrouble.Suspect.of(
                        monitor.messages(), failed.oldest(), failed.failures(failed.oldest()), false))
                .filter(suspect -> suspect.state() != MessageState.HELD);
    }

    void forgetMessages() {
        rules.forEach(rule -> rule.failed.clear());
    }

    /** Twins add up their failures, or each further node would cost the messages more attempts. */
    long failuresOfTwins(OutageRule rule) {
        return withKey(rule.key())
                .filter(twin -> twin != rule)
                .mapToLong(twin -> twin.streak.length())
                .sum();
    }

    Optional<ConsumerPause> longest() {
        return rules.stream()
                .flatMap(rule -> rule.pause.view().stream())
                .min(Comparator.comparingLong(ConsumerPause::sinceMillis));
    }

    /** Stores and reports a change on another thread, because this may be the commit thread [LOG.md L5]. */
    void changed(OutageRule rule) {
        monitor.assignConsumers();
        monitor.messages().claims().wakeAll();
        try {
            monitor.context().wakeUps().execute(() -> {
                monitor.context().sink().storePause(monitor.config().id(), rule.key(), () -> pauseToStore(rule));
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
