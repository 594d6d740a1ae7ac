package io.reprise.broker.model.spi.access;

import io.reprise.broker.model.access.ClientIdentity;
import java.util.Optional;
import java.util.Set;

/** Like {@link CredentialCheck}, but also for users who have none of the broker's roles. Thread-safe; may block on the security realm. */
@FunctionalInterface
public interface AccountCheck {
    /** @param client whether one of the roles allows the user to be a client */
    record Account(ClientIdentity identity, Set<String> roles, boolean client, LoginWatch watch) {
        public Account(ClientIdentity identity, Set<String> roles, boolean client) {
            this(identity, roles, client, LoginWatch.NONE);
        }
    }

    /** Returns empty if the credentials are wrong. The account holds only for the given VPN. */
    Optional<Account> find(String username, String password, String vpnName);
}
