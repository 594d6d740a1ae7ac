package io.reprise.broker.engine.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.store.ReplayLogEntity;
import io.reprise.broker.model.topic.FilterSet;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which topics a replay log records, depending on its settings. */
class LogFilterTest {
    private static final Map<String, Object> FILTERING_ENABLED =
            Map.of("ingressEnabled", true, "topicFilterEnabled", true);

    private final LogFilter filter = new LogFilter();

    private static ReplayLogConfig log(Map<String, ?> settings, String... filters) {
        return ReplayLogConfig.of(
                        new ReplayLogEntity("v", "all", "{}", 3, 17),
                        Stream.of(filters).map(TopicFilter::of).toList())
                .withSettings(ReplayLogSettings.DEFAULTS.with(settings));
    }

    private boolean isLogged(ReplayLogConfig log, String topic) {
        return filter.accepts(log, TopicName.of(topic));
    }

    @Test
    void logsNothingWhileIngressIsDisabled() {
        assertThat(isLogged(log(Map.of("ingressEnabled", false)), "a")).isFalse();
        assertThat(isLogged(log(Map.of("ingressEnabled", true)), "a")).isTrue();
    }

    @Test
    void filtersApplyOnlyWhileFilteringIsEnabled() {
        assertThat(isLogged(log(Map.of("ingressEnabled", true), "a/>"), "b")).isTrue();
        assertThat(isLogged(log(FILTERING_ENABLED, "a/>", "!a/secret"), "a/b")).isTrue();
        assertThat(isLogged(log(FILTERING_ENABLED, "a/>", "!a/secret"), "a/secret"))
                .isFalse();
        assertThat(isLogged(log(FILTERING_ENABLED, "a/>"), "b")).isFalse();
        assertThat(isLogged(log(FILTERING_ENABLED), "a")).isFalse();
        assertThat(isLogged(log(FILTERING_ENABLED, "!b"), "a")).isFalse();
    }

    /** Includes queue topics, which are logged only if a filter names them explicitly. */
    @Test
    void agreesWithALinearScanOfTheFilters() {
        Random random = new Random(1);
        List<String> levels = List.of("a", "b", "*", "c*", "ca", "#P2P", "QUE");
        for (int run = 0; run < 300; run++) {
            List<TopicFilter> filters = new ArrayList<>();
            for (int i = random.nextInt(12); i >= 0; i--) {
                filters.add(TopicFilter.of((random.nextInt(4) == 0 ? "!" : "")
                        + randomTopic(levels, random)
                        + (random.nextInt(3) == 0 ? "/>" : "")));
            }
            ReplayLogConfig log = log(FILTERING_ENABLED).withFilters(filters);
            for (int i = 0; i < 30; i++) {
                String topic = randomTopic(List.of("a", "b", "ca", "c"), random);
                for (String candidate : List.of(topic, "#P2P/QUE/" + topic.replace('/', '-'))) {
                    assertThat(isLogged(log, candidate))
                            .as("%s by %s", candidate, filters)
                            .isEqualTo(FilterSet.of(filters).matches(TopicName.of(candidate)));
                }
            }
        }
    }

    private static String randomTopic(List<String> levels, Random random) {
        StringBuilder text = new StringBuilder(levels.get(random.nextInt(levels.size())));
        for (int i = random.nextInt(3); i > 0; i--) {
            text.append('/').append(levels.get(random.nextInt(levels.size())));
        }
        return text.toString();
    }
}
