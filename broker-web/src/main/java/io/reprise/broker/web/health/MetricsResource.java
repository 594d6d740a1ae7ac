package io.reprise.broker.web.health;

import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.security.Roles;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.io.ByteArrayOutputStream;
import java.io.IOException;

/** Serves all of the broker's metrics in the Prometheus text format. See docs/reference/metrics.md. */
@Path("metrics")
public final class MetricsResource extends EngineResource {
    /** Prometheus text format 0.0.4. */
    static final String PROMETHEUS_TEXT = "text/plain;version=0.0.4;charset=utf-8";

    @GET
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response metrics() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        broker().writeMetrics(out);
        return Response.ok(out.toByteArray()).type(PROMETHEUS_TEXT).build();
    }
}
