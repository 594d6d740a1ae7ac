package io.reprise.broker.engine.state.index;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class IndexDamageTest {
    private final IndexDamage damage = new IndexDamage();

    @Test
    void alarmsSayWhenTheyLeaveFindingsOut() {
        IntStream.range(0, 10).forEach(this::addFinding);
        assertThat(damage.describe().values()).hasSize(10).noneMatch(detail -> detail.contains("Only"));

        addFinding(10);

        assertThat(damage.describe().values()).hasSize(10).allMatch(detail -> detail.contains("Only 10 of 11"));
    }

    private void addFinding(int block) {
        damage.add(new IndexDamage.Finding(512L * block, 512L * (block + 1), "cut", ""));
    }
}
