package io.reprise.broker.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.match.RoutingTable;
import io.reprise.broker.model.testing.Fuzzer;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TopicFilterFuzzTest {
    private static final List<TopicName> TOPICS = Stream.of("a", "a/b", "a/bc/d", "a/b/c/d", "é/*", "#P2P/a", "$SYS/a")
            .map(TopicName::of)
            .toList();

    @Test
    void aParsedFilterMatchesTheSameTopicsInTheRoutingTable() {
        Fuzzer.text(List.of("a/>", "*/b*/d", "!a/b", ">", "é/*", "#P2P/>"), TopicFilter::of, filter -> {
            RoutingTable table = new RoutingTable();
            table.addTopicEndpoint(1, List.of(filter));

            assertThat(TopicFilter.of(filter.text())).isEqualTo(filter);
            for (TopicName topic : TOPICS) {
                assertThat(table.match(topic).isEmpty())
                        .as("%s", topic)
                        .isEqualTo(filter.isException() || !filter.matches(topic));
            }
        });
    }
}
