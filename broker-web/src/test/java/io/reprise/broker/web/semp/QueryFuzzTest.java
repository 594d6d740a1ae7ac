package io.reprise.broker.web.semp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.reprise.broker.model.testing.Fuzzer;
import io.reprise.broker.web.request.Problems;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class QueryFuzzTest {
    private static final Columns COLUMNS =
            Columns.none().and("name", String.class).and("count", Long.class).and("up", Boolean.class);
    private static final Map<String, Object> ROW = Map.of("name", "a,b*", "count", 7L, "up", true);

    @Test
    void aParsedWhereEvaluatesWithoutFailing() {
        Fuzzer.text(
                List.of("name==a\\,*b\\*,count>=1.5e1", "up!=false,name<z", "count<-3"),
                text -> checked(problems -> Where.read(text, COLUMNS, problems)),
                where -> assertThatCode(() -> where.matches(ROW)).doesNotThrowAnyException());
    }

    @Test
    void aParsedSelectNamesOnlyKnownColumns() {
        Fuzzer.text(
                List.of("name,c*t", "*,-up"),
                text -> checked(problems -> Select.read(text, COLUMNS, problems)),
                select -> assertThat(select.applyTo(ROW).keySet()).isEqualTo(select.names()));
    }

    private static <T> T checked(Function<Problems, T> parser) {
        Problems problems = new Problems();
        T parsed = parser.apply(problems);
        problems.throwIfAny();
        return parsed;
    }
}
