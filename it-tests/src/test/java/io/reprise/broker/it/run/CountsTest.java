package io.reprise.broker.it.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class CountsTest {

    private final Counts counts = new Counts();

    @Test
    void matchesWhenAllCountsAreExpectedAndInOrder() {
        counts.add("one", 39, 39);
        counts.add("other", 0, 0);
        counts.recordOrder(true);

        assertThat(counts.allMatch()).isTrue();
    }

    @Test
    void doesNotMatchWhenOneCountDiffers() {
        counts.add("one", 39, 39);
        counts.add("other", 38, 39);

        assertThat(counts.allMatch()).isFalse();
    }

    @Test
    void doesNotMatchWhenAMessageWasOutOfOrder() {
        counts.add("one", 39, 39);
        counts.recordOrder(false);
        counts.recordOrder(true);

        assertThat(counts.allMatch()).isFalse();
        assertThat(printed()).contains("in publish order: NO");
    }

    @Test
    void doesNotMatchWhenAFailureWasRecorded() {
        counts.fail("it ended early");

        assertThat(counts.allMatch()).isFalse();
        assertThat(printed()).contains("it ended early");
    }

    @Test
    void printsTableFollowedByRemarks() {
        counts.add("one", 39, 40);
        counts.remark("besides, 3");

        assertThat(printed()).containsPattern("one +39 +40").endsWith("besides, 3" + System.lineSeparator());
    }

    private String printed() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        counts.print(new PrintStream(bytes, true, StandardCharsets.UTF_8));
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
