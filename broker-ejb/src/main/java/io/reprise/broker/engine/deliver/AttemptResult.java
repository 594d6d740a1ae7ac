package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.failure.FailureVerdict;
import io.reprise.broker.engine.deliver.failure.RejectedDeadLetters;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.spi.consumer.DeliveryEnding;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** What is known about the failure of one {@link EngineDelivery}: its cause, how it ended, and what it costs the message. Thread-safe. */
public final class AttemptResult {
    private final EngineDelivery delivery;
    private volatile @Nullable DeliveryFailure failure;
    private volatile Optional<DeliveryEnding> reportedEnding = Optional.empty();
    private volatile @Nullable FailureVerdict verdict;
    private volatile String outage = "";
    private volatile OptionalInt strikesAfterLoss = OptionalInt.empty();
    /** Whether the consumer has rejected the message, so that it must not be redelivered. */
    private volatile boolean rejected;

    AttemptResult(EngineDelivery delivery) {
        this.delivery = delivery;
    }

    void recordFailure(DeliveryFailure thrown) {
        failure = thrown;
    }

    void recordEnding(DeliveryEnding ending) {
        reportedEnding = Optional.of(ending);
    }

    void recordRejection(boolean reject) {
        rejected = reject;
    }

    void recordLostConnection(int newStrikes) {
        strikesAfterLoss = OptionalInt.of(newStrikes);
    }

    /** Whether its consumer has rejected the message, or has announced that its transaction's rollback does. */
    boolean endsInRejection() {
        return ending() == DeliveryEnding.REJECTED;
    }

    /** Whether a bean has rejected the message. Only beans announce that; the rejection of another consumer lapses if the move fails [ADR 22]. */
    boolean isRejectedByBean() {
        return reportedEnding.equals(Optional.of(DeliveryEnding.REJECTED))
                && !delivery.replayScope().isSerial();
    }

    /** Whether a bean has rejected a message that must not be deleted; see {@link RejectedDeadLetters}. */
    public boolean isKeptAfterRejection() {
        return isRejectedByBean()
                && RejectedDeadLetters.keeps(delivery.session().dispatch().config(), delivery.slot());
    }

    DeliveryEnding ending() {
        if (rejected) {
            return DeliveryEnding.REJECTED;
        }
        if (strikesAfterLoss.isPresent()) {
            return DeliveryEnding.CONNECTION_LOST;
        }
        if (delivery.isEnlisted()) {
            return DeliveryEnding.ROLLED_BACK;
        }
        return reportedEnding.orElse(delivery.session().isClosed() ? DeliveryEnding.CLOSED : DeliveryEnding.FAILED);
    }

    /** Returns what the consumer threw in this attempt, if that is known. */
    public @Nullable DeliveryFailure failure() {
        return failure;
    }

    /** Returns the outage that its bean has reported; empty if there is none. */
    public String outage() {
        return outage;
    }

    void markOutage(String cause) {
        outage = cause;
    }

    /** Returns what its failure costs, apart from the rule for {@linkplain EngineDelivery#isBatched batches}. */
    public FailureVerdict verdict() {
        return Objects.requireNonNullElse(verdict, FailureVerdict.COUNTED);
    }

    void verdict(FailureVerdict decided) {
        verdict = decided;
    }

    public boolean isJudged() {
        return verdict != null;
    }

    /** The new value of {@link EngineDelivery#strikes}; empty unless its connection ended before settlement, or it failed uncounted. */
    public OptionalInt strikesAfterLoss() {
        if (delivery.isBatched()) {
            return OptionalInt.of(0);
        }
        return verdict().counts() ? strikesAfterLoss : OptionalInt.of(delivery.strikes());
    }

    /** The reason to record if this attempt is the last. */
    public DeathReason deathReason() {
        if (rejected) {
            return DeathReason.REJECTED;
        }
        return strikesAfterLoss.isPresent() ? DeathReason.CONSUMER_LOST : DeathReason.REDELIVERY;
    }

    /**
     * Returns whether the consumer has rejected the message, so that it is not redelivered whatever the policy allows.
     */
    public boolean isRejected() {
        return rejected;
    }
}
