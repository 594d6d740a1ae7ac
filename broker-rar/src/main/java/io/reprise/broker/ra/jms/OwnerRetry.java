package io.reprise.broker.ra.jms;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnEndListeners;
import io.reprise.broker.model.vpn.Coordination;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Repeats a step on a cluster's workers until the VPN has an owner that accepts it. Thread-safe. */
record OwnerRetry(BrokerSpi broker, String vpnName) {
    private static final long INTERVAL_MILLIS = 50;

    /**
     * Starts without blocking.
     *
     * @param wanted asked before each attempt
     * @param failed gets a failure that a new owner would not cure, or the end of the VPN or of this broker
     */
    void start(BooleanSupplier wanted, Runnable step, Consumer<BrokerException> failed) {
        Executor workers = broker.coordination().orElseThrow().workers();
        try {
            workers.execute(() -> attempt(wanted, step, failed));
        } catch (RejectedExecutionException e) {
            failed.accept(new BrokerException(ErrorCode.VPN_DOWN, "The broker has stopped", e));
        }
    }

    private void attempt(BooleanSupplier wanted, Runnable step, Consumer<BrokerException> failed) {
        try {
            if (wanted.getAsBoolean()) {
                broker.requireStarted(vpnName);
                step.run();
            }
        } catch (BrokerException e) {
            if (Coordination.isFailover(e.code())
                    && !broker.shared(VpnEndListeners.class, VpnEndListeners::new)
                            .hasBrokerStopped()) {
                CompletableFuture.delayedExecutor(INTERVAL_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
                        .execute(() -> start(wanted, step, failed));
            } else {
                failed.accept(e);
            }
        }
    }
}
