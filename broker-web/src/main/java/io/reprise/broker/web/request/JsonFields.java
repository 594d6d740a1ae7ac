package io.reprise.broker.web.request;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.error.ErrorText;
import io.reprise.broker.model.json.StrictJson;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.replay.ReplayTime;
import io.reprise.broker.model.settings.InvalidSettingsException;
import io.reprise.broker.model.settings.Quantities;
import jakarta.ws.rs.core.UriInfo;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of a JSON object that a client sent: a request body, a WebSocket frame or a configuration object. Invalid fields are
 * collected in {@link Problems}, so that one answer reports them all. A parameter {@code allowed} describes the valid values for that
 * answer. Not thread-safe.
 */
public final class JsonFields {
    /** Describes a valid message id. */
    public static final String MESSAGE_ID = "a message id such as rmid1:00000-00000000000-00000000-00000001";

    /** Names a request's body in error messages. */
    public static final String BODY = "the request's body";

    private static final int MAX_BYTES = 1 << 20;

    private final Map<String, @Nullable Object> fields;
    private final Problems problems;

    /** Precedes a field's name in error messages. */
    private final String prefix;

    private JsonFields(Map<String, @Nullable Object> fields, Problems problems, String prefix) {
        this.fields = fields;
        this.problems = problems;
        this.prefix = prefix;
    }

    /** Reads a request body. Unknown fields and all query parameters are refused. */
    public static JsonFields ofBody(UriInfo uri, InputStream json, Set<String> known) {
        Problems problems = new Problems();
        QueryParameters.read(uri.getQueryParameters(), Set.of(), problems);
        JsonFields fields = new JsonFields(readObject(json), problems, "");
        fields.refuseUnknown(
                known,
                known.isEmpty()
                        ? "no attributes"
                        : known.stream().sorted().collect(Collectors.joining(", ", "the attributes ", "")));
        return fields;
    }

    /** @throws BrokerException {@code INVALID_PARAMETER} if the request has a field or a query parameter */
    public static void requireEmptyBody(UriInfo uri, InputStream json) {
        ofBody(uri, json, Set.of()).problems.throwIfAny();
    }

    /** @throws BrokerException {@code PARSE_ERROR} if the frame is not one JSON object */
    public static JsonFields ofFrame(String frame) {
        InputStream json = new ByteArrayInputStream(frame.getBytes(StandardCharsets.UTF_8));
        return new JsonFields(readObject(json), new Problems(), "field ");
    }

    /** Reads a configuration object: take its identifying fields first, and then {@link #applyTo apply} the rest as settings. */
    public static JsonFields ofConfig(Map<String, @Nullable Object> json, Problems problems) {
        return new JsonFields(new LinkedHashMap<>(json), problems, "");
    }

    /** Reads one JSON object of at most 1 MiB, keeping its order, or throws PARSE_ERROR. An empty stream is an empty object. */
    public static Map<String, @Nullable Object> readObject(InputStream in) {
        return StrictJson.parseOrEmpty(readBytes(in, MAX_BYTES), BODY);
    }

    /** Reads the whole stream. Throws PARSE_ERROR if it exceeds {@code maxBytes} or cannot be read to its end. */
    public static byte[] readBytes(InputStream in, int maxBytes) {
        try {
            byte[] bytes = RequestBodies.read(in, maxBytes + 1);
            if (bytes.length > maxBytes) {
                throw BrokerException.refused(
                        ErrorCode.PARSE_ERROR,
                        BODY,
                        "too large, more than " + maxBytes + " bytes",
                        "at most " + maxBytes + " bytes");
            }
            return bytes;
        } catch (IOException truncated) {
            throw StrictJson.unreadable(BODY, "it is incomplete");
        }
    }

    public Problems problems() {
        return problems;
    }

    public Set<String> names() {
        return fields.keySet();
    }

    public boolean has(String name) {
        return fields.containsKey(name);
    }

    /** Returns a field's value unchecked. */
    public Optional<Object> rawValue(String name) {
        return Optional.ofNullable(fields.get(name));
    }

    public void require(String name, String allowed) {
        if (!has(name)) {
            missing(name, allowed);
        }
    }

    public void rejectBoth(String first, String second) {
        if (has(first) && has(second)) {
            problems.addInvalid(
                    prefix + first + " and " + second,
                    fields.get(first) + " and " + fields.get(second),
                    "one of the two");
        }
    }

    /** Refuses each field that is not known and has not been taken. */
    public void refuseUnknown(Set<String> known, String allowed) {
        fields.forEach((name, value) -> {
            if (!known.contains(name)) {
                problems.addInvalid(name, ErrorText.value(name, value), allowed);
            }
        });
    }

