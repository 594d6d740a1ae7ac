package io.reprise.broker.ra.fake;

import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.ra.xa.BranchRegistry;
import io.reprise.broker.ra.xa.VpnAccess;
import java.util.List;
import java.util.stream.Stream;

/**
 * Access to a fixed set of VPNs.
 *
 * @param others the broker's other VPNs
 */
public record FixedAccess(VpnSpi vpn, BranchRegistry branches, List<? extends VpnSpi> others) implements VpnAccess {
    public FixedAccess(VpnSpi vpn, BranchRegistry branches) {
        this(vpn, branches, List.of());
    }

    @Override
    public String name() {
        return vpn.name();
    }

    @Override
    public List<String> vpnNames() {
        return Stream.concat(Stream.of(vpn), others.stream()).map(VpnSpi::name).toList();
    }

    @Override
    public VpnAccess sibling(String vpnName) {
        return others.stream()
                .filter(other -> other.name().equals(vpnName))
                .map(other -> new FixedAccess(other, branches))
                .findFirst()
                .orElseThrow();
    }
}
