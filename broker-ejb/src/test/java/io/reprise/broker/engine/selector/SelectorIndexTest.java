package io.reprise.broker.engine.selector;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.ArrivedMessage;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SelectorIndexTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "tenant = 't#'",
                "'t#' = tenant AND number > -1",
                "tenant IN ('t#', 'other#')",
                "region = 'eu' AND tenant = 't#'",
                "(region = 'eu' AND tenant = 't#') OR (region = 'us' AND tenant = 'other#')",
                "number = #",
                "number = #.0"
            })
    void evaluatesOneOfAHundredSelectors(String form) {
        List<Selector> selectors = IntStream.range(0, 100)
                .mapToObj(i -> Selector.compile(form.replace("#", "" + i)))
                .toList();
        AtomicInteger evaluations = new AtomicInteger();
        SelectorIndex<Selector> index = new SelectorIndex<>(selectors, selector -> {
            evaluations.incrementAndGet();
            return selector;
        });
        evaluations.set(0);
        Message message = Message.to(TopicName.of("q"))
                .property("region", "eu")
                .property("tenant", "t7")
                .property("number", 7)
                .build();

        assertThat(index.matching(new ArrivedMessage(message, 0), 1, null)).containsExactly(selectors.get(7));
        assertThat(evaluations).hasValue(1);
    }

    @Test
    void agreesWithEvaluatingEverySelector() {
        List<Selector> selectors = Stream.of(
                        "'1'",
                        "1",
                        "1.0",
                        "1.0f",
                        "0",
                        "-1",
                        "0.1",
                        "0.1f",
                        "16777217",
                        "16777216f",
                        "9007199254740993",
                        "TRUE")
                .flatMap(literal -> Stream.of(
                                "p = #",
                                "# = p",
                                "NOT p = #",
                                "p <> #",
                                "p = # OR p = 2",
                                "p = # OR p > 5",
                                "(p = #) = FALSE",
                                "p + 1 = #",
                                "p = # AND JMSXDeliveryCount = 1")
                        .map(form -> Selector.compile(form.replace("#", literal))))
                .toList();
        SelectorIndex<Selector> index = new SelectorIndex<>(selectors, selector -> selector);

        for (Object value : List.of(
                "1",
                (byte) 1,
                (short) 1,
                1,
                1L,
                1f,
                1d,
                -1,
                2,
                -0d,
                -0f,
                0.1,
                0.1f,
                16777216f,
                16777217,
                9007199254740992d,
                9007199254740993L,
                Double.NaN,
                true,
                false)) {
            Message message = Message.to(TopicName.of("q")).property("p", value).build();

            assertThat(index.matching(new ArrivedMessage(message, 0), 1, null))
                    .as("p = %s of %s", value, value.getClass())
                    .containsExactlyInAnyOrderElementsOf(selectors.stream()
                            .filter(selector -> selector.matches(new ArrivedMessage(message, 0), 1))
                            .toList());
        }
    }
}
