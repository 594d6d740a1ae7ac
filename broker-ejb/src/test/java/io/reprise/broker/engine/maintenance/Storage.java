package io.reprise.broker.engine.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.reprise.broker.engine.state.StorageUsage;
import io.reprise.broker.engine.store.DiskBound;
import io.reprise.broker.engine.vpn.TestVpn;

/** Drives the storage tasks of a {@link TestVpn}. */
public final class Storage {
    private static final int RUNS = 5;

    /** The newest entries are not measured until the index block that lists them is checkpointed. */
    private static final int UNMEASURED_BYTES = 256 << 10;

    private Storage() {}

    /** Runs the background tasks until they have nothing left to do, and checks the bound and the metrics. */
    public static DiskBound assertBound(TestVpn broker) {
        for (int i = 0; i < RUNS; i++) {
            broker.backgroundTasks.runAll();
        }
        DiskBound bound =
                DiskBound.of(broker.rows(), broker.administration.vpn().settings(), broker.clock.millis());
        bound.check();

        long entryBytes = broker.rows().log().stream()
                .mapToLong(entry -> entry.head().length + entry.bodyBytes())
                .sum();
        StorageUsage metrics = broker.core().entries().storage();
        assertThat(metrics.storedBytes()).isEqualTo(entryBytes + broker.rows().uploadedBytes());
        assertThat(metrics.neededBytes()).isLessThan(bound.neededBytes() + UNMEASURED_BYTES);
        // With a history, the check counts the most that its limits admit.
        if (broker.administration.vpn().settings().cacheExpireTime().isZero()) {
            assertThat(metrics.neededBytes()).isCloseTo(bound.neededBytes(), within(10_000L));
        }
        return bound;
    }
}
