package io.reprise.broker.web.request;

import io.reprise.broker.model.error.BrokerException;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A request's query parameters, validated to be known and not repeated. Not thread-safe. */
public final class QueryParameters {
    private final MultivaluedMap<String, String> parameters;

    private QueryParameters(MultivaluedMap<String, String> parameters) {
        this.parameters = parameters;
    }

    /** Validates the parameters, and reports unknown and repeated ones to {@code problems}. */
    public static QueryParameters read(
            MultivaluedMap<String, String> parameters, Set<String> known, Problems problems) {
        return read(parameters, known, Set.of(), problems);
    }

    /** Validates the parameters. Those in {@code repeatable}, a subset of {@code known}, may be repeated. */
    public static QueryParameters read(
            MultivaluedMap<String, String> parameters, Set<String> known, Set<String> repeatable, Problems problems) {
        parameters.forEach((name, values) -> {
            if (!known.contains(name)) {
                problems.addInvalid("parameter " + name, "unknown", known.isEmpty() ? "none" : sorted(known));
            } else if (values.size() > 1 && !repeatable.contains(name)) {
                problems.addInvalid("parameter " + name, values.size() + " times", "once");
            }
        });
        return new QueryParameters(parameters);
    }

    public @Nullable String get(String name) {
        return parameters.getFirst(name);
    }

    /** Returns an integer from 1 to {@code max}, or empty if the parameter is absent or invalid. */
    public Optional<Integer> positiveInt(String name, int max, Problems problems) {
        String text = get(name);
        if (text == null) {
            return Optional.empty();
        }
        if (text.matches("0*[1-9][0-9]{0,9}") && Long.parseLong(text) <= max) {
            return Optional.of(Integer.parseInt(text));
        }
        problems.addInvalid("parameter " + name, "'" + text + "'", "1–" + max);
        return Optional.empty();
    }

    /** Returns a duration or size in the given unit, or empty if the parameter is absent or invalid. */
    public Optional<Long> quantity(String name, String unit, long min, long max, Problems problems) {
        return Optional.ofNullable(get(name))
                .flatMap(text -> problems.parseQuantity("parameter " + name, text, unit, min, max));
    }

    /** Returns the parameter's value; empty if it is absent, or after adding an error if it is not one of the choices. */
    public Optional<String> oneOf(String name, Problems problems, String... choices) {
        String text = get(name);
        if (text != null && !List.of(choices).contains(text)) {
            problems.addInvalid("parameter " + name, "'" + text + "'", String.join(", ", choices));
            return Optional.empty();
        }
        return Optional.ofNullable(text);
    }

    /** An absent parameter is false. */
    public boolean flag(String name, Problems problems) {
        return oneOf(name, problems, "true", "false").orElse("false").equals("true");
    }

    /** @throws BrokerException {@code INVALID_PARAMETER} if the request has a query parameter */
    public static void requireNone(UriInfo uri) {
        Problems problems = new Problems();
        read(uri.getQueryParameters(), Set.of(), problems);
        problems.throwIfAny();
    }

    /** Returns all values of a parameter in request order, or an empty list if it is absent. */
    public List<String> all(String name) {
        return parameters.getOrDefault(name, List.of());
    }

    private static String sorted(Set<String> names) {
        return String.join(", ", List.copyOf(names).stream().sorted().toList());
    }
}
