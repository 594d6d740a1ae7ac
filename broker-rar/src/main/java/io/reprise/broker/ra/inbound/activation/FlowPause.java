package io.reprise.broker.ra.inbound.activation;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.management.ConsumerPause;
import io.reprise.broker.model.spi.consumer.ConsecutiveFailures;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.FlowDecorator;
import io.reprise.broker.model.spi.consumer.Outcome;
import io.reprise.broker.model.spi.consumer.PausePolicy;
import io.reprise.broker.model.spi.consumer.ProbingFlow;
import io.reprise.broker.ra.inbound.outcome.DeliveryOutcome;
import io.reprise.broker.ra.inbound.session.TransactionRunner;
import io.reprise.broker.ra.inbound.settings.ExceptionNames;
import io.reprise.broker.ra.jms.ExceptionChains;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Lets the engine pause and probe one flow of a bean. The engine cannot do that for a live subscriber, which
 * unbinds for the interval instead. Thread-safe.
 */
final class FlowPause implements TransactionRunner.OutcomeListener {
    private final @Nullable ProbingFlow flow;
    private final PausePolicy policy;
    private final Outages outages;
    private final ExceptionNames rejections;
    private final ActivationCounters counters;
    private final BiConsumer<String, Duration> unbind;
    private final ConsecutiveFailures streak;
    private volatile Optional<ProbingFlow> probing = Optional.empty();
    private volatile Runnable onChange = () -> {};

    /** @param unbind pauses the activation for a cause and an interval */
    FlowPause(
            ConsumerFlow flow,
            PausePolicy policy,
            Outages outages,
            ExceptionNames rejections,
            ActivationCounters counters,
            BiConsumer<String, Duration> unbind) {
        this.flow = FlowDecorator.unwrap(flow) instanceof ProbingFlow able ? able : null;
        this.policy = policy;
        this.outages = outages;
        this.rejections = rejections;
        this.counters = counters;
        this.unbind = unbind;
        this.streak = new ConsecutiveFailures(policy.failures());
    }

    /** May wait for another node. */
    void enableProbes(Runnable onChange) {
        this.onChange = onChange;
        if (expectsUncountedFailures()) {
            startProbing();
        }
    }

    /** Sessions that fail together may each call it. The engine ignores the repeats. */
    private void startProbing() {
        if (flow != null && probing.isEmpty()) {
            flow.enableProbes(policy, onChange);
            probing = Optional.of(flow);
            onChange.run();
        }
    }

    /** Returns the engine's pause. Does not block. */
    Optional<ConsumerPause> current() {
        return probing.flatMap(ProbingFlow::pause);
    }

    /** Whether the bean is paused, or the message may have failed without being counted. Does not block. */
    boolean isInOutage(Delivery delivery) {
        return current().isPresent() || (delivery.doubted() && expectsUncountedFailures());
    }

    void resume() {
        probing.ifPresent(ProbingFlow::resume);
    }

    @Override
    public boolean expectsUncountedFailures() {
        return policy.failures() > 0 || outages.canOccur() || probing.isPresent();
    }

    @Override
    public boolean namesOutages() {
        return !outages.exceptions().names().isEmpty();
    }

    @Override
    public Outcome onFailure(Delivery first, Throwable cause) {
        Optional<String> found = outages.find(first, cause).or(() -> refusedSend(cause));
        found.ifPresent(outage -> probing.ifPresentOrElse(
                engine -> engine.markOutage(first.msgId(), outage),
                () -> unbind.accept(outage, policy.intervalAfter(true))));
        return found.isEmpty() && rejections.match(ExceptionChains.of(cause)).isPresent()
                ? Outcome.REJECT
                : Outcome.FAIL;
    }

    /** This outage needs no setting, so probing starts with the first one. A live subscriber has no attempts to save. */
    private Optional<String> refusedSend(Throwable cause) {
        if (flow == null || !RoomRefusals.caused(cause)) {
            return Optional.empty();
        }
        startProbing();
        return Optional.of(RoomRefusals.OUTAGE);
    }

    @Override
    public void onOutcome(Delivery delivery, DeliveryOutcome outcome) {
        counters.recordOutcome(outcome);
        if (outcome == DeliveryOutcome.DONE) {
            streak.reset();
        } else if (outcome == DeliveryOutcome.FAILED && probing.isEmpty() && streak.recordFailure(delivery.msgId())) {
            unbind.accept(ConsecutiveFailures.describe(streak.length()), policy.intervalAfter(false));
        }
    }
}
