package io.reprise.broker.web.security;

import io.reprise.broker.model.spi.BrokerSpi;
import io.undertow.security.idm.Account;
import io.undertow.servlet.handlers.ServletRequestContext;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The roles of the user of this thread's request. Each method that takes roles asks for any one of them. */
public final class RequestRoles {
    private RequestRoles() {}

    public static boolean onServer(String... roles) {
        for (String role : roles) {
            if (ServletRequestContext.requireCurrent().getOriginalRequest().isUserInRole(role)) {
                return true;
            }
        }
        return false;
    }

    /** A role for the server holds in every VPN. */
    public static boolean inVpn(String vpn, String... roles) {
        return onServer(roles) || Stream.of(roles).anyMatch(role -> granted().contains(Roles.inVpn(role, vpn)));
    }

    public static boolean inAnyVpn(String... roles) {
        return Stream.of(roles)
                .anyMatch(role -> onServer(role) || granted().stream().anyMatch(name -> Roles.isForOneVpn(name, role)));
    }

    public static boolean monitorsServer() {
        return onServer(Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR);
    }

    public static boolean monitors(String vpn) {
        return inVpn(vpn, Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR);
    }

    public static List<String> monitoredVpns(BrokerSpi broker) {
        return broker.vpnNames().stream().filter(RequestRoles::monitors).toList();
    }

    /** Returns the roles for the server, and then those for single VPNs. */
    public static List<String> all() {
        return Stream.concat(
                        Roles.ALL.stream().filter(RequestRoles::onServer),
                        granted().stream().filter(Roles::isKnown).sorted())
                .distinct()
                .toList();
    }

    /** Returns the roles that decide a client's identity. Every send asks, and {@link #all} would query the server for each role. */
    static Set<String> ofClient() {
        Set<String> roles = new HashSet<>(granted());
        if (onServer(Roles.ADMIN)) {
            roles.add(Roles.ADMIN);
        }
        return roles;
    }

    private static Set<String> granted() {
        Account account = ServletRequestContext.requireCurrent()
                .getExchange()
                .getSecurityContext()
                .getAuthenticatedAccount();
        return account == null ? Set.of() : account.getRoles();
    }
}
