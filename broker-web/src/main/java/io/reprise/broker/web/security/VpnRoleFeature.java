package io.reprise.broker.web.security;

import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.DynamicFeature;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.FeatureContext;
import jakarta.ws.rs.core.SecurityContext;
import java.security.Principal;
import java.util.function.Predicate;

/** Lets {@code @RolesAllowed} accept a role for the VPN in an operation's path, such as {@code reprise-operator@hr}. Stateless. */
public final class VpnRoleFeature implements DynamicFeature {
    @Override
    public void configure(ResourceInfo resource, FeatureContext context) {
        if (!resource.getResourceMethod().isAnnotationPresent(ServerWide.class)) {
            context.register(
                    new RoleFilter(resource.getResourceMethod().isAnnotationPresent(AnyVpn.class)),
                    Priorities.AUTHENTICATION);
        }
    }

    private record RoleFilter(boolean anyVpn) implements ContainerRequestFilter {
        @Override
        public void filter(ContainerRequestContext request) {
            String vpn = request.getUriInfo().getPathParameters().getFirst("vpn");
            if (vpn != null) {
                request.setSecurityContext(
                        new WithRoles(request.getSecurityContext(), role -> RequestRoles.inVpn(vpn, role)));
            } else if (anyVpn) {
                request.setSecurityContext(new WithRoles(request.getSecurityContext(), RequestRoles::inAnyVpn));
            }
        }
    }

    private record WithRoles(SecurityContext server, Predicate<String> roles) implements SecurityContext {
        @Override
        public boolean isUserInRole(String role) {
            return roles.test(role);
        }

        @Override
        public Principal getUserPrincipal() {
            return server.getUserPrincipal();
        }

        @Override
        public boolean isSecure() {
            return server.isSecure();
        }

        @Override
        public String getAuthenticationScheme() {
            return server.getAuthenticationScheme();
        }
    }
}
