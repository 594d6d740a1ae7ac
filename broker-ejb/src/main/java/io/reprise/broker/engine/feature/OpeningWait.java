package io.reprise.broker.engine.feature;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.StartProgress;
import io.reprise.broker.model.spi.StartupWait;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Consumer;

/**
 * Holds applications' calls back while the broker opens, so that {@code @Startup} code needs no loop. All calls share one deadline, which
 * is at most four minutes after the broker's start: WildFly gives up a boot after five. Thread-safe.
 */
final class OpeningWait {
    private static final Duration WITHOUT_PROGRESS = Duration.ofMinutes(1);

    /** After this time no wait begins, and progress extends none. */
    private static final Duration WINDOW = Duration.ofMinutes(3);

    private final Consumer<String> requireStarted;
    private final InstantSource clock;
    private final Instant windowEnd;
    private final StartupWait startup;

    OpeningWait(Consumer<String> requireStarted, StartProgress progress, InstantSource clock) {
        this.requireStarted = requireStarted;
        this.clock = clock;
        windowEnd = clock.instant().plus(WINDOW);
        startup = new StartupWait(WITHOUT_PROGRESS, clock, () -> isInWindow() && progress.isAdvancing());
    }

    static OpeningWait of(BrokerSpi broker) {
        return broker.shared(
                OpeningWait.class,
                () -> new OpeningWait(broker::requireStarted, StartProgress.of(broker), InstantSource.system()));
    }

    private boolean isInWindow() {
        return clock.instant().isBefore(windowEnd);
    }

    /** Returns when the VPN has opened, or waiting does not help. */
    void await(String vpnName) {
        try {
            if (isInWindow()) {
                startup.retry(() -> requireStarted.accept(vpnName));
            }
        } catch (BrokerException notOpen) {
            // The call itself reports this, unless it works without an open VPN.
        }
    }
}
