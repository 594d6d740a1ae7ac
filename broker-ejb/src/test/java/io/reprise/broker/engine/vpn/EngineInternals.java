package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.feature.FeatureHost;
import io.reprise.broker.engine.store.VpnStore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Gives the tests of other packages the package-private operations of an {@link EngineBroker}. */
public final class EngineInternals {
    private EngineInternals() {}

    /** Starts the three singletons' services, as the container would. */
    public static void startFeatures(EngineBroker engine) {
        EngineBroker.startFeatures(FeatureHost.of(() -> engine));
    }

    public static boolean isReady(EngineBroker engine, String vpn) {
        return engine.vpnNames().contains(vpn) && engine.supervisor(vpn).isReady();
    }

    public static void skipRetryDelay(EngineBroker engine, String vpn) {
        engine.supervisor(vpn).skipRetryDelay();
    }

    /** Makes one attempt to open the VPN. */
    public static void tryOpen(EngineBroker engine, String vpn) {
        engine.supervisor(vpn).tryOpen();
    }

    /**
     * Returns the core that currently serves the VPN, or null if this engine does not serve it. Each recovery creates a new core.
     */
    public static @Nullable VpnCore core(EngineBroker engine, String vpn) {
        OwnedVpn owned = engine.supervisor(vpn).epochOrNull();
        return owned == null ? null : owned.core();
    }

    public static void runBackgroundTasks(EngineBroker engine, String vpn) {
        engine.supervisor(vpn).epoch().runBackgroundTasks();
    }

    /** Returns whether the engine serves the VPN from this store. */
    public static boolean servesFrom(EngineBroker engine, String vpn, Supplier<VpnStore> store) {
        OwnedVpn owned = engine.supervisor(vpn).epochOrNull();
        return owned != null && owned.store() == store.get();
    }
}
