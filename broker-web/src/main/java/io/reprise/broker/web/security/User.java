package io.reprise.broker.web.security;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.access.IdentityBuilder;
import io.undertow.security.idm.Account;
import io.undertow.servlet.handlers.ServletRequestContext;
import java.security.Principal;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * An authenticated user, as the broker names it. It takes the place of the server's account in a request.
 *
 * @param inexactName see {@link ClientIdentity#inexactName}
 * @param aliases see {@link ClientIdentity#aliases}
 * @param attributes those of the user's entry in a realm, from which the roles were derived
 */
public record User(
        String name, Set<String> roles, boolean inexactName, List<String> aliases, Map<String, Set<String>> attributes)
        implements Principal, Account {
    /** The session attribute with the user of a single sign-on, whom the server's security domain does not know. */
    public static final String SESSION_ATTRIBUTE = User.class.getName();

    /** A user whose attributes the broker does not have. */
    public User(String name, Set<String> roles, boolean inexactName, List<String> aliases) {
        this(name, roles, inexactName, aliases, Map.of());
    }

    /** Makes this the user of the current request. */
    public void attachToRequest(String mechanism) {
        ServletRequestContext.requireCurrent()
                .getExchange()
                .getSecurityContext()
                .authenticationComplete(this, mechanism, false);
    }

    /**
     * Returns whether the user may send and receive in a VPN.
     *
     * @throws BrokerException {@code ACCESS_DENIED} for a client of other VPNs only, so that its password does not count as a wrong one
     */
    boolean checkClient(String vpn) {
        List<String> clientRoles = List.of(Roles.CLIENT, Roles.ADMIN);
        boolean client = isClient(vpn);
        if (!client
                && roles.stream()
                        .anyMatch(own -> clientRoles.stream().anyMatch(role -> Roles.isForOneVpn(own, role)))) {
            throw notAClient(vpn);
        }
        return client;
    }

    /** Returns whether a connection to a VPN gets the same rights as one of the other user. Any role may count for a user who is not a client. */
    boolean hasSameRights(User other, String vpn) {
        return identity(vpn).equals(other.identity(vpn))
                && (isClient(vpn) ? other.isClient(vpn) : roles.equals(other.roles));
    }

    private boolean isClient(String vpn) {
        return has(Roles.CLIENT, vpn) || has(Roles.ADMIN, vpn);
    }

    BrokerException notAClient(String vpn) {
        return new BrokerException(
                ErrorCode.ACCESS_DENIED, "The user '" + name + "' lacks the role " + Roles.inVpn(Roles.CLIENT, vpn));
    }

    ClientIdentity identity(String vpn) {
        return new IdentityBuilder(name, ClientIdentity.IN_SERVER)
                .aliases(aliases)
                .administrator(has(Roles.ADMIN, vpn))
                .inexactName(inexactName)
                .vpnRole(roles.contains(Roles.inVpn(Roles.CLIENT, vpn)))
                .build();
    }

    private boolean has(String role, String vpn) {
        return roles.contains(role) || roles.contains(Roles.inVpn(role, vpn));
    }

    @Override
    public String getName() {
        return name;
    }

    @Override
    public Principal getPrincipal() {
        return this;
    }

    @Override
    public Set<String> getRoles() {
        return roles;
    }
}
