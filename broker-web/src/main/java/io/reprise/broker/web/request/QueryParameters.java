package io.reprise.broker.web.request;

import jakarta.ws.rs.core.MultivaluedMap;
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

    /** Returns all values of a parameter in request order, or an empty list if it is absent. */
    public List<String> all(String name) {
        return parameters.getOrDefault(name, List.of());
    }

    private static String sorted(Set<String> names) {
        return String.join(", ", List.copyOf(names).stream().sorted().toList());
    }
}
