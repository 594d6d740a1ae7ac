package io.reprise.broker.it.demo;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReceiptCounterTest {

    private static final Earthquake EVENT = new Earthquake("us", "earthquake", 5.1, "here", "{}");

    private final ReceiptCounter counter = new ReceiptCounter("this");

    @Test
    void countsEachQueueSeparately() {
        counter.add(receipt("a", "this", 1));
        counter.add(receipt("a", "this", 2));
        counter.add(receipt("b", "this", 2));

        assertThat(counter.countFor("a")).isEqualTo(2);
        assertThat(counter.countFor("b")).isEqualTo(1);
        assertThat(counter.inOrder()).isTrue();
    }

    @Test
    void duplicateMessageIsReportedAsOutOfOrder() {
        counter.add(receipt("a", "this", 2));
        counter.add(receipt("a", "this", 2));

        assertThat(counter.inOrder()).isFalse();
    }

    @Test
    void messagesOfEarlierRunsAreCountedSeparately() {
        assertThat(counter.add(receipt("a", "other", 1))).isFalse();

        assertThat(counter.countFor("a")).isZero();
        assertThat(counter.ofEarlierRuns()).isEqualTo(1);
    }

    @Test
    void demonstrationResultRoundTripsThroughItsLine() {
        DemonstrationResult result = new DemonstrationResult(1707, 1707, 39, true, 3);

        assertThat(DemonstrationResult.isResult(result.line())).isTrue();
        assertThat(DemonstrationResult.parse(result.line())).isEqualTo(result);
        assertThat(result.matches()).isTrue();
        assertThat(new DemonstrationResult(1707, 1706, 39, true, 0).matches()).isFalse();
        assertThat(new DemonstrationResult(1707, 1707, 39, false, 0).matches()).isFalse();
    }

    @Test
    void lateJoinerResultRoundTripsThroughItsLine() {
        LateResult result = new LateResult(1707, true, 3416);

        assertThat(LateResult.parse(result.line())).isEqualTo(result);
    }

    private static Receipt receipt(String queue, String run, int number) {
        return new Receipt(queue, run, number, EVENT.topic(), EVENT);
    }
}
