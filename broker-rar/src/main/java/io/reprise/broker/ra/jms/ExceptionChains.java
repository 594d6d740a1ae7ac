package io.reprise.broker.ra.jms;

import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.delivery.DeliveryFailure.Cause;
import io.reprise.broker.model.logging.StackFrames;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.transaction.xa.XAException;
import org.jspecify.annotations.Nullable;

/** Describes what a consumer has thrown. An exception's methods are application code, and may throw. */
public final class ExceptionChains {
    private static final int MAX_DEPTH = 50;
    private static final int MAX_FRAMES = 12;

    private ExceptionChains() {}

    public static DeliveryFailure describe(List<Throwable> chain) {
        return toFailure(chain.stream()
                .map(each -> new Cause(each.getClass().getName(), messageOf(each), framesOf(each)))
                .toList());
    }

    /** Returns an exception followed by its causes, with the container's wrappers. */
    public static List<Throwable> of(Throwable thrown) {
        List<Throwable> chain = new ArrayList<>();
        for (Throwable next = thrown; next != null && chain.size() < MAX_DEPTH; next = causeOf(next)) {
            if (containsSame(chain, next)) {
                break;
            }
            chain.add(next);
        }
        return chain;
    }

    public static DeliveryFailure toFailure(List<Cause> chain) {
        Cause first = chain.get(0);
        return new DeliveryFailure(
                first.exceptionClass(), first.message(), first.frames(), chain.subList(1, chain.size()), 0, "");
    }

    private static boolean containsSame(List<Throwable> chain, Throwable thrown) {
        return chain.stream().anyMatch(each -> each == thrown);
    }

    /** The transaction manager attaches the error of a resource as a suppressed exception [WILDFLY.md 55]. */
    private static @Nullable Throwable causeOf(Throwable thrown) {
        try {
            Throwable cause = thrown.getCause();
            return cause != null
                    ? cause
                    : Stream.of(thrown.getSuppressed())
                            .filter(XAException.class::isInstance)
                            .findFirst()
                            .orElse(null);
        } catch (RuntimeException broken) {
            return null;
        }
    }

    private static String messageOf(Throwable thrown) {
        try {
            return Objects.requireNonNullElse(
                    thrown.getMessage(), thrown instanceof XAException error ? "XA error code " + error.errorCode : "");
        } catch (RuntimeException broken) {
            return "getMessage() threw " + broken.getClass().getName();
        }
    }

    private static String framesOf(Throwable thrown) {
        try {
            return StackFrames.formatWithApplication(thrown.getStackTrace(), MAX_FRAMES);
        } catch (RuntimeException broken) {
            return "";
        }
    }
}
