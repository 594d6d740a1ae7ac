package io.reprise.broker.engine.live;

import io.reprise.broker.model.management.VpnSettings;
import java.util.function.Supplier;

/**
 * Supplies the {@link LiveLimits} for the current VPN settings, and recomputes them only when the settings change.
 * Thread-safe.
 */
final class CurrentLimits implements Supplier<LiveLimits> {
    private final Supplier<VpnSettings> settings;
    private volatile Known known;

    private record Known(VpnSettings settings, LiveLimits limits) {
        static Known of(VpnSettings settings) {
            return new Known(settings, LiveLimits.of(settings));
        }
    }

    CurrentLimits(Supplier<VpnSettings> settings) {
        this.settings = settings;
        this.known = Known.of(settings.get());
    }

    @Override
    public LiveLimits get() {
        VpnSettings now = settings.get();
        Known last = known;
        if (last.settings() != now) {
            last = Known.of(now);
            known = last;
        }
        return last.limits();
    }
}
