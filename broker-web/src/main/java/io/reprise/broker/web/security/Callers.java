package io.reprise.broker.web.security;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.RoutingSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.access.RemoteClients;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.web.broker.BrokerSource;
import jakarta.servlet.http.HttpServletRequest;
import java.security.Principal;

/** Maps an HTTP request to its identity under a VPN's access rules, from which administrators are exempt. */
public final class Callers {
    private Callers() {}

    /** Returns whether the caller has a role that allows sending and receiving. */
    public static boolean isClient(HttpServletRequest request) {
        return request.isUserInRole(Roles.CLIENT) || request.isUserInRole(Roles.ADMIN);
    }

    /** Returns the identity of an authenticated request. */
    public static ClientIdentity of(HttpServletRequest request) {
        Principal user = request.getUserPrincipal();
        ClientIdentity identity = user instanceof User known
                ? known.identity()
                : new ClientIdentity(
                        user == null ? "" : user.getName(),
                        ClientIdentity.IN_SERVER,
                        request.isUserInRole(Roles.ADMIN));
        return RemoteClients.authenticated(identity, request.getRemoteAddr());
    }

    /**
     * Connects to a VPN under the caller's access rules, or throws a {@code BrokerException}. Publishes are counted for
     * a client named after the user and address.
     */
    public static VpnSpi vpn(BrokerSource source, String vpnName, HttpServletRequest request) {
        return vpn(source.broker().routing(), vpnName, request);
    }

    public static VpnSpi vpn(RoutingSpi routing, String vpnName, HttpServletRequest request) {
        ClientIdentity caller = of(request);
        return named(routing.open(Caller.client(vpnName, caller)), caller);
    }

    /** Connects without a call through the container. */
    public static VpnSpi vpn(BrokerSpi broker, String vpnName, HttpServletRequest request) {
        ClientIdentity caller = of(request);
        return named(broker.vpn(vpnName, caller), caller);
    }

    private static VpnSpi named(VpnSpi vpn, ClientIdentity caller) {
        return vpn.named(caller.username() + "@" + caller.address());
    }
}
