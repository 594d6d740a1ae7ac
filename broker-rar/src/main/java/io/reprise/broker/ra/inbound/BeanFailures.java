package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.delivery.DeliveryFailure;
import java.util.Objects;

/** Finds the bean's own exception inside the container's wrappers. */
final class BeanFailures {
    private static final int MAX_WRAPPERS = 5;

    private BeanFailures() {}

    static DeliveryFailure describe(Throwable thrown) {
        Throwable own = thrown;
        for (int depth = 0; depth < MAX_WRAPPERS; depth++) {
            Throwable cause = own.getClass().getName().startsWith("jakarta.ejb.") ? own.getCause() : null;
            if (cause == null) {
                break;
            }
            own = cause;
        }
        return new DeliveryFailure(own.getClass().getName(), messageOf(own));
    }

    /** {@code getMessage} is application code. If it throws, the delivery must still be settled. */
    private static String messageOf(Throwable thrown) {
        try {
            return Objects.requireNonNullElse(thrown.getMessage(), "");
        } catch (RuntimeException broken) {
            return "getMessage() threw " + broken.getClass().getName();
        }
    }
}
