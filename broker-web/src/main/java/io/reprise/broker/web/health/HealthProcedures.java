package io.reprise.broker.web.health;

import io.reprise.broker.model.vpn.HealthCheck;
import io.reprise.broker.web.broker.JndiBrokerSource;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponse.Status;
import org.eclipse.microprofile.health.Liveness;
import org.eclipse.microprofile.health.Readiness;

/**
 * Provides {@code /reprise/health/live} and {@code /reprise/health/ready} as MicroProfile Health procedures. This class
 * must not be loaded if the server lacks that API. The server's management interface calls the procedures on its own
 * threads.
 */
final class HealthProcedures {
    private HealthProcedures() {}

    static void register(AfterBeanDiscovery discovery) {
        BrokerHealth health = new BrokerHealth(new JndiBrokerSource());
        addProcedure(discovery, Liveness.Literal.INSTANCE, () -> live(health.fatalFailures()));
        addProcedure(discovery, Readiness.Literal.INSTANCE, () -> ready(health.checks()));
    }

    /**
     * The bean's class is the API interface, because CDI assigns a bean to the module of its class. WildFly looks for
     * procedures only among the classes that its own subsystem sees, and not in the modules of an EAR.
     */
    private static void addProcedure(
            AfterBeanDiscovery discovery, Annotation qualifier, org.eclipse.microprofile.health.HealthCheck procedure) {
        Class<?> api = org.eclipse.microprofile.health.HealthCheck.class;
        discovery
                .addBean()
                .beanClass(api)
                .types(api, Object.class)
                .qualifiers(qualifier, Any.Literal.INSTANCE)
                .createWith(context -> procedure);
    }

    static HealthCheckResponse live(List<HealthCheck> failures) {
        return new HealthCheckResponse("reprise-live", status(failures.isEmpty()), Optional.empty());
    }

    /** Omits the reasons for failures, because most servers expose health checks without authentication. */
    static HealthCheckResponse ready(List<HealthCheck> checks) {
        Map<String, Object> states = new TreeMap<>();
        checks.forEach(check -> states.put(check.name(), status(check.up()).name()));
        return new HealthCheckResponse("reprise-ready", status(BrokerHealth.isReady(checks)), Optional.of(states));
    }

    private static Status status(boolean up) {
        return up ? Status.UP : Status.DOWN;
    }
}
