package io.reprise.broker.engine.redelivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.redelivery.FailingWorkload.Fault;
import io.reprise.broker.engine.redelivery.FailingWorkload.Kind;
import io.reprise.broker.engine.redelivery.FailingWorkload.Load;
import io.reprise.broker.engine.redelivery.WorkloadRun.Totals;
import io.reprise.broker.model.testing.Samples;
import java.time.Duration;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the outage settings that docs/redelivery.md recommends with a control that has only a redelivery delay. */
class PartialFailureTest {
    private static final Duration RECOMMENDED_INTERVAL = Duration.ofSeconds(1);
    private static final Duration RUN = Duration.ofMinutes(3);
    private static final Duration WHOLE_RUN = Duration.ofHours(2);

    /** The seeds are fixed, because the share of 90 % is a measured result and no invariant. */
    static Stream<FailingWorkload> workloads() {
        return LongStream.rangeClosed(1, Samples.of(40)).mapToObj(FailingWorkload::draw);
    }

    @ParameterizedTest
    @MethodSource("workloads")
    @Tag("slow")
    void recommendedSettingsKeepUpWithBackoffAlone(FailingWorkload workload) {
        Totals control = WorkloadRun.withBackoffOnly(workload, RUN);

        Totals totals = WorkloadRun.withOutageSettings(workload, RUN, RECOMMENDED_INTERVAL);

        System.out.println(workload + ": " + totals + ", control " + control
                + (workload.resemblesTotalOutage() ? ", like a total outage" : ""));
        if (!workload.resemblesTotalOutage()) {
            assertThat(totals.done() * 10).isGreaterThanOrEqualTo(control.done() * 9);
        }
        if (totals.deadLettered() > control.deadLettered()) {
            // A slower control has yet to reach the messages that it will dead-letter, so the final totals decide.
            assertThat(WorkloadRun.withOutageSettings(workload, WHOLE_RUN, RECOMMENDED_INTERVAL)
                            .deadLettered())
                    .isLessThanOrEqualTo(
                            WorkloadRun.withBackoffOnly(workload, WHOLE_RUN).deadLettered());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "CALLS, 2, 600, 250, 15, PT1M",
        "TENANT, 10, 300, 500, 15, PT1M",
        "TENANT, 10, 300, 500, 1, PT1S",
        "POISON, 33, 300, 0, 15, PT1M",
        "POISON, 33, 300, 500, 15, PT1S",
        "POISON_FIRST, 29, 70, 0, 15, PT1M",
        "POISON_FIRST, 80, 250, 0, 15, PT1S",
        "POISON_FIRST, 80, 250, 0, 1, PT1S"
    })
    void commonFaultsHoldUpNoGoodMessage(
            Kind kind, int percent, int messages, int gapMillis, int sessions, Duration interval) {
        FailingWorkload workload = new FailingWorkload(
                1, new Fault(kind, percent, 1, true, 50), new Load(messages, gapMillis, 50), sessions, 0, 5);
        Totals control = WorkloadRun.withBackoffOnly(workload, RUN);

        Totals totals = WorkloadRun.withOutageSettings(workload, RUN, interval);

        System.out.println(interval + " " + workload + ": " + totals + ", control " + control);
        assertThat(totals.deadLettered()).isZero();
        assertThat(totals.done()).isPositive().isGreaterThanOrEqualTo(control.done());
    }

    /** Idle sessions steal from each other's prefetch here, and the result of a call depends on its time. */
    @Test
    void aWorkloadHasTheSameTotalsInEveryRun() {
        FailingWorkload workload =
                new FailingWorkload(1, new Fault(Kind.PERIODS, 80, 1, true, 50), new Load(300, 0, 500), 15, 0, 5);

        assertThat(Stream.generate(() -> WorkloadRun.withBackoffOnly(workload, RUN))
                        .limit(6)
                        .distinct())
                .hasSize(1);
    }
}
