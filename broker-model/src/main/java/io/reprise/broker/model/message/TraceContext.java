package io.reprise.broker.model.message;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A valid W3C trace context. A message carries it in the text properties {@value #PARENT} and {@value #STATE}; see docs/tracing.md.
 *
 * @param state the vendors' entries, or empty
 */
public record TraceContext(String parent, String state) {
    public static final String PARENT = "traceparent";
    public static final String STATE = "tracestate";

    /** The prefix of the properties that hold a CloudEvent's attributes, among them its distributed tracing extension. */
    private static final String EVENT_PREFIX = "cloudEvents_";

    /** The length that a system must pass on [W3C Trace Context §3.3.1.5]. */
    private static final int MAX_STATE_CHARACTERS = 512;

    /** Versions after 00 may append fields [W3C Trace Context §3.2.4]. */
    private static final Pattern VALID_PARENT = Pattern.compile(
            "(?!ff|00.{54})[0-9a-f]{2}-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}(-[!-~]{0,200})?");

    private static final Pattern VALID_STATE = Pattern.compile("[ -~]*");

    /**
     * Returns empty if the parent is missing or invalid, which must not fail a request. A state that is not printable ASCII is dropped,
     * and one that is too long loses its last entries.
     */
    public static Optional<TraceContext> parse(@Nullable Object parent, @Nullable Object state) {
        return parent instanceof String text
                        && VALID_PARENT.matcher(text.strip()).matches()
                ? Optional.of(new TraceContext(text.strip(), state instanceof String entries ? bounded(entries) : ""))
                : Optional.empty();
    }

    private static String bounded(String state) {
        String kept = state.length() <= MAX_STATE_CHARACTERS
                ? state
                : state.substring(0, Math.max(0, state.lastIndexOf(',', MAX_STATE_CHARACTERS)));
        String spaced = kept.replace('\t', ' ').strip();
        return VALID_STATE.matcher(spaced).matches() ? spaced : "";
    }

    /** Returns the message's own context, or else that of the CloudEvent that it holds. */
    public static Optional<TraceContext> of(Message message) {
        Map<String, Object> properties = message.properties();
        return parse(properties.get(PARENT), properties.get(STATE))
                .or(() -> parse(properties.get(EVENT_PREFIX + PARENT), properties.get(EVENT_PREFIX + STATE)));
    }

    /** Returns the values under their W3C names, without an empty state. */
    public Map<String, String> fields() {
        Map<String, String> fields = new LinkedHashMap<>(Map.of(PARENT, parent));
        if (!state.isEmpty()) {
            fields.put(STATE, state);
        }
        return fields;
    }

    /** Returns a copy of the message that carries this context instead of any other. */
    public Message applyTo(Message message) {
        Map<String, Object> properties = new LinkedHashMap<>(message.properties());
        properties.remove(STATE);
        properties.putAll(fields());
        return message.withProperties(properties);
    }
}
