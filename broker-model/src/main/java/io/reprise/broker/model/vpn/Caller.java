package io.reprise.broker.model.vpn;

import io.reprise.broker.model.access.ClientIdentity;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the VPN that a call to {@link Routing}, {@link Replay} or {@link Redelivery} addresses, and the client
 * whose access rules apply.
 *
 * @param client the authenticated client; null for management code that has already authorized the call
 */
public record Caller(String vpnName, @Nullable ClientIdentity client) {
    /** An application in the server, with the rights of the client username {@code default}. */
    public static Caller application(String vpnName) {
        return new Caller(vpnName, ClientIdentity.DEFAULT);
    }

    public static Caller client(String vpnName, ClientIdentity client) {
        return new Caller(vpnName, client);
    }

    /** A caller to which no access rule applies, and which can also use a disabled VPN. */
    public static Caller management(String vpnName) {
        return new Caller(vpnName, null);
    }
}
