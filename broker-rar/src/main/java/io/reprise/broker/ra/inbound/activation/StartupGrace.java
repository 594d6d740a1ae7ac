package io.reprise.broker.ra.inbound.activation;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.CoordinationSpi;
import java.time.Duration;

/**
 * The first 30 seconds of an activation, in which a starting VPN is not a failure. Waiting also lets the definitions file create a
 * queue before the bean creates it with default settings. One thread at a time.
 */
final class StartupGrace {
    static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private static final long POLLS = Duration.ofSeconds(30).dividedBy(POLL_INTERVAL);

    private long pollsLeft = POLLS;
    private long failoverPollsLeft = POLLS;

    /** Restarts the time allowed for a failover. Called after each successful bind. */
    void onBound() {
        failoverPollsLeft = POLLS;
    }

    /** Whether to bind again after {@link #POLL_INTERVAL}, without counting an attempt, because the VPN is failing over. */
    boolean awaitsOwner(BrokerSpi broker, ErrorCode cause) {
        return broker.coordination().isPresent() && CoordinationSpi.isFailover(cause) && failoverPollsLeft-- > 0;
    }

    /** Whether to ask again after {@link #POLL_INTERVAL} instead of binding. Once false, it stays false. */
    boolean shouldWait(BrokerSpi broker, String vpn) {
        pollsLeft = pollsLeft > 0 && isStarting(broker, vpn) ? pollsLeft - 1 : 0;
        return pollsLeft > 0;
    }

    private static boolean isStarting(BrokerSpi broker, String vpn) {
        try {
            broker.requireStarted(vpn);
            return false;
        } catch (BrokerException e) {
            return e.code() == ErrorCode.VPN_STARTING;
        }
    }
}
