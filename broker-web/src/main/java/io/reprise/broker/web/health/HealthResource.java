package io.reprise.broker.web.health;

import io.reprise.broker.model.vpn.HealthCheck;
import io.reprise.broker.web.broker.BrokerSource;
import io.reprise.broker.web.json.JsonText;
import io.reprise.broker.web.security.AnyVpn;
import io.reprise.broker.web.security.RequestRoles;
import io.reprise.broker.web.security.Roles;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reports the broker's health in the JSON format of MicroProfile Health: 200 and {@code UP}, or 503 and {@code DOWN}
 * with the checks that explain why. The liveness check needs no authentication and does not access the database. See
 * docs/monitoring.md.
 */
@Path("health")
public final class HealthResource {
    private static final String[] READERS = {Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR, Roles.CLIENT};

    private final BrokerHealth health;

    public HealthResource(BrokerSource source) {
        this.health = new BrokerHealth(source);
    }

    @GET
    @Path("live")
    @PermitAll
    public Response live() {
        List<HealthCheck> failures = health.fatalFailures();
        return response(failures.isEmpty(), failures);
    }

    @GET
    @Path("ready")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR, Roles.CLIENT})
    @AnyVpn
    public Response ready() {
        List<HealthCheck> checks = health.checks();
        return response(BrokerHealth.isReady(checks), visible(checks));
    }

    @GET
    @Path("ready/{vpn}")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR, Roles.CLIENT})
    public Response vpnReady(@PathParam("vpn") String vpn) {
        List<HealthCheck> checks = health.checksOfVpn(vpn);
        return response(
                checks.stream().filter(HealthCheck::affectsReadiness).allMatch(HealthCheck::up), visible(checks));
    }

    @GET
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR, Roles.CLIENT})
    @AnyVpn
    public Response all() {
        if (RequestRoles.onServer(READERS)) {
            List<HealthCheck> checks = health.checks();
            return response(BrokerHealth.isHealthy(checks), checks);
        }
        List<HealthCheck> own = health.checksOf(HealthResource::isVisible);
        // The user's roles may name only VPNs that do not exist yet.
        return response(own.stream().allMatch(HealthCheck::up) || BrokerHealth.isHealthy(own), visible(own));
    }

    private static List<HealthCheck> visible(List<HealthCheck> checks) {
        return RequestRoles.onServer(READERS) ? checks : BrokerHealth.visibleIn(checks, HealthResource::isVisible);
    }

    private static boolean isVisible(String vpn) {
        return RequestRoles.inVpn(vpn, READERS);
    }

    private static Response response(boolean up, List<HealthCheck> checks) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("status", status(up));
        body.put("checks", checks.stream().map(HealthResource::toJson).toList());
        return JsonText.uncachedResponse(up ? 200 : 503, JsonText.writeObject(body))
                .build();
    }

    private static Map<String, Object> toJson(HealthCheck check) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("name", check.name());
        json.put("status", status(check.up()));
        json.put("data", Map.of("detail", check.detail()));
        return json;
    }

    private static String status(boolean up) {
        return up ? "UP" : "DOWN";
    }
}
