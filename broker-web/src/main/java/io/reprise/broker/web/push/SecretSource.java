package io.reprise.broker.web.push;

import java.security.GeneralSecurityException;

/** Supplies the secrets of REST consumers. Thread-safe; may block. */
@FunctionalInterface
public interface SecretSource {
    /** Returns a credential store entry. The message of a failure is shown to management users. */
    String read(String alias) throws GeneralSecurityException;
}
