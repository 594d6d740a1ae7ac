package io.reprise.broker.web.health;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.security.AnyVpn;
import io.reprise.broker.web.security.RequestRoles;
import io.reprise.broker.web.security.Roles;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Serves the broker's metrics in the Prometheus text format. See docs/reference/metrics.md. Scrapers may add parameters of their own, so all are ignored. */
@Path("metrics")
public final class MetricsResource extends EngineResource {
    /** Prometheus text format 0.0.4. */
    static final String PROMETHEUS_TEXT = "text/plain;version=0.0.4;charset=utf-8";

    /** Reads the labels in order, because an endpoint's name may look like one. */
    private static final Pattern VPN_LABEL =
            Pattern.compile("\\w++\\{(?:\\w++=\"%1$s\",)*?vpn=\"(%1$s)\"".formatted("(?:[^\"\\\\]|\\\\.)*+"));

    @GET
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    @AnyVpn
    public Response metrics() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        broker().writeMetrics(out);
        byte[] text = RequestRoles.monitorsServer()
                ? out.toByteArray()
                : ofOwnVpns(out.toString(UTF_8)).getBytes(UTF_8);
        return Response.ok(text).type(PROMETHEUS_TEXT).build();
    }

    private static String ofOwnVpns(String metrics) {
        return Stream.of(metrics.split("\n"))
                .filter(line -> {
                    Matcher label = VPN_LABEL.matcher(line);
                    return line.startsWith("#")
                            || (label.lookingAt()
                                    && RequestRoles.monitors(label.group(1).translateEscapes()));
                })
                .collect(Collectors.joining("\n", "", "\n"));
    }
}
