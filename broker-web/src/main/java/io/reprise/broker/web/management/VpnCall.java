package io.reprise.broker.web.management;

import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.web.condition.Preconditions;
import io.reprise.broker.web.security.RequestRoles;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.SempCall;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.SecurityContext;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The path and headers of a request for an object in a VPN. JAX-RS creates one per request. */
public class VpnCall {
    public static final String VPN_NAME = "msgVpnName";

    @PathParam("vpn")
    private String vpn = "";

    @Context
    private @Nullable UriInfo uri;

    @Context
    private @Nullable Request request;

    @Context
    private @Nullable HttpHeaders headers;

    @Context
    private @Nullable SecurityContext caller;

    public final String vpn() {
        return vpn;
    }

    public final SempCall semp() {
        return new SempCall(
                Objects.requireNonNull(request, "not injected").getMethod(),
                Objects.requireNonNull(uri, "not injected"));
    }

    /** Returns the request's conditional headers. The description names the object in error messages. */
    public final Preconditions preconditions(String description) {
        return new Preconditions(Objects.requireNonNull(headers, "not injected"), description);
    }

    public final String link(String api, String... segments) {
        return semp().link(path(api, segments));
    }

    /** Returns the links of a resource in this VPN; see {@link SempCall#links}. */
    public final Map<String, String> links(List<String> collections, String api, String... segments) {
        return semp().links(collections, path(api, segments));
    }

    private String[] path(String api, String... segments) {
        return Stream.concat(Stream.of(api, "msgVpns", vpn), Stream.of(segments))
                .toArray(String[]::new);
    }

    /** Returns whether the caller may see message payloads. */
    public final boolean maySeePayloads() {
        return Stream.of(Roles.ADMIN, Roles.BROWSE)
                .anyMatch(Objects.requireNonNull(caller, "not injected")::isUserInRole);
    }

    /** Returns the {@link Caller} for engine calls, once the resource's roles have authorized the request. */
    public final Caller managementCaller() {
        return Caller.management(vpn);
    }

    /** Returns the {@link Caller} for calls that can involve other teams' applications, which takes one of these roles for the server. */
    public final Caller applicationCaller(String... serverRoles) {
        return RequestRoles.onServer(serverRoles) ? Caller.management(vpn) : Caller.vpnManagement(vpn);
    }
}