    /**
     * Returns a field's converted value; empty if the field is absent or refused. JSON's null is a value, not an absent field.
     *
     * @param reader returns null to refuse the value
     */
    public <T> Optional<T> read(String name, String allowed, Function<@Nullable Object, @Nullable T> reader) {
        if (!has(name)) {
            return Optional.empty();
        }
        Object value = fields.get(name);
        T converted = reader.apply(value);
        if (converted == null) {
            problems.addInvalid(
                    prefix + name,
                    "'" + ErrorText.value(name, value) + "'",
                    allowed + ErrorText.quotesHint(value, literal -> reader.apply(literal) != null));
        }
        return Optional.ofNullable(converted);
    }

    public Optional<Boolean> flag(String name) {
        return read(name, "true, false", value -> value instanceof Boolean flag ? flag : null);
    }

    /** Reads a string that is not blank. */
    public Optional<String> text(String name, String allowed) {
        return read(name, allowed, value -> value instanceof String text && !text.isBlank() ? text : null);
    }

    /** Reads a list, and converts its items to strings. */
    public List<String> texts(String name) {
        return read(name, "a list of strings", JsonFields::textsOrNull).orElse(List.of());
    }

    /** Reads a whole number. The bounds are inclusive. */
    public Optional<Long> number(String name, long from, long to) {
        return number(name, from, to, "a whole number, " + from + "–" + to);
    }

    public Optional<Long> number(String name, long from, long to, String allowed) {
        return read(
                name, allowed, value -> value instanceof Long number && number >= from && number <= to ? number : null);
    }

    /** Reads a whole number in the given unit, or a text with its own, such as {@code 2m}. The bounds are inclusive. */
    public Optional<Long> quantity(String name, String unit, long from, long to) {
        return read(
                name,
                from + "–" + to + " " + unit,
                value ->
                        Quantities.within(unit, String.valueOf(value), from, to).orElse(null));
    }

    /** Reads a duration such as {@code PT20S}. The bounds are inclusive. */
    public Optional<Duration> duration(String name, Duration from, Duration to) {
        return read(
                name, from + "–" + to, value -> value instanceof String text ? durationOrNull(text, from, to) : null);
    }

    /** Reads Unix seconds or a time as text. A relative time counts back from the clock's. */
    public Optional<Instant> time(String name, InstantSource clock) {
        return replayTime(name).map(time -> time.resolve(clock));
    }

    /** Reads a time as an {@linkplain ReplayTime#resolveEnd inclusive end}. */
    public Optional<Instant> endTime(String name, InstantSource clock) {
        return replayTime(name).map(time -> time.resolveEnd(clock));
    }

    private Optional<ReplayTime> replayTime(String name) {
        return read(name, ReplayTime.ALLOWED, value -> value instanceof String || value instanceof Long ? value : null)
                .flatMap(value -> problems.parse(() -> ReplayTime.parse(name, value.toString())));
    }

    public Optional<ReplicationGroupMsgId> messageId(String name) {
        return read(name, MESSAGE_ID, value -> value instanceof String text ? idOrNull(text) : null);
    }

    /** Takes a field that may only repeat a name from the request's path. */
    public JsonFields takeSame(String name, String expected) {
        Object value = fields.remove(name);
        if (value != null && !value.equals(expected)) {
            problems.addInvalid(name, "'" + value + "'", "'" + expected + "', as in the path, or absent");
        }
        return this;
    }

    /** Takes the required field that names a new object. The rule throws if the name is invalid. */
    public String takeName(String name, String allowed, Consumer<String> rule) {
        Object value = fields.remove(name);
        if (value instanceof String text) {
            problems.check(() -> rule.accept(text));
            return text;
        }
        if (value == null) {
            missing(name, allowed);
        } else {
            problems.addInvalid(name, ErrorText.value(name, value), "text, " + allowed);
        }
        return "";
    }

    /** Applies the fields that have not been taken to {@code base}, and returns {@code base} if any is refused. */
    public <S> S applyTo(S base, BiFunction<S, Map<String, @Nullable Object>, S> change) {
        try {
            return change.apply(base, fields);
        } catch (InvalidSettingsException refused) {
            refused.problems().forEach(problem -> problems.add(problem.code(), problem.text()));
            return base;
        }
    }

    private void missing(String name, String allowed) {
        problems.add(ErrorCode.MISSING_PARAMETER, prefix + name + " is missing; allowed: " + allowed);
    }

    private static @Nullable Duration durationOrNull(String text, Duration from, Duration to) {
        try {
            Duration read = Quantities.duration(text);
            return read.compareTo(from) >= 0 && read.compareTo(to) <= 0 ? read : null;
        } catch (IllegalArgumentException malformed) {
            return null;
        }
    }

    private static @Nullable List<String> textsOrNull(@Nullable Object value) {
        return value instanceof List<?> items
                ? items.stream().map(String::valueOf).toList()
                : null;
    }

    private static @Nullable ReplicationGroupMsgId idOrNull(String text) {
        try {
            return ReplicationGroupMsgId.parse(text);
        } catch (BrokerException malformed) {
            return null;
        }
    }
}
