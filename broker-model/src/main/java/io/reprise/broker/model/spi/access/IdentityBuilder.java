package io.reprise.broker.model.spi.access;

import io.reprise.broker.model.access.ClientIdentity;
import java.util.List;

/** Builds a {@link ClientIdentity}, whose flags are off unless they are set by name. Not thread-safe. */
public final class IdentityBuilder {
    private final String username;
    private final String address;
    private List<String> aliases = List.of();
    private boolean administrator;
    private boolean inexactName;
    private boolean anonymousDefault;
    private boolean vpnRole;

    public IdentityBuilder(String username, String address) {
        this.username = username;
        this.address = address;
    }

    public IdentityBuilder aliases(List<String> names) {
        aliases = names;
        return this;
    }

    public IdentityBuilder administrator(boolean value) {
        administrator = value;
        return this;
    }

    public IdentityBuilder inexactName(boolean value) {
        inexactName = value;
        return this;
    }

    public IdentityBuilder anonymousDefault(boolean value) {
        anonymousDefault = value;
        return this;
    }

    public IdentityBuilder vpnRole(boolean value) {
        vpnRole = value;
        return this;
    }

    public ClientIdentity build() {
        return new ClientIdentity(username, address, administrator, inexactName, aliases, anonymousDefault, vpnRole);
    }
}
