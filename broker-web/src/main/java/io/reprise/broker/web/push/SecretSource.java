package io.reprise.broker.web.push;

import java.security.GeneralSecurityException;

/** Supplies the secrets of REST consumers. Thread-safe; may block. */
@FunctionalInterface
public interface SecretSource {
    /**
     * Returns the secret stored under an alias.
     *
     * @throws GeneralSecurityException if it is unavailable; the message is shown to management users
     */
    String read(String alias) throws GeneralSecurityException;
}
