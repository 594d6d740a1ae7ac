package io.reprise.broker.ra.jms;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.CoordinationSpi;
import io.reprise.broker.model.spi.ThreadPools;
import io.reprise.broker.model.spi.VpnEndListeners;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Retries a step on the cluster's worker threads until the VPN has an owner that accepts it. Thread-safe. */
record OwnerRetry(BrokerSpi broker, String vpnName) {
    private static final long INTERVAL_MILLIS = 50;

    /**
     * Starts the attempts without blocking.
     *
     * @param stillNeeded checked before each attempt
     * @param onFailure receives a failure that a new owner would not fix, including the deletion of the VPN and the
     *     shutdown of this broker
     */
    void start(BooleanSupplier stillNeeded, Runnable step, Consumer<BrokerException> onFailure) {
        Executor workers = broker.coordination().orElseThrow().workers();
        try {
            workers.execute(() -> attempt(stillNeeded, step, onFailure));
        } catch (RejectedExecutionException e) {
            onFailure.accept(new BrokerException(ErrorCode.VPN_DOWN, "The broker has stopped", e));
        }
    }

    private void attempt(BooleanSupplier stillNeeded, Runnable step, Consumer<BrokerException> onFailure) {
        try {
            if (stillNeeded.getAsBoolean()) {
                broker.requireStarted(vpnName);
                step.run();
            }
        } catch (BrokerException e) {
            if (CoordinationSpi.isFailover(e.code())
                    && !broker.shared(VpnEndListeners.class, VpnEndListeners::new)
                            .hasBrokerStopped()) {
                ThreadPools.retryAfter(INTERVAL_MILLIS, () -> start(stillNeeded, step, onFailure));
            } else {
                onFailure.accept(e);
            }
        }
    }
}
