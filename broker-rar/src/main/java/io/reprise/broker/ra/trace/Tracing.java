package io.reprise.broker.ra.trace;

import io.reprise.broker.model.message.Message;
import io.reprise.broker.ra.server.ServerServices;
import org.jspecify.annotations.Nullable;

/** Starts the spans of the calling application, by OpenTelemetry's messaging conventions. Thread-safe. */
public interface Tracing {
    /** Null without the subsystem. No class of OpenTelemetry is loaded then, and the JIT compiler removes the callers' checks. */
    @Nullable
    Tracing SERVER = detect();

    /** A running span. Only the thread that started it may use it. */
    interface Operation {
        void fail(String errorType, String description);

        void end();
    }

    /** A running send, and the message to send, which carries the trace context. */
    record Send(Message message, Operation operation) {}

    Send send(Message message);

    /** Starts the span of a bean's work on a message. It is the thread's current span until it ends. */
    Operation process(Message message, Class<?> bean, String endpointName);

    /** The subsystem adds its modules to every deployment that uses CDI, as the broker's does. */
    private static @Nullable Tracing detect() {
        return ServerServices.provides("io.smallrye.opentelemetry.api.OpenTelemetryConfig")
                ? new OpenTelemetryTracing()
                : null;
    }
}
