package io.reprise.broker.web.push;

import java.security.GeneralSecurityException;
import java.util.concurrent.atomic.AtomicReference;
import org.jboss.msc.service.ServiceActivator;
import org.jboss.msc.service.ServiceActivatorContext;
import org.jboss.msc.service.ServiceController;
import org.jboss.msc.service.ServiceName;
import org.jboss.msc.service.ServiceRegistry;
import org.jspecify.annotations.Nullable;
import org.wildfly.security.credential.PasswordCredential;
import org.wildfly.security.credential.store.CredentialStore;
import org.wildfly.security.password.interfaces.ClearPassword;

/** Reads the Elytron credential store {@value #STORE}. WildFly activates this class when it deploys the web module. */
public final class ElytronSecrets implements ServiceActivator {
    private static final String STORE = "reprise-webhooks";
    private static final ServiceName SERVICE =
            ServiceName.parse("org.wildfly.security.credential-store").append(STORE);
    private static final AtomicReference<@Nullable ServiceRegistry> SERVICES = new AtomicReference<>();

    @Override
    public void activate(ServiceActivatorContext context) {
        SERVICES.set(context.getServiceRegistry());
    }

    static String read(String alias) throws GeneralSecurityException {
        PasswordCredential credential = store().retrieve(alias, PasswordCredential.class);
        if (credential != null && credential.getPassword() instanceof ClearPassword password) {
            return new String(password.getPassword());
        }
        throw new GeneralSecurityException("it is not in the credential store '" + STORE + "'");
    }

    @SuppressWarnings("deprecation") // A service dependency would make the store mandatory.
    private static CredentialStore store() throws GeneralSecurityException {
        ServiceRegistry services = SERVICES.get();
        ServiceController<?> service = services == null ? null : services.getService(SERVICE);
        if (service != null
                && service.getState() == ServiceController.State.UP
                && service.getValue() instanceof CredentialStore store) {
            return store;
        }
        throw new GeneralSecurityException("the server has no running credential store '" + STORE + "'");
    }
}
