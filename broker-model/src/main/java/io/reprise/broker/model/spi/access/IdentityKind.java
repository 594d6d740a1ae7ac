package io.reprise.broker.model.spi.access;

import io.reprise.broker.model.access.ClientIdentity;
import java.util.List;

/**
 * The byte that follows an identity's name and address on a link and in a stored session. Every release reads a value other than 1 as an
 * ordinary client, so all values may be written at every format level.
 */
public final class IdentityKind {
    private static final int CLIENT = 0;
    private static final int ADMINISTRATOR = 1;
    private static final int INEXACT_CLIENT = 2;
    private static final int ANONYMOUS_DEFAULT = 3;
    private static final int VPN_ROLE = 4;

    private IdentityKind() {}

    public static int of(ClientIdentity identity) {
        if (identity.administrator()) {
            return ADMINISTRATOR;
        }
        if (identity.anonymousDefault()) {
            return ANONYMOUS_DEFAULT;
        }
        return (identity.inexactName() ? INEXACT_CLIENT : CLIENT) | (identity.vpnRole() ? VPN_ROLE : 0);
    }

    public static ClientIdentity identity(String username, String address, int kind, List<String> aliases) {
        return new IdentityBuilder(username, address)
                .aliases(aliases)
                .administrator(kind == ADMINISTRATOR)
                .inexactName((kind & ~VPN_ROLE) == INEXACT_CLIENT)
                .anonymousDefault(kind == ANONYMOUS_DEFAULT)
                .vpnRole((kind & VPN_ROLE) != 0)
                .build();
    }
}
