package io.reprise.broker.web.health;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.Extension;

/** A CDI extension that registers the broker's health checks if the server has MicroProfile Health. */
public final class MicroProfileHealth implements Extension {
    /** Visible to applications only if the server has the subsystem. */
    private static final String API = "org.eclipse.microprofile.health.HealthCheck";

    void registerProcedures(@Observes AfterBeanDiscovery discovery) {
        if (isApiAvailable()) {
            HealthProcedures.register(discovery);
        }
    }

    private static boolean isApiAvailable() {
        try {
            Class.forName(API, false, MicroProfileHealth.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException absent) {
            return false;
        }
    }
}
