package io.reprise.broker.model.spi.access;

import java.util.Optional;

/** Verifies a bearer token that a client gives as its password. Thread-safe; may block on the token's issuer. */
@FunctionalInterface
public interface TokenCheck {
    /**
     * Returns empty if the password does not have the form of a token. The grant holds only for the given VPN.
     *
     * @throws io.reprise.broker.model.error.BrokerException as {@link Credentials#login} does
     */
    Optional<Grant> check(String password, String vpnName);
}
