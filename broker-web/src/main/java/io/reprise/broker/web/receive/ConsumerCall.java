package io.reprise.broker.web.receive;

import io.reprise.broker.model.endpoint.EndpointKind;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import jakarta.ws.rs.core.UriInfo;
import java.security.Principal;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The path and the authenticated user of a request for HTTP consumers. JAX-RS creates one per request. */
public final class ConsumerCall {
    @PathParam("vpn")
    private String vpn = "";

    @PathParam("kind")
    private String kind = "";

    @PathParam("endpoint")
    private String endpoint = "";

    @PathParam("id")
    private @Nullable String id;

    @Context
    private @Nullable UriInfo uri;

    @Context
    private @Nullable SecurityContext caller;

    @Context
    private @Nullable HttpServletRequest request;

    String vpn() {
        return vpn;
    }

    EndpointKind kind() {
        return kind.equals("QUEUE") ? EndpointKind.QUEUE : EndpointKind.TOPIC_ENDPOINT;
    }

    String endpoint() {
        return endpoint;
    }

    UriInfo uri() {
        return Objects.requireNonNull(uri, "not injected");
    }

    HttpServletRequest request() {
        return Objects.requireNonNull(request, "not injected");
    }

    HttpConsumers consumers() {
        return Receiving.of(request().getServletContext());
    }

    String user() {
        Principal user = Objects.requireNonNull(caller, "not injected").getUserPrincipal();
        return user == null ? "" : user.getName();
    }

    /** Returns the key of the consumer in the path. It matches only a consumer that the caller created. */
    ConsumerKey key() {
        return new ConsumerKey(vpn, kind(), endpoint, Objects.requireNonNullElse(id, ""), user());
    }
}
