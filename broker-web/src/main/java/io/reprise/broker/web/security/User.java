package io.reprise.broker.web.security;

import io.reprise.broker.model.access.ClientIdentity;
import io.undertow.security.idm.Account;
import io.undertow.servlet.handlers.ServletRequestContext;
import java.security.Principal;
import java.util.List;
import java.util.Set;

/**
 * An authenticated user, as the broker names it. It takes the place of the server's account in a request.
 *
 * @param inexactName see {@link ClientIdentity#inexactName}
 * @param aliases see {@link ClientIdentity#aliases}
 */
public record User(String name, Set<String> roles, boolean inexactName, List<String> aliases)
        implements Principal, Account {
    /** The session attribute with the user of a single sign-on, whom the server's security domain does not know. */
    public static final String SESSION_ATTRIBUTE = User.class.getName();

    /** Makes this the user of the current request. */
    public void attachToRequest(String mechanism) {
        ServletRequestContext.requireCurrent()
                .getExchange()
                .getSecurityContext()
                .authenticationComplete(this, mechanism, false);
    }

    boolean isClient() {
        return roles.contains(Roles.CLIENT) || roles.contains(Roles.ADMIN);
    }

    ClientIdentity identity() {
        return new ClientIdentity(name, ClientIdentity.IN_SERVER, roles.contains(Roles.ADMIN), inexactName, aliases);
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
