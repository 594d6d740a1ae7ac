package io.reprise.broker.model.spi.access;

import io.reprise.broker.model.access.ClientIdentity;
import java.time.Instant;
import java.util.Optional;

/** Verifies a bearer token that a client gives as its password. Thread-safe; may block on the token's issuer. */
@FunctionalInterface
public interface TokenCheck {
    /** A client's identity, and the time after which it must log in again. */
    record Grant(ClientIdentity identity, Instant expiry) {
        public static Grant unlimited(ClientIdentity identity) {
            return new Grant(identity, Instant.MAX);
        }
    }

    /**
     * Returns empty if the password does not have the form of a token. The grant holds only for the given VPN.
     *
     * @throws io.reprise.broker.model.error.BrokerException as {@link Credentials#login} does
     */
    Optional<Grant> check(String password, String vpnName);
}
