package io.reprise.broker.web.security;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.RoutingSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.access.LoginWatch;
import io.reprise.broker.model.spi.access.RemoteClients;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.web.broker.BrokerSource;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;

/** Maps an HTTP request to its identity under a VPN's access rules, from which administrators are exempt. */
public final class Callers {
    private Callers() {}

    /** Returns whether the caller has a role that allows sending and receiving in a VPN. */
    public static boolean isClient(String vpnName) {
        return RequestRoles.inVpn(vpnName, Roles.CLIENT, Roles.ADMIN);
    }

    /** Returns the identity of an authenticated request in one VPN. Throws {@code ACCESS_DENIED} unless it is a client's there. */
    public static ClientIdentity of(HttpServletRequest request, String vpnName) {
        User user = request.getUserPrincipal() instanceof User known
                ? known
                : new User(request.getRemoteUser(), RequestRoles.ofClient(), false, List.of());
        if (!isClient(vpnName)) {
            throw user.notAClient(vpnName);
        }
        return RemoteClients.authenticated(user.identity(vpnName), request.getRemoteAddr());
    }

    /** Returns the watch for a stream or consumer that the request opens in a VPN. */
    public static LoginWatch watch(HttpServletRequest request, String vpnName) {
        return LoginService.of(request.getServletContext()).watch(request, vpnName);
    }

    /** As {@link #of}, but also refuses a client that would miss the queues and access rules of the definitions file. */
    public static ClientIdentity admit(BrokerSpi broker, HttpServletRequest request, String vpnName) {
        ClientIdentity caller = of(request, vpnName);
        broker.requireDefinitions();
        return caller;
    }

    /**
     * Connects to a VPN under the caller's access rules, or throws a {@code BrokerException}. Publishes are counted for
     * a client named after the user and address.
     */
    public static VpnSpi vpn(BrokerSource source, String vpnName, HttpServletRequest request) {
        BrokerSpi broker = source.broker();
        return vpn(broker, broker.routing(), vpnName, request);
    }

    public static VpnSpi vpn(BrokerSpi broker, RoutingSpi routing, String vpnName, HttpServletRequest request) {
        ClientIdentity caller = admit(broker, request, vpnName);
        return named(routing.connect(Caller.client(vpnName, caller)), caller);
    }

    /** Connects without a call through the container. */
    public static VpnSpi vpn(BrokerSpi broker, String vpnName, HttpServletRequest request) {
        ClientIdentity caller = admit(broker, request, vpnName);
        return named(broker.vpn(vpnName, caller), caller);
    }

    private static VpnSpi named(VpnSpi vpn, ClientIdentity caller) {
        return vpn.named(caller.username() + "@" + caller.address());
    }
}
