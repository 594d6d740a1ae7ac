package io.reprise.broker.web.request;

import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.TraceContext;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Passes the W3C trace context of a publish request on to its message. Stateless. */
public final class TraceHeaders {
    private TraceHeaders() {}

    /**
     * A context in the message itself wins, because a header may describe only the last hop. Repeated headers are joined by commas,
     * which continues a state and invalidates a parent [W3C Trace Context §3.3.1.1].
     */
    public static Message addTo(Message message, MultivaluedMap<String, String> headers) {
        if (message.properties().containsKey(TraceContext.PARENT)) {
            return message;
        }
        return TraceContext.of(message)
                .or(() -> TraceContext.parse(joined(headers, TraceContext.PARENT), joined(headers, TraceContext.STATE)))
                .map(context -> context.applyTo(message))
                .orElse(message);
    }

    private static @Nullable String joined(MultivaluedMap<String, String> headers, String name) {
        List<String> values = headers.get(name);
        return values == null ? null : String.join(",", values);
    }
}
