package io.reprise.broker.web.semp;

import io.reprise.broker.web.request.Problems;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * SEMP's {@code select} parameter: a comma-separated list of attribute names. {@code *} matches any characters, and a
 * leading {@code -} excludes names. A list with only exclusions starts from all attributes. Immutable.
 */
final class Select {
    private final Set<String> names;

    private Select(Set<String> names) {
        this.names = names;
    }

    static Select everything(Columns columns) {
        return new Select(columns.names());
    }

    static Select read(String text, Columns columns, Problems problems) {
        if (text.isEmpty()) {
            return everything(columns);
        }
        String[] parts = text.split(",", -1);
        Set<String> included = new LinkedHashSet<>();
        Set<String> excluded = new LinkedHashSet<>();
        boolean inclusions = false;
        for (String part : parts) {
            boolean exclusion = part.startsWith("-");
            inclusions |= !exclusion;
            (exclusion ? excluded : included)
                    .addAll(matchingNames(exclusion ? part.substring(1) : part, columns, problems));
        }
        Set<String> result = new LinkedHashSet<>(inclusions ? included : columns.names());
        result.removeAll(excluded);
        return new Select(result);
    }

    Set<String> names() {
        return names;
    }

    Map<String, Object> applyTo(Map<String, Object> row) {
        Map<String, Object> result = new LinkedHashMap<>(row);
        result.keySet().retainAll(names);
        return result;
    }

    private static Set<String> matchingNames(String part, Columns columns, Problems problems) {
        Wildcard wildcard = Wildcard.of(part);
        Set<String> result = new LinkedHashSet<>(columns.names());
        result.removeIf(name -> !wildcard.matches(name) && !name.equals(part + CollectionCounts.SUFFIX));
        if (result.isEmpty()) {
            problems.addInvalid(
                    "parameter select", "unknown attribute '" + part + "'", String.join(", ", columns.names()));
        }
        return result;
    }
}
