package io.reprise.broker.model.selector;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.reprise.broker.model.testing.Fuzzer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SelectorFuzzTest {
    private static final Map<String, Object> FIELDS =
            Map.of("a", Integer.MIN_VALUE, "b", 0L, "c", Double.NaN, "s", "x_y%", "t", true);

    @Test
    void aParsedSelectorEvaluatesWithoutFailing() {
        Fuzzer.text(
                List.of(
                        "a / b * -2 + 0x1F - 017 >= 1.5e3 OR NOT (t = TRUE)",
                        "s NOT LIKE 'x!_%' ESCAPE '!' AND s IN ('it''s', 'b')",
                        "c NOT BETWEEN .5f AND 7L OR missing IS NOT NULL AND a <> +b"),
                SelectorParser::parse,
                selector -> assertThatCode(() -> {
                            selector.evaluate(FIELDS::get);
                            selector.evaluate(name -> null);
                        })
                        .doesNotThrowAnyException());
    }
}
