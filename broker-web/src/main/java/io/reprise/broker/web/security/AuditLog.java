package io.reprise.broker.web.security;

import io.reprise.broker.model.logging.SafeLogger;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Context;
import java.security.Principal;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Logs the user, address, method, path and status, but not the body, of each modifying management request. */
public final class AuditLog implements ContainerResponseFilter {
    private static final System.Logger LOG = SafeLogger.of("io.reprise.broker.audit");
    private static final Set<String> READ_ONLY_METHODS = Set.of("GET", "HEAD", "OPTIONS");

    @Context
    private @Nullable HttpServletRequest servletRequest;

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        String path = request.getUriInfo().getRequestUri().getRawPath();
        if (path.contains("/SEMP/") && !READ_ONLY_METHODS.contains(request.getMethod())) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "user {0} from {1}: {2} {3} -> {4}",
                    user(request.getSecurityContext().getUserPrincipal()),
                    servletRequest == null ? "?" : servletRequest.getRemoteAddr(),
                    request.getMethod(),
                    path,
                    String.valueOf(response.getStatus()));
        }
    }

    /** Records what a request asked for, where its path does not say enough. */
    public static void detail(String user, String text) {
        LOG.log(System.Logger.Level.INFO, "user {0}: {1}", user, text);
    }

    private static String user(@Nullable Principal principal) {
        return principal == null ? "-" : principal.getName().replaceAll("\\p{Cntrl}", "?");
    }
}
