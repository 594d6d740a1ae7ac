package io.reprise.broker.web.console;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.web.error.ServletErrors;
import io.reprise.broker.web.security.LoginService;
import io.reprise.broker.web.security.SessionLogin;
import io.reprise.broker.web.security.User;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;

/**
 * Enforces the lifetime, the current roles and the CSRF token of console sessions. Requests without a session pass unchanged. The filter
 * also runs for error pages, where it keeps the browser from showing its own password dialog in the console.
 */
public final class SessionFilter extends HttpFilter {
    private static final long serialVersionUID = 1L;
    private static final Set<String> SAFE_METHODS = Set.of("GET", "HEAD", "OPTIONS");

    private final transient InstantSource clock;

    public SessionFilter() {
        this(InstantSource.system());
    }

    public SessionFilter(InstantSource clock) {
        this.clock = clock;
    }

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        try {
            if (request.getDispatcherType() != DispatcherType.ERROR) {
                check(request);
            } else if (response.getStatus() == HttpServletResponse.SC_UNAUTHORIZED
                    && request.getHeader(ConsoleSession.TOKEN_HEADER) != null) {
                challenge(response);
            }
        } catch (BrokerException refusal) {
            refuse(response, refusal);
            return;
        }
        chain.doFilter(request, response);
    }

    private void check(HttpServletRequest request) throws ServletException {
        ConsoleSession session = ConsoleSession.of(request).orElse(null);
        if (session == null) {
            return;
        }
        if (clock.instant().isAfter(session.expiry()) || !followUser(request)) {
            ConsoleSession.end(request);
            if (!request.getServletPath().startsWith("/console")) {
                throw new BrokerException(ErrorCode.UNAUTHORIZED, "The session has expired. Sign in again.");
            }
        } else if (needsToken(request) && !session.hasToken(request.getHeader(ConsoleSession.TOKEN_HEADER))) {
            throw new BrokerException(
                    ErrorCode.ACCESS_DENIED,
                    "The header " + ConsoleSession.TOKEN_HEADER
                            + " does not match the console session. Reload the console.");
        }
    }

    /** Gives the request its user's current roles. Returns false if the user is gone. */
    private static boolean followUser(HttpServletRequest request) {
        SessionLogin login = SessionLogin.of(request).orElse(null);
        if (login == null) {
            return true;
        }
        Optional<User> current = login.user();
        if (!LoginService.TOKEN.equals(request.getAuthType())) {
            current.ifPresent(user -> user.attachToRequest(HttpServletRequest.FORM_AUTH));
        }
        return current.isPresent();
    }

    private static boolean needsToken(HttpServletRequest request) {
        boolean signIn =
                request.getMethod().equals("POST") && request.getServletPath().equals(SessionServlet.PATH);
        return !signIn && !SAFE_METHODS.contains(request.getMethod());
    }

    static void refuse(HttpServletResponse response, BrokerException refusal) throws IOException {
        if (refusal.code() == ErrorCode.UNAUTHORIZED) {
            challenge(response);
        }
        ServletErrors.writeProblem(response, refusal);
    }

    /** A 401 must carry a challenge [RFC 9110 §11.6.1]. Browsers ignore a scheme that they do not know. */
    private static void challenge(HttpServletResponse response) {
        response.setHeader("WWW-Authenticate", "Session realm=\"Reprise\"");
    }
}
