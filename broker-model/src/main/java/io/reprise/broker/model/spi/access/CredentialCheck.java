package io.reprise.broker.model.spi.access;

import io.reprise.broker.model.access.ClientIdentity;
import java.util.Optional;

/** Verifies a password against the server's security domain. Thread-safe; may block on the security realm. */
@FunctionalInterface
public interface CredentialCheck {
    /**
     * Returns the client's identity, or empty if the credentials are wrong or the user is not allowed to be a client.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code VPN_STARTING} if the credentials cannot be checked
     *     at the moment
     */
    Optional<ClientIdentity> check(String username, String password);
}
