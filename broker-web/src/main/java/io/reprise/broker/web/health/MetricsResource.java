package io.reprise.broker.web.health;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.model.spi.management.MetricDetails;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.request.Problems;
import io.reprise.broker.web.request.QueryParameters;
import io.reprise.broker.web.security.AnyVpn;
import io.reprise.broker.web.security.RequestRoles;
import io.reprise.broker.web.security.Roles;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Serves the broker's metrics in the Prometheus text format. See docs/reference/metrics.md. */
@Path("metrics")
public final class MetricsResource extends EngineResource {
    /** Prometheus text format 0.0.4. */
    static final String PROMETHEUS_TEXT = "text/plain;version=0.0.4;charset=utf-8";

    private static final String DETAILS = "details";

    /** Reads the labels in order, because an endpoint's name may look like one. */
    private static final Pattern VPN_LABEL =
            Pattern.compile("\\w++\\{(?:\\w++=\"%1$s\",)*?vpn=\"(%1$s)\"".formatted("(?:[^\"\\\\]|\\\\.)*+"));

    @GET
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    @AnyVpn
    public Response metrics(@Context UriInfo uri) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Optional<MetricDetails> details = details(uri);
        if (details.isPresent()) {
            broker().writeMetrics(out, details.get());
        } else {
            broker().writeMetrics(out);
        }
        byte[] text = RequestRoles.monitorsServer()
                ? out.toByteArray()
                : ofOwnVpns(out.toString(UTF_8)).getBytes(UTF_8);
        return Response.ok(text).type(PROMETHEUS_TEXT).build();
    }

    /** Scrapers may add parameters of their own, so those are ignored. */
    private static Optional<MetricDetails> details(UriInfo uri) {
        MultivaluedMap<String, String> own = new MultivaluedHashMap<>(uri.getQueryParameters());
        own.keySet().retainAll(Set.of(DETAILS));
        Problems problems = new Problems();
        Optional<String> choice =
                QueryParameters.read(own, Set.of(DETAILS), problems).oneOf(DETAILS, problems, "all", "some", "none");
        problems.throwIfAny();
        return choice.map(text -> MetricDetails.valueOf(text.toUpperCase(Locale.ROOT)));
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
