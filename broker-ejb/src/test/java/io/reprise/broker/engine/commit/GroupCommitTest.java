package io.reprise.broker.engine.commit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests when a commit waits briefly for the callers of the previous one, so that their next operations share one write. */
class GroupCommitTest {
    private static final long WRITE_NANOS = 3_000_000;
    private static final int ENTRIES = 10_000;

    private final GroupCommit group = new GroupCommit();

    @BeforeEach
    void learnTheWriteTime() {
        for (int i = 0; i < 100; i++) {
            group.written(0, 0, 0, WRITE_NANOS);
        }
    }

    @Test
    void waitsUntilTheCallersOfTheLastCommitHaveSubmittedAgain() {
        group.arrived();
        group.written(2, 1, 2048, WRITE_NANOS);

        assertThat(group.arrived()).isFalse();
        assertThat(waitsAfter(0)).isTrue();
        assertThat(group.arrived()).isTrue();
        assertThat(waitsAfter(0)).isFalse();
    }

    @Test
    void doesNotWaitAfterBackgroundWorkOrManyCallers() {
        assertThat(waitsAfter(0)).isFalse();

        group.written(90, 90, 2048, WRITE_NANOS);
        assertThat(waitsAfter(0)).isFalse();
    }

    @Test
    void afterLargeCommitsItWaitsAsLongAsASmallOneTakes() {
        for (int i = 0; i < 100; i++) {
            group.written(2, 0, 400_000, 3 * WRITE_NANOS);
        }

        assertThat(waitsAfter(WRITE_NANOS * 9 / 10)).isTrue();
        assertThat(waitsAfter(WRITE_NANOS)).isFalse();
    }

    @Test
    void withoutSmallCommitsItWaitsAsLongAsTheFasterLargeOnesTake() {
        GroupCommit fresh = new GroupCommit();
        for (int i = 0; i < 100; i++) {
            fresh.written(2, 0, 400_000, i % 2 == 0 ? 3 * WRITE_NANOS : WRITE_NANOS);
        }

        assertThat(fresh.nanosToPark(WRITE_NANOS * 9 / 10)).isPositive();
        assertThat(fresh.nanosToPark(WRITE_NANOS * 11 / 10)).isNotPositive();
    }

    @Test
    void waitIsLimitedToOneWriteTimeAndToAFixedMaximum() {
        group.written(1, 0, 0, WRITE_NANOS);
        assertThat(waitsAfter(WRITE_NANOS * 9 / 10)).isTrue();
        assertThat(waitsAfter(WRITE_NANOS)).isFalse();

        for (int i = 0; i < 100; i++) {
            group.written(1, 0, 0, 6_000_000_000L);
        }
        assertThat(waitsAfter(GroupCommit.MAX_WAIT_NANOS)).isFalse();
    }

    @Test
    void aPauseEndsTheWaitOnceMostCallersAreBack() {
        group.written(16, 0, 0, WRITE_NANOS);
        arrive(15);

        assertThat(waitsAfter(WRITE_NANOS / 4)).isTrue();
        assertThat(waitsAfter(WRITE_NANOS / 2)).isFalse();
    }

    @Test
    void rarelyWaitsForCallersThatDoNotReturnAndResumesWhenTheyDo() {
        assertThat(waits(1, 0, 0, WRITE_NANOS)).isLessThan(100);
        assertThat(waits(1, 0, 1, WRITE_NANOS / 2)).isGreaterThan(9_700);
    }

    @Test
    void keepsWaitingDespiteALateCallerUnlessTheWaitsTimeOut() {
        assertThat(waits(16, 1, 15, WRITE_NANOS / 2)).isEqualTo(ENTRIES);
        assertThat(waits(16, 1, 15, WRITE_NANOS)).isLessThan(100);
    }

    @Test
    void rarelyWaitsForCallersThatArriveSteadily() {
        assertThat(waits(4, 4, 4, WRITE_NANOS * 9 / 10)).isLessThan(100);
    }

    private int waits(int callers, int arrivalsDuringWrite, int arrivalsDuringWait, long waitedNanos) {
        int waits = 0;
        for (int i = 0; i < ENTRIES; i++) {
            arrive(arrivalsDuringWrite);
            group.written(callers, arrivalsDuringWrite, 1024, WRITE_NANOS);
            waits += waitsAfter(0) ? 1 : 0;
            arrive(arrivalsDuringWait);
            group.nanosToPark(waitedNanos / 2);
            assertThat(waitsAfter(waitedNanos)).isFalse();
            group.waitEnded(waitedNanos);
        }
        return waits;
    }

    private void arrive(int callers) {
        for (int i = 0; i < callers; i++) {
            group.arrived();
        }
    }

    private boolean waitsAfter(long waitedNanos) {
        return group.nanosToPark(waitedNanos) > 0;
    }
}
