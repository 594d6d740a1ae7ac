package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.delivery.DeliveryFailure.Cause;
import io.reprise.broker.model.logging.StackFrames;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Describes the bean's own exception, without the container's wrappers. An exception's methods are application code, and may throw. */
final class BeanFailures {
    private static final int MAX_DEPTH = 50;
    private static final int MAX_FRAMES = 12;

    private BeanFailures() {}

    static DeliveryFailure describe(Throwable thrown) {
        List<Throwable> chain = new ArrayList<>();
        for (Throwable next = thrown; next != null && chain.size() < MAX_DEPTH; next = causeOf(next)) {
            if (containsSame(chain, next)) {
                break;
            }
            chain.add(next);
        }
        Throwable last = chain.get(chain.size() - 1);
        List<Cause> own = chain.stream()
                .dropWhile(each -> each != last && each.getClass().getName().startsWith("jakarta.ejb."))
                .map(each -> new Cause(each.getClass().getName(), messageOf(each), framesOf(each)))
                .toList();
        Cause first = own.get(0);
        return new DeliveryFailure(
                first.exceptionClass(), first.message(), first.frames(), own.subList(1, own.size()), 0, "");
    }

    private static boolean containsSame(List<Throwable> chain, Throwable thrown) {
        return chain.stream().anyMatch(each -> each == thrown);
    }

    private static @Nullable Throwable causeOf(Throwable thrown) {
        try {
            return thrown.getCause();
        } catch (RuntimeException broken) {
            return null;
        }
    }

    private static String messageOf(Throwable thrown) {
        try {
            return Objects.requireNonNullElse(thrown.getMessage(), "");
        } catch (RuntimeException broken) {
            return "getMessage() threw " + broken.getClass().getName();
        }
    }

    private static String framesOf(Throwable thrown) {
        try {
            return StackFrames.format(thrown.getStackTrace(), MAX_FRAMES);
        } catch (RuntimeException broken) {
            return "";
        }
    }
}
