package io.reprise.broker.engine.commit;

import static io.reprise.broker.engine.commit.SettlementLane.MAX_DEFERRAL_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests when the {@link Committer} must write, and when it must be woken, for settlements that nobody waits for [LOG.md L5]. */
class SettlementLaneTest {
    private final SettlementLane lane = new SettlementLane();
    private final long start = System.nanoTime();

    private static Operation operation(boolean deferrable) {
        return new Operation(1_000) {
            @Override
            protected boolean decide(Draft draft) {
                return true;
            }

            @Override
            protected boolean isDeferrable() {
                return deferrable;
            }
        };
    }

    @Test
    void theOldestDeferredOperationSetsTheDeadline() {
        assertThat(lane.nanosUntilDue(start)).isEqualTo(Long.MAX_VALUE);
        assertThat(lane.add(operation(true), start)).isTrue();
        assertThat(lane.nanosUntilDue(start)).isEqualTo(MAX_DEFERRAL_NANOS);

        assertThat(lane.add(operation(true), start + 500)).isFalse();

        assertThat(lane.nanosUntilDue(start + 500)).isEqualTo(MAX_DEFERRAL_NANOS - 500);
        assertThat(lane.nanosUntilDue(start + MAX_DEFERRAL_NANOS)).isNotPositive();
    }

    @Test
    void anUrgentOperationTakesTheDeferredOnesAlongInOrder() {
        Operation deferred = operation(true);
        Operation urgent = operation(false);
        lane.add(deferred, start);
        lane.nanosUntilDue(start);

        assertThat(lane.add(urgent, start)).isTrue();

        assertThat(lane.nanosUntilDue(start)).isZero();
        assertThat(lane.poll(new EarlyAnswers())).isSameAs(deferred);
        assertThat(lane.poll(new EarlyAnswers())).isSameAs(urgent);
        lane.add(operation(true), start);
        assertThat(lane.nanosUntilDue(start)).isPositive();
    }

    @Test
    void theTimerOfOneOperationServesTheNextUntilItRunsOut() {
        lane.add(operation(true), start);
        lane.poll(new EarlyAnswers());

        assertThat(lane.nanosUntilDue(start + 500)).isEqualTo(MAX_DEFERRAL_NANOS - 500);
        assertThat(lane.add(operation(true), start + 600)).isFalse();
        lane.poll(new EarlyAnswers());

        assertThat(lane.nanosUntilDue(start + 600 + MAX_DEFERRAL_NANOS)).isEqualTo(Long.MAX_VALUE);
        assertThat(lane.add(operation(true), start + 700 + MAX_DEFERRAL_NANOS)).isTrue();
    }
}
