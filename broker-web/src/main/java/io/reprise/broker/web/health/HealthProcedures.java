package io.reprise.broker.web.health;

import io.reprise.broker.model.vpn.HealthCheck;
import io.reprise.broker.web.broker.JndiBrokerSource;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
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
        discovery.addBean(new ProcedureBean(Liveness.Literal.INSTANCE, () -> live(health.fatalFailures())));
        discovery.addBean(new ProcedureBean(Readiness.Literal.INSTANCE, () -> ready(health.checks())));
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
