package io.reprise.broker.model.vpn;

import io.reprise.broker.model.access.ClientIdentity;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the VPN that a call to {@link Routing}, {@link Replay} or {@link Redelivery} addresses, and the client
 * whose access rules apply.
 *
 * @param client the authenticated client; null for management code that has already authorized the call
 * @param vpnOnly whether the user's roles hold only in this VPN. Restore points and recoveries are then limited to the applications
 *     that have all their beans in it
 */
public record Caller(String vpnName, @Nullable ClientIdentity client, boolean vpnOnly) {

    /** A caller that may recover any application, if it is an administrator. */
    public Caller(String vpnName, @Nullable ClientIdentity client) {
        this(vpnName, client, false);
    }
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

    /** Like {@link #management}, for a user whose roles hold only in this VPN. */
    public static Caller vpnManagement(String vpnName) {
        return new Caller(vpnName, null, true);
    }
}
