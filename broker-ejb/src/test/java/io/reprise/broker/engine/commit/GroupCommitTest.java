package io.reprise.broker.engine.commit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests when a commit waits briefly for the callers of the previous one, so that their next operations share one write. */
class GroupCommitTest {
    private static final long WRITE_NANOS = 500_000;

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
        assertThat(group.expectsCallers()).isTrue();
        assertThat(group.arrived()).isTrue();
        assertThat(group.expectsCallers()).isFalse();
    }

    @Test
    void doesNotWaitAfterBackgroundWorkManyCallersOrALargeCommit() {
        assertThat(group.expectsCallers()).isFalse();
        group.written(15, 15, 2048, WRITE_NANOS);
        assertThat(group.expectsCallers()).isFalse();
        group.written(2, 0, 200_000, WRITE_NANOS);
        assertThat(group.expectsCallers()).isFalse();
    }

    @Test
    void waitIsLimitedToOneWriteTimeAndToAFixedMaximum() {
        assertThat(group.waitNanos()).isBetween(WRITE_NANOS * 9 / 10, WRITE_NANOS);

        for (int i = 0; i < 100; i++) {
            group.written(1, 0, 0, 6_000_000_000L);
        }

        assertThat(group.waitNanos()).isLessThanOrEqualTo(GroupCommit.MAX_WAIT_NANOS);
    }

    @Test
    void rarelyWaitsForCallersThatDoNotReturnAndResumesWhenTheyDo() {
        assertThat(waitsIn(10_000, false)).isLessThan(100);
        assertThat(waitsIn(10_000, true)).isGreaterThan(9_700);
    }

    private int waitsIn(int entries, boolean callerReturns) {
        int waits = 0;
        for (int i = 0; i < entries; i++) {
            group.written(1, 0, 1024, WRITE_NANOS);
            waits += group.expectsCallers() ? 1 : 0;
            if (callerReturns) {
                group.arrived();
            }
            group.waitEnded();
        }
        return waits;
    }
}
