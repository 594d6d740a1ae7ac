package io.reprise.broker.web.undertow;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.web.security.LoginService;
import io.reprise.broker.web.security.User;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.servlet.handlers.ServletRequestContext;
import io.undertow.util.Headers;
import io.undertow.util.StatusCodes;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Authenticates tokens and single sign-on sessions for this web module alone, and leaves other requests to the server's mechanisms. */
record LoginHandler(LoginService logins, HttpHandler next) implements HttpHandler {
    static final Pattern BEARER = Pattern.compile("(?i)Bearer *([^ ]+) *");
    private static final String CHALLENGE = "Bearer realm=\"Reprise\"";

    @Override
    public void handleRequest(HttpServerExchange exchange) throws Exception {
        ServletRequestContext servlet = exchange.getAttachment(ServletRequestContext.ATTACHMENT_KEY);
        boolean admitted;
        try {
            admitted = logIn(exchange, servlet.getOriginalRequest());
        } catch (BrokerException refusal) {
            if (refusal.code() == ErrorCode.UNAUTHORIZED) {
                exchange.getResponseHeaders().add(Headers.WWW_AUTHENTICATE, CHALLENGE + ", error=\"invalid_token\"");
            }
            HandlerErrors.send(exchange, refusal.code(), String.valueOf(refusal.getMessage()));
            return;
        }
        if (admitted) {
            next.handleRequest(exchange);
        } else if (exchange.getStatusCode() < StatusCodes.BAD_REQUEST || exchange.isComplete()) {
            exchange.endExchange();
        } else {
            if (logins.acceptsTokens()) {
                exchange.getResponseHeaders().add(Headers.WWW_AUTHENTICATE, CHALLENGE);
            }
            servlet.getOriginalResponse().sendError(exchange.getStatusCode());
        }
    }

    private boolean logIn(HttpServerExchange exchange, HttpServletRequest request) {
        try {
            tokenUser(request).ifPresent(user -> user.attachToRequest(LoginService.TOKEN));
            logins.cachedUser(request).ifPresent(user -> user.attachToRequest(HttpServletRequest.BASIC_AUTH));
            boolean admitted = exchange.getSecurityContext().isAuthenticated() || authenticate(exchange);
            if (!exchange.getSecurityContext().isAuthenticated()) {
                logins.passwordRefused(request);
                if (exchange.getStatusCode() == StatusCodes.UNAUTHORIZED) {
                    logins.requireRealm(request);
                }
            }
            return admitted;
        } finally {
            LoginLimiter.loginEnded(exchange);
        }
    }

    private Optional<User> tokenUser(HttpServletRequest request) {
        if (!logins.acceptsTokens()) {
            return Optional.empty();
        }
        Matcher bearer = BEARER.matcher(Objects.toString(request.getHeader(Headers.AUTHORIZATION_STRING), ""));
        if (bearer.matches()) {
            return Optional.of(logins.userOf(bearer.group(1)));
        }
        try {
            return Optional.ofNullable(request.getSession(false))
                    .map(session -> (User) session.getAttribute(User.SESSION_ATTRIBUTE));
        } catch (IllegalStateException endedMeanwhile) {
            return Optional.empty();
        }
    }

    /** Elytron reports an unavailable realm as status 500, or passes on the exception of its driver. */
    private boolean authenticate(HttpServerExchange exchange) {
        boolean admitted;
        try {
            admitted = exchange.getSecurityContext().authenticate();
        } catch (IllegalArgumentException malformedHeader) {
            exchange.setStatusCode(StatusCodes.BAD_REQUEST);
            return false;
        } catch (RuntimeException fault) {
            throw logins.unavailable(fault.toString());
        }
        if (!admitted && exchange.getStatusCode() == StatusCodes.INTERNAL_SERVER_ERROR) {
            throw logins.unavailable("the security realm could not check a password");
        }
        return admitted;
    }
}
