package io.reprise.broker.web.management;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.management.ReplayLogView;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.web.broker.BrokerSource;
import io.reprise.broker.web.request.RequestTarget;
import io.reprise.broker.web.security.RequestRoles;
import io.reprise.broker.web.security.Roles;
import jakarta.annotation.Priority;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Accepts two habits of SEMP tools at the server's root: Ansible's private API prefixes, and the {@code +} that Ansible and KEDA send for
 * a space. A {@code +} means a space only if the name does not exist as written and does exist with spaces. If both exist, a
 * request that changes something is refused, because its repetition would reach the other object. So is a deletion soon after the
 * name with the plus was deleted. Thread-safe.
 */
@PreMatching
@Priority(Priorities.USER + 1)
public final class ToolPaths implements ContainerRequestFilter {
    private static final Pattern PRIVATE_API = Pattern.compile("^/SEMP/v2/__private_(config|monitor|action)__/");
    private static final Pattern IN_VPN = Pattern.compile("(/SEMP/v2/(config|monitor|action)/msgVpns/)(.*\\+.*)");
    private static final Pattern CONFIGURED_WITH_PLUS = Pattern.compile("/SEMP/v2/config/msgVpns/(.*(\\+|%2[Bb]).*)");
    private static final Set<String> READS = Set.of("GET", "HEAD", "OPTIONS");

    private final BrokerSource source;
    private final InstantSource clock;

    public ToolPaths(BrokerSource source, InstantSource clock) {
        this.source = source;
        this.clock = clock;
    }

    @Override
    public void filter(ContainerRequestContext request) {
        String path = request.getProperty(RequestTarget.AT_ROOT) == null
                ? request.getUriInfo().getRequestUri().getRawPath()
                : rewrite(request);
        if (request.getMethod().equals("DELETE")) {
            rememberDeletion(path);
        }
    }

    private DeletedNames deleted() {
        return source.broker().shared(DeletedNames.class, DeletedNames::new);
    }

    private void rememberDeletion(String path) {
        Matcher object = CONFIGURED_WITH_PLUS.matcher(path);
        if (object.find() && RequestRoles.inVpn(vpnOf(object.group(1)), Roles.ADMIN) && exists(object.group(1))) {
            deleted().add(segments(object.group(1)), clock.instant());
        }
    }

    /** Returns the path that the request has afterwards. */
    private String rewrite(ContainerRequestContext request) {
        URI uri = request.getUriInfo().getRequestUri();
        String written = PRIVATE_API.matcher(uri.getRawPath()).replaceFirst("/SEMP/v2/$1/");
        String path = withSpaces(written, request.getMethod());
        if (!path.equals(uri.getRawPath())) {
            request.setRequestUri(URI.create(uri.getScheme() + "://" + uri.getRawAuthority() + path
                    + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery())));
        }
        return path;
    }

    private static String vpnOf(String names) {
        return decode(names.split("/", 2)[0]);
    }

    /** A client encodes all names in the same way, so the first name with a {@code +} decides for the whole path. */
    private String withSpaces(String path, String method) {
        Matcher parts = IN_VPN.matcher(path);
        // This filter runs before the role check, whose refusal quotes the path and would show whether the name exists.
        if (!parts.matches() || path.contains("%20") || !RequestRoles.monitors(vpnOf(parts.group(3)))) {
            return path;
        }
        String names = parts.group(3);
        int end = names.indexOf('/', names.indexOf('+'));
        if (end < 0 && method.equals("PUT") && parts.group(2).equals("config")) {
            return path; // This creates the object under the name as written.
        }
        String first = end < 0 ? names : names.substring(0, end);
        String spaced = first.replace("+", "%20");
        boolean mayBeRepeated = method.equals("DELETE") && deleted().contains(segments(first), clock.instant());
        if (!exists(first) && !mayBeRepeated) {
            return exists(spaced) ? parts.group(1) + names.replace("+", "%20") : path;
        }
        if (!READS.contains(method) && exists(spaced)) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "the path " + first,
                    "ambiguous, because the name exists with a space, and exists or was just deleted with a plus",
                    "%2B for a plus, or %20 for a space");
        }
        return path;
    }

    private static List<String> segments(String path) {
        return Arrays.stream(path.split("/")).map(ToolPaths::decode).toList();
    }

    private boolean exists(String path) {
        List<String> segments = segments(path);
        return segments.size() == 1
                ? source.broker().vpnNames().contains(segments.get(0))
                : exists(segments.get(0), segments.subList(1, segments.size()));
    }

    /** The segments are a collection and a name, optionally followed by those of a child. */
    private boolean exists(String vpn, List<String> segments) {
        if (segments.size() != 2 && segments.size() != 4) {
            return false;
        }
        try {
            BrokerSpi broker = source.broker();
            return switch (segments.get(0)) {
                case "queues" -> has(filters(broker, vpn, EndpointKind.QUEUE, segments.get(1)), segments);
                case "topicEndpoints" ->
                    has(filters(broker, vpn, EndpointKind.TOPIC_ENDPOINT, segments.get(1)), segments);
                case "replayLogs" -> has(logFilters(broker, vpn, segments.get(1)), segments);
                default ->
                    objectName(segments)
                            .flatMap(broker.administration(vpn).objects()::find)
                            .isPresent();
            };
        } catch (BrokerException failure) {
            // Any other failure must end the request, or it could report a missing object that exists.
            if (failure.code() != ErrorCode.NOT_FOUND) {
                throw failure;
            }
            return false;
        }
    }

    private static boolean has(Optional<List<TopicFilter>> filters, List<String> segments) {
        return filters.filter(all -> segments.size() == 2
                        || all.stream().anyMatch(filter -> filter.text().equals(segments.get(3))))
                .isPresent();
    }

    private static Optional<List<TopicFilter>> filters(BrokerSpi broker, String vpn, EndpointKind kind, String name) {
        return broker.routing()
                .endpoints(Caller.management(vpn))
                .endpoint(kind, name)
                .map(EndpointView::subscriptions);
    }

    private static Optional<List<TopicFilter>> logFilters(BrokerSpi broker, String vpn, String name) {
        return broker.replay()
                .logs(Caller.management(vpn))
                .replayLogView()
                .filter(log -> log.name().equals(name))
                .map(ReplayLogView::filters);
    }

    private static Optional<ObjectName> objectName(List<String> segments) {
        String parent = segments.size() == 2 ? "" : segments.get(1);
        String name = segments.get(segments.size() - 1);
        return Arrays.stream(ObjectKind.values())
                .filter(kind -> kind.collection().equals(segments.get(segments.size() - 2)))
                .findFirst()
                .map(kind -> new ObjectName(
                        kind, parent, kind.syntaxAttribute().isEmpty() ? name : name.substring(name.indexOf(',') + 1)));
    }

    private static String decode(String segment) {
        return URLDecoder.decode(segment.replace("+", "%2B"), StandardCharsets.UTF_8);
    }
}
