package io.reprise.broker.model.spi.access;

import io.reprise.broker.model.access.ClientIdentity;

/** Identifies the clients that connect over a network, so that none passes for an application in this server. */
public final class RemoteClients {
    /** The client username of a user who happens to be called {@code default}. */
    private static final String USER_NAMED_DEFAULT = "user:default";

    private RemoteClients() {}

    /** A user named {@code default} keeps that name only as an alias, which restricts and never grants. */
    public static ClientIdentity authenticated(ClientIdentity user, String address) {
        boolean reserved = user.username().equals(ClientIdentity.DEFAULT_USERNAME) && !user.administrator();
        return new IdentityBuilder(reserved ? USER_NAMED_DEFAULT : user.username(), address)
                .aliases(reserved ? user.names() : user.aliases())
                .administrator(user.administrator())
                .inexactName(user.inexactName())
                .vpnRole(user.vpnRole())
                .build();
    }

    /** @param username the client username that the operator has chosen for clients without credentials */
    public static ClientIdentity anonymous(String username, String address) {
        return new IdentityBuilder(username, address)
                .anonymousDefault(username.equals(ClientIdentity.DEFAULT_USERNAME))
                .build();
    }
}
