package io.reprise.broker.engine.match;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks the relations between filters against brute force, with every topic of up to three levels over a small
 * alphabet.
 */
class FilterRelationTest {
    private static final List<String> TOPIC_LEVELS =
            List.of("", "a", "ab", "abc", "b", "$a", "$ab", "#P2P", "#P2Pa", "#", "x");
    private static final List<String> FILTER_LEVELS =
            List.of("", "a", "ab", "a*", "ab*", "*", ">", "$a", "$a*", "$*", "#P2P", "#*", "b");

    private static List<String> pathsOfUpToThreeLevels(List<String> levels) {
        List<String> texts = new ArrayList<>(levels);
        for (String first : levels) {
            for (String second : levels) {
                texts.add(first + "/" + second);
                for (String third : levels) {
                    texts.add(first + "/" + second + "/" + third);
                }
            }
        }
        return texts.stream().filter(text -> !text.isEmpty()).toList();
    }

    @Test
    void relationsAgreeWithTheSetsOfMatchedTopics() {
        List<TopicName> topics =
                pathsOfUpToThreeLevels(TOPIC_LEVELS).stream().map(TopicName::of).toList();
        List<TopicFilter> filters = pathsOfUpToThreeLevels(FILTER_LEVELS).stream()
                .map(TopicFilter::ofDirectSubscriber)
                .filter(filter -> filter.text().chars().filter(c -> c == '/').count() < 2
                        || filter.text().hashCode() % 7 == 0)
                .toList();
        List<BitSet> selected =
                filters.stream().map(filter -> matchedTopics(filter, topics)).toList();

        for (int first = 0; first < filters.size(); first++) {
            for (int other = 0; other < filters.size(); other++) {
                check(filters.get(first), selected.get(first), filters.get(other), selected.get(other));
            }
        }
    }

    private static BitSet matchedTopics(TopicFilter filter, List<TopicName> topics) {
        BitSet bits = new BitSet();
        for (int i = 0; i < topics.size(); i++) {
            bits.set(i, filter.matches(topics.get(i)));
        }
        return bits;
    }

    /**
     * Checks that {@code covers} has no false positives, and that the overlap test has no false negatives and is
     * symmetric.
     */
    private static void check(TopicFilter first, BitSet firstMatches, TopicFilter other, BitSet otherMatches) {
        BitSet uncovered = (BitSet) otherMatches.clone();
        uncovered.andNot(firstMatches);
        if (FilterRelation.covers(first, other)) {
            assertThat(uncovered.isEmpty()).as("%s covers %s", first, other).isTrue();
        }
        boolean intersect = firstMatches.intersects(otherMatches);
        if (intersect) {
            assertThat(FilterRelation.overlap(first, other))
                    .as("%s meets %s", first, other)
                    .isTrue();
        }
        assertThat(FilterRelation.overlap(first, other)).isEqualTo(FilterRelation.overlap(other, first));
    }

    @Test
    void typicalFilterPairsHaveExactRelations() {
        assertThat(covers("orders/>", "orders/eu/*")).isTrue();
        assertThat(covers("orders/*/new", "orders/e*/new")).isTrue();
        assertThat(covers("orders/e*", "orders/eu")).isTrue();
        assertThat(covers(">", "a/b")).isTrue();
        assertThat(covers("a/>", "a/>")).isTrue();
        assertThat(covers("a/*", "a/>")).isFalse();
        assertThat(covers("a/>", "a")).isFalse();
        assertThat(covers(">", "#P2P/QUE/q")).isFalse();
        assertThat(covers("#P2P/>", "#P2P/QUE/q")).isTrue();
        assertThat(covers(">", "$state/x")).isFalse();
        assertThat(overlaps("a/*/c", "a/b/>")).isTrue();
        assertThat(overlaps("a/b*", "a/c*")).isFalse();
        assertThat(overlaps("a/b*", "a/bc*")).isTrue();
        assertThat(overlaps("a", "a/>")).isFalse();
        assertThat(overlaps("*", "$a")).isFalse();
        assertThat(overlaps(">", "#P2P/QUE/q")).isFalse();
    }

    private static boolean covers(String whole, String part) {
        return FilterRelation.covers(TopicFilter.ofDirectSubscriber(whole), TopicFilter.ofDirectSubscriber(part));
    }

    private static boolean overlaps(String first, String other) {
        return FilterRelation.overlap(TopicFilter.ofDirectSubscriber(first), TopicFilter.ofDirectSubscriber(other));
    }
}
