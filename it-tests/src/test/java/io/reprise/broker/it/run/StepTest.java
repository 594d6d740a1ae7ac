package io.reprise.broker.it.run;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.junit.jupiter.api.Test;

class StepTest {
    @Test
    void aFailureNamesItsStepAndRootCause() {
        Runnable failing = () -> {
            throw new UncheckedIOException("no answer", new IOException("closed", new IOException("reset")));
        };

        assertThatThrownBy(() -> Step.run("publish", failing))
                .hasMessage("The step \"publish\" failed: no answer (java.io.IOException: reset)");
    }
}
