package io.reprise.broker.ra.inbound;

import org.jspecify.annotations.Nullable;

/**
 * The result of passing one message to the container. It does not show the transaction's outcome, which return values
 * and exceptions do not reveal [WILDFLY.md 3].
 *
 * @param wasRefused whether the container withheld the message, so the delivery is not counted [WILDFLY.md 5]
 * @param failure the exception that was thrown, if any
 * @param cause why the delivery cannot have succeeded: that exception, a rollback or a failed commit; null if nothing suggests that
 */
record DeliveryAttempt(
        boolean wasRefused,
        @Nullable Throwable failure,
        @Nullable Throwable cause) {
    static DeliveryAttempt returned() {
        return new DeliveryAttempt(false, null, null);
    }

    static DeliveryAttempt threw(Throwable failure) {
        return new DeliveryAttempt(false, failure, failure);
    }

    static DeliveryAttempt refused(Throwable failure) {
        return new DeliveryAttempt(true, failure, failure);
    }

    DeliveryAttempt withCause(Throwable reason) {
        return new DeliveryAttempt(wasRefused, failure, reason);
    }
}
