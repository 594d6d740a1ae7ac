package io.reprise.broker.ra.inbound.session;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.logging.FailureLog;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Limits what one bean's failures add to the server log: for each class of root cause, one stack trace and one count a minute. Thread-safe. */
final class BeanFailureLog {
    private static final int MAX_CAUSES = 1_000;
    private static final Duration TRACE_INTERVAL = Duration.ofMinutes(1);
    private static final Duration TRACE_INTERVAL_IN_OUTAGE = Duration.ofHours(1);

    private final Consumer<String> log;
    private final InstantSource clock;
    private final Map<String, Cause> causes = new LinkedHashMap<>();

    private final class Cause {
        final FailureLog counts = new FailureLog(log, clock);
        Instant lastTrace = Instant.MIN;
    }

    BeanFailureLog(Consumer<String> log, InstantSource clock) {
        this.log = log;
        this.clock = clock;
    }

    /** @param failure null if only its acknowledgement failed */
    synchronized void failed(Delivery delivery, @Nullable DeliveryFailure failure) {
        String type = failure == null
                ? "it was not acknowledged"
                : failure.rootCause().exceptionClass();
        cause(type)
                .counts
                .failed(type, delivery.msgId(), delivery.deliveryCount(), failure == null ? type : failure.kind());
    }

    /** Returns whether a stack trace is due, and if so counts it as logged. */
    synchronized boolean tryTrace(DeliveryFailure failure, boolean inOutage) {
        Cause cause = cause(failure.rootCause().exceptionClass());
        Instant now = clock.instant();
        boolean due = Duration.between(cause.lastTrace, now)
                        .abs()
                        .compareTo(inOutage ? TRACE_INTERVAL_IN_OUTAGE : TRACE_INTERVAL)
                >= 0;
        cause.lastTrace = due ? now : cause.lastTrace;
        return due;
    }

    private Cause cause(String type) {
        Cause cause = causes.computeIfAbsent(type, first -> new Cause());
        if (causes.size() > MAX_CAUSES) {
            causes.remove(causes.keySet().iterator().next());
        }
        return cause;
    }
}
