package io.reprise.broker.engine.live;

import io.reprise.broker.engine.match.SubscriptionTrie;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Finds the topics of a sorted map that match a filter, and skips the ranges that cannot match. */
final class WildcardSearch {
    /** A seek costs several steps, so short runs of mismatches are stepped over. */
    private static final int MISSES_BEFORE_SEEK = 4;

    private static final char AFTER_SEPARATOR = '/' + 1;

    private final SubscriptionTrie matcher;

    /** The text between the wildcards. Each part starts at the beginning of a level. */
    private final String[] literals;

    WildcardSearch(TopicFilter filter) {
        matcher = SubscriptionTrie.EMPTY.with(0, filter);
        String pattern = filter.pattern();
        boolean open = pattern.endsWith("*") || pattern.endsWith(">");
        literals = pattern.substring(0, pattern.length() - (open ? 1 : 0)).split("\\*/", -1);
    }

    /**
     * Passes on the values of the matching topics in order, starting at {@code fromTopic}.
     *
     * @param limit the number of topics to examine at most
     * @return the topic to continue with, or null if no later one matches
     */
    <V> @Nullable String forEach(NavigableMap<String, V> byTopic, String fromTopic, int limit, Consumer<V> action) {
        int examined = 0;
        int misses = 0;
        Iterator<Map.Entry<String, V>> rest =
                from(byTopic, fromTopic.compareTo(literals[0]) > 0 ? fromTopic : literals[0]);
        while (rest.hasNext()) {
            Map.Entry<String, V> next = rest.next();
            String topic = next.getKey();
            if (!topic.startsWith(literals[0])) {
                break;
            }
            if (examined++ == limit) {
                return topic;
            }
            if (!matcher.matchInclusions(topic).isEmpty()) {
                action.accept(next.getValue());
                misses = 0;
            } else if (++misses == MISSES_BEFORE_SEEK) {
                rest = from(byTopic, nextPossible(topic));
                misses = 0;
            }
        }
        return null;
    }

    private static <V> Iterator<Map.Entry<String, V>> from(NavigableMap<String, V> byTopic, String first) {
        return byTopic.tailMap(first, true).entrySet().iterator();
    }

    /** Returns a text after a mismatching topic, such that no topic between the two matches. */
    private String nextPossible(String topic) {
        int level = 0;
        for (String literal : literals) {
            if (!topic.startsWith(literal, level)) {
                String wanted = topic.substring(0, level) + literal;
                if (topic.compareTo(wanted) < 0) {
                    return wanted;
                }
                break;
            }
            level = topic.indexOf('/', level + literal.length()) + 1;
            if (level == 0) {
                return topic + Character.MIN_VALUE;
            }
        }
        // The topic is past the wanted text or has too many levels, and so is the rest of this subtree.
        return topic.substring(0, level - 1) + AFTER_SEPARATOR;
    }
}
