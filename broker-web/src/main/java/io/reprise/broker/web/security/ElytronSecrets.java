package io.reprise.broker.web.security;

import io.reprise.broker.web.server.ServerServices;
import java.security.GeneralSecurityException;
import org.wildfly.security.credential.PasswordCredential;
import org.wildfly.security.credential.store.CredentialStore;
import org.wildfly.security.password.interfaces.ClearPassword;

/** Reads the Elytron credential store {@value #STORE}. */
public final class ElytronSecrets {
    private static final String STORE = "reprise-webhooks";

    private ElytronSecrets() {}

    public static String read(String alias) throws GeneralSecurityException {
        PasswordCredential credential = store().retrieve(alias, PasswordCredential.class);
        if (credential != null && credential.getPassword() instanceof ClearPassword password) {
            return new String(password.getPassword());
        }
        throw new GeneralSecurityException("it is not in the credential store '" + STORE + "'");
    }

    private static CredentialStore store() throws GeneralSecurityException {
        if (ServerServices.find("org.wildfly.security.credential-store." + STORE) instanceof CredentialStore store) {
            return store;
        }
        throw new GeneralSecurityException("the server has no running credential store '" + STORE + "'");
    }
}
