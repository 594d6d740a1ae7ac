package io.reprise.broker.ra.inbound;

import org.jspecify.annotations.Nullable;

/**
 * The result of passing one message to the container. It does not show the transaction's outcome, which return values
 * and exceptions do not reveal [WILDFLY.md 3].
 *
 * @param kind whether the application saw the message
 * @param failure the exception that was thrown, if any
 */
record DeliveryAttempt(Kind kind, @Nullable Throwable failure) {
    enum Kind {
        /** The listener returned. */
        RETURNED,
        /** The listener threw. */
        THREW,
        /** The container did not pass the message to the application, so the delivery is not counted [WILDFLY.md 5]. */
        REFUSED
    }

    static DeliveryAttempt returned() {
        return new DeliveryAttempt(Kind.RETURNED, null);
    }

    static DeliveryAttempt threw(Throwable failure) {
        return new DeliveryAttempt(Kind.THREW, failure);
    }

    static DeliveryAttempt refused(Throwable failure) {
        return new DeliveryAttempt(Kind.REFUSED, failure);
    }

    boolean wasRefused() {
        return kind == Kind.REFUSED;
    }
}
