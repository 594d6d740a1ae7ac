package io.reprise.broker.engine.live;

import io.reprise.broker.model.management.VpnSettings;
import java.util.function.Supplier;

/** Caches the {@link LiveLimits} until the VPN's settings change. Thread-safe. */
final class CurrentLimits implements Supplier<LiveLimits> {
    private final Supplier<VpnSettings> settings;
    private volatile Cached cached;

    private record Cached(VpnSettings settings, LiveLimits limits) {
        static Cached of(VpnSettings settings) {
            return new Cached(settings, LiveLimits.of(settings));
        }
    }

    CurrentLimits(Supplier<VpnSettings> settings) {
        this.settings = settings;
        this.cached = Cached.of(settings.get());
    }

    @Override
    public LiveLimits get() {
        VpnSettings current = settings.get();
        Cached last = cached;
        if (last.settings() != current) {
            last = Cached.of(current);
            cached = last;
        }
        return last.limits();
    }
}
