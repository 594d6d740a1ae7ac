package io.reprise.broker.engine.vpn;

import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.vpn.VpnName;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives the definitions code access to a test's only VPN, {@code default}.
 *
 * @param supervisor called at each lookup of the VPN
 */
record DefaultVpnOnly(Supplier<@Nullable VpnSupervisor> supervisor) implements EngineDefinitions.Vpns {
    @Override
    public @Nullable VpnSupervisor find(String name) {
        VpnSupervisor current = supervisor.get();
        return name.equals("default") ? current : null;
    }

    @Override
    public void create(VpnName name, VpnSettings settings) {
        throw new AssertionError("VPN " + name + " is made");
    }
}
