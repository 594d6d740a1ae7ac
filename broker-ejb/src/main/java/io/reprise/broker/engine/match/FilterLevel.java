package io.reprise.broker.engine.match;

import io.reprise.broker.model.topic.TopicFilter;
import java.util.ArrayList;
import java.util.List;

/** One level of a topic filter; see docs/topics-and-queues.md. */
sealed interface FilterLevel {
    /** Matches exactly this text. */
    record Literal(String text) implements FilterLevel {}

    /** Matches any level that starts with this text, written {@code abc*}. */
    record Prefix(String text) implements FilterLevel {}

    /** Matches any single level, written {@code *}. */
    record Any() implements FilterLevel {}

    /** Matches one or more levels, written {@code >} as the last level. */
    record MultiLevel() implements FilterLevel {}

    FilterLevel ANY = new Any();
    FilterLevel MULTI_LEVEL = new MultiLevel();

    /** Parses a filter into levels. Only the last can be a {@link MultiLevel}. */
    static List<FilterLevel> of(TopicFilter filter) {
        String pattern = filter.pattern();
        List<FilterLevel> levels = new ArrayList<>();
        int from = 0;
        for (int to = pattern.indexOf('/'); to >= 0; to = pattern.indexOf('/', from)) {
            levels.add(parseLevel(pattern.substring(from, to)));
            from = to + 1;
        }
        String last = pattern.substring(from);
        levels.add(last.equals(">") ? MULTI_LEVEL : parseLevel(last));
        return levels;
    }

    private static FilterLevel parseLevel(String level) {
        if (level.equals("*")) {
            return ANY;
        }
        return level.endsWith("*") ? new Prefix(level.substring(0, level.length() - 1)) : new Literal(level);
    }
}
