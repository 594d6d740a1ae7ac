package io.reprise.broker.engine.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.testing.Seeds;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WildcardSearchTest {
    @Test
    void findsExactlyTheTopicsThatTheFilterMatches() {
        Random random = new Random(Seeds.seed());
        NavigableMap<String, TopicName> topics = new TreeMap<>();
        for (int i = 0; i < 1_000; i++) {
            String topic = text(random, "a", "a", "ab", "a!", "a0", "b", "$a", "*", ">", "a>", "#P2P");
            topics.put(topic, TopicName.of(topic));
        }

        for (int i = 0; i < 400; i++) {
            TopicFilter filter =
                    TopicFilter.ofDirectSubscriber(text(random, "*", "*", "*", "a*", "**", "a", "ab", "b", ">", "a>"));
            List<TopicName> found = new ArrayList<>();
            WildcardSearch search = new WildcardSearch(filter);
            String from = "";
            while (from != null) {
                from = search.forEach(topics, from, 1 + random.nextInt(50), found::add);
            }
            assertThat(found)
                    .as(filter.text())
                    .isEqualTo(topics.values().stream().filter(filter::matches).toList());
        }
    }

    private static String text(Random random, String... levels) {
        return random.ints(1 + random.nextInt(4), 0, levels.length)
                .mapToObj(i -> levels[i])
                .collect(Collectors.joining("/", random.nextInt(8) == 0 ? "/" : "", ""));
    }

    @ParameterizedTest
    @CsvSource({"s/3/5003/>, 1", "s/*/5003/price, 1", "*/*/500*/*, 11", "s/*, 0", "other/>, 0"})
    void skipsTopicsThatCannotMatch(String filter, int matches) {
        NavigableMap<String, Integer> topics = new TreeMap<>();
        for (int i = 0; i < 10_000; i++) {
            topics.put("s/" + i % 10 + "/" + i + "/price", i);
        }
        List<Integer> found = new ArrayList<>();

        String rest = new WildcardSearch(TopicFilter.of(filter)).forEach(topics, "", 99, found::add);

        assertThat(found).hasSize(matches);
        assertThat(rest).isNull();
    }
}
