package io.reprise.broker.engine.commit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class WakeUpPolicyTest {
    private static final int WAITS = 10_000;

    private final WakeUpPolicy policy = new WakeUpPolicy();

    @Test
    void neverHoldsForOccasionalSenders() {
        assertThat(holds(held -> false)).isZero();
    }

    @Test
    void holdsWhileSendersKeepReturning() {
        assertThat(holds(held -> true)).isEqualTo(WAITS - 1);

        policy.waitSkipped();

        assertThat(policy.holdsDuringWait()).isFalse();
    }

    @Test
    void rarelyHoldsWhileSendersAwaitRepliesAndResumesAfterwards() {
        assertThat(holds(held -> !held)).isLessThan(50);
        assertThat(holds(held -> true)).isGreaterThan(9_700);
    }

    private int holds(Predicate<Boolean> callersReturn) {
        int holds = 0;
        for (int i = 0; i < WAITS; i++) {
            boolean held = policy.holdsDuringWait();
            holds += held ? 1 : 0;
            policy.waitEnded(held, callersReturn.test(held));
        }
        return holds;
    }
}
