package io.reprise.broker.web.live;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.access.LoginWatch;
import io.reprise.broker.web.broker.BrokerSource;
import io.reprise.broker.web.error.ServletErrors;
import io.reprise.broker.web.security.Callers;
import io.reprise.broker.web.undertow.ClientConnection;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.security.Principal;
import java.util.Collections;
import java.util.Set;

/** Rejects invalid WebSocket requests before the upgrade, while an HTTP response can still say why. */
final class WebSocketUpgradeFilter extends HttpFilter {
    private static final long serialVersionUID = 1L;
    private static final Set<String> PARAMETERS = Set.of("vpn", "token");
    private static final int UPGRADE_REQUIRED = 426;

    private final transient BrokerSource source;
    private final transient LiveConnections connections;

    WebSocketUpgradeFilter(BrokerSource source, LiveConnections connections) {
        this.source = source;
        this.connections = connections;
    }

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        String vpn = SocketConfigurator.vpn(request.getParameterMap());
        LoginWatch login;
        try {
            SubscribeServlet.requireClient(request);
            requireKnownParameters(request);
            Callers.vpn(source, vpn, request);
            connections.requireRoom();
            login = Callers.watch(request, vpn);
        } catch (BrokerException refusal) {
            ServletErrors.writeProblem(response, refusal);
            return;
        }
        if (!"websocket".equalsIgnoreCase(request.getHeader("Upgrade"))) {
            response.setHeader("Upgrade", "websocket");
            ServletErrors.writeProblem(
                    response,
                    ErrorCode.INVALID_PARAMETER,
                    UPGRADE_REQUIRED,
                    "this path accepts only WebSocket connections");
            return;
        }
        chain.doFilter(
                new RequestWithSocketUser(
                        request, new SocketUser(vpn, Callers.of(request, vpn), login, ClientConnection.current())),
                response);
    }

    /**
     * Passes the client's identity and connection to the WebSocket as the user principal, because a WebSocket cannot
     * query the request for them.
     */
    private static final class RequestWithSocketUser extends HttpServletRequestWrapper {
        private final SocketUser user;

        RequestWithSocketUser(HttpServletRequest request, SocketUser user) {
            super(request);
            this.user = user;
        }

        @Override
        public Principal getUserPrincipal() {
            return user;
        }
    }

    private static void requireKnownParameters(HttpServletRequest request) {
        for (String name : Collections.list(request.getParameterNames())) {
            if (!PARAMETERS.contains(name)) {
                throw BrokerException.refused(
                        ErrorCode.INVALID_PARAMETER, "parameter " + name, "unknown", "token, vpn");
            }
        }
    }
}
