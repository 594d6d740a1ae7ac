package io.reprise.broker.engine.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.reprise.broker.engine.state.index.StorageUsage;
import io.reprise.broker.engine.store.DiskBound;
import io.reprise.broker.engine.vpn.TestVpn;

/** Drives the storage tasks of a {@link TestVpn}. */
public final class Storage {
    private static final int RUNS = 5;

    /**
     * The margin for the newest commits, whose needed bytes are not measured until a checkpoint has stored their part of the
     * log's index.
     */
    private static final int UNMEASURED_BYTES = 256 << 10;

    private Storage() {}

    /**
     * Runs the background tasks until they have nothing left to do, and checks disk usage against its {@link DiskBound} and the
     * storage metrics.
     */
    public static DiskBound assertBound(TestVpn broker) {
        for (int i = 0; i < RUNS; i++) {
            broker.backgroundTasks.runAll();
            broker.awaitIdle();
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
        // If recent messages are kept for subscribers, DiskBound counts the most that the limits allow, which may
        // exceed the metric.
        if (broker.administration.vpn().settings().cacheExpireTime().isZero()) {
            assertThat(metrics.neededBytes()).isCloseTo(bound.neededBytes(), within(10_000L));
        }
        return bound;
    }
}
