package io.reprise.broker.web.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The settings that each object had during a round. While a change is under way, both the old and the new ones may apply. */
final class SettingsHistory {
    /** A quota of 0 keeps only the newest message, also of a replay. */
    static final Predicate<Map<String, Object>> KEEPS_ONLY_NEWEST =
            is("maxMsgSpoolUsage", 0).or(is("maxSpoolUsage", 0));

    /** @param values empty while the object does not exist */
    private record Version(long requestedMillis, long confirmedMillis, Map<String, Object> values) {}

    private final Map<String, List<Version>> versions = new HashMap<>();

    void changed(String object, long requestedMillis, Map<String, Object> values) {
        versions.computeIfAbsent(object, first -> new ArrayList<>())
                .add(new Version(requestedMillis, Journal.now(), values));
    }

    /** Returns whether the settings may have met a condition at some time in an interval. */
    boolean mayHave(String object, long fromMillis, long toMillis, Predicate<Map<String, Object>> condition) {
        List<Version> all = versions.getOrDefault(object, List.of());
        return IntStream.range(0, all.size())
                .filter(i -> all.get(i).requestedMillis() <= toMillis)
                .filter(i -> i + 1 == all.size() || all.get(i + 1).confirmedMillis() >= fromMillis)
                .anyMatch(i -> condition.test(all.get(i).values()));
    }

    static Predicate<Map<String, Object>> is(String attribute, Object value) {
        return values -> String.valueOf(values.get(attribute)).equals(value.toString());
    }

    static Predicate<Map<String, Object>> isNot(String attribute, Object value) {
        return is(attribute, value).negate().and(values -> values.containsKey(attribute));
    }
}
