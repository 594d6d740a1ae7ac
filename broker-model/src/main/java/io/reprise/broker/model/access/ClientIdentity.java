package io.reprise.broker.model.access;

import java.util.List;
import java.util.stream.Stream;

/**
 * The identity of a VPN's client, used for access rules and endpoint ownership. The code that creates an identity must
 * have authenticated the client. Immutable.
 *
 * @param username a user of the server's security domain, or {@link #DEFAULT_USERNAME} for a client without credentials
 * @param address the client's IP address, as text
 * @param administrator whether the client is exempt from all access rules
 * @param inexactName whether the user's realm also accepts other spellings of the name, as LDAP does
 * @param aliases the other names that the realm accepts for the user, such as an email address. They only restrict the client
 * @param anonymousDefault whether a listener gave {@link #DEFAULT_USERNAME} to a remote client without credentials
 * @param vpnRole whether the user has a client's role for this very VPN, which admits it even if the VPN is closed
 */
public record ClientIdentity(
        String username,
        String address,
        boolean administrator,
        boolean inexactName,
        List<String> aliases,
        boolean anonymousDefault,
        boolean vpnRole) {
    /** The maximum length of a client username, in characters. */
    public static final int LONGEST_USERNAME = 189;

    /** The username of local applications without credentials, and the name of the built-in ACL profile. */
    public static final String DEFAULT_USERNAME = "default";

    /** The address used for applications deployed in this server. */
    public static final String IN_SERVER = "127.0.0.1";

    /** An application in this server without credentials. */
    public static final ClientIdentity DEFAULT = inServer(DEFAULT_USERNAME);

    public ClientIdentity {
        aliases = List.copyOf(aliases);
    }

    /** An authenticated user, or an application in this server. */
    public ClientIdentity(
            String username, String address, boolean administrator, boolean inexactName, List<String> aliases) {
        this(username, address, administrator, inexactName, aliases, false, false);
    }

    /** An identity whose name has only one spelling. */
    public ClientIdentity(String username, String address, boolean administrator) {
        this(username, address, administrator, false, List.of());
    }

    /** Returns the username, followed by the aliases. */
    public List<String> names() {
        return Stream.concat(Stream.of(username), aliases.stream()).toList();
    }

    /** Returns the identity of an application in this server that gave credentials. */
    public static ClientIdentity inServer(String username) {
        return new ClientIdentity(username, IN_SERVER, false);
    }
}
