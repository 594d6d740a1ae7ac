package io.reprise.broker.ra.inbound.outcome;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.model.spi.consumer.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * The result of passing one message to the container. It does not show the transaction's outcome, which return values
 * and exceptions do not reveal [WILDFLY.md 3].
 *
 * @param wasRefused whether the container withheld the message, so the delivery is not counted [WILDFLY.md 5]
 * @param failure the exception that was thrown, if any
 * @param cause why the delivery cannot have succeeded: that exception, a rollback or a failed commit; null if nothing suggests that
 * @param isRejection whether that cause rejects the message
 */
public record DeliveryAttempt(
        boolean wasRefused,
        @Nullable Throwable failure,
        @Nullable Throwable cause,
        boolean isRejection) {
    public static DeliveryAttempt returned() {
        return new DeliveryAttempt(false, null, null, false);
    }

    public static DeliveryAttempt threw(Throwable failure) {
        return new DeliveryAttempt(false, failure, failure, false);
    }

    public static DeliveryAttempt refused(Throwable failure) {
        return new DeliveryAttempt(true, failure, failure, false);
    }

    public DeliveryAttempt withCause(Throwable reason) {
        return new DeliveryAttempt(wasRefused, failure, reason, isRejection);
    }

    public DeliveryAttempt asRejection() {
        return new DeliveryAttempt(wasRefused, failure, cause, true);
    }

    /** Fails or rejects its delivery. */
    public DeliveryOutcome settleFailure(CreditReceiver receiver, Delivery delivery) {
        receiver.settle(delivery.token(), isRejection ? Outcome.REJECT : Outcome.FAIL);
        return isRejection ? DeliveryOutcome.REJECTED : DeliveryOutcome.FAILED;
    }
}
