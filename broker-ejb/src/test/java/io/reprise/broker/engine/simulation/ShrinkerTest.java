package io.reprise.broker.engine.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ShrinkerTest {
    private final Trace fullTrace = Trace.of(1, Trace.Mode.SINGLE);

    /** Steps 3, 40 and 41 together break the rule "wanted". Step 3 without step 40 breaks another. */
    private static Optional<Failure> run(Trace trace) {
        if (!trace.kept().containsAll(List.of(3, 41))) {
            return Optional.empty();
        }
        return Optional.of(new Failure(trace, new Violation(trace.kept().contains(40) ? "wanted" : "other", "", null)));
    }

    @Test
    void keepsOnlyTheStepsThatBreakTheSameRule() {
        Failure shrunk =
                new Shrinker(ShrinkerTest::run, 200).shrink(run(fullTrace).orElseThrow());

        assertThat(shrunk.trace().id()).isEqualTo("single:1:3,40,41");
    }

    @Test
    void traceIdReproducesItsSteps() {
        Trace part = Trace.of(7, Trace.Mode.CLUSTER).keeping(List.of(0, 20, 21, 50));

        assertThat(Trace.parse(part.id()).steps()).isEqualTo(part.steps());
    }
}
