package io.reprise.broker.ra.xa;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.VpnSpi;
import java.util.List;

/** Provides access to a VPN whose engine may not have started yet, or may have stopped. Thread-safe. */
public interface VpnAccess {
    /** Returns the VPN's name, which identifies the resource manager. */
    String name();

    /** Returns the VPN, or throws a {@code BrokerException} if it or the engine is unavailable. */
    VpnSpi vpn();

    /** Returns the uncompleted branches of this broker's adapters. Fails like {@link #vpn}. */
    BranchRegistry branches();

    /** Returns the names of all VPNs of the broker. Fails like {@link #vpn}. */
    List<String> vpnNames();

    /** Returns the accessor for another VPN of the same broker, which need not exist. */
    VpnAccess sibling(String vpnName);

    /** Returns whether both accessors refer to the same broker. Returns false if either broker is unavailable. */
    default boolean isSameBroker(VpnAccess other) {
        try {
            return branches() == other.branches();
        } catch (BrokerException e) {
            return false;
        }
    }
}
