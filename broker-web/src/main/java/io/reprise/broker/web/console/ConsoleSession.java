package io.reprise.broker.web.console;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpSession;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A console login, stored in the HTTP session beside the identity that the server caches there. */
record ConsoleSession(String username, String csrfToken, Instant expiry) implements Serializable {
    static final String TOKEN_HEADER = "X-CSRF-Token";

    /** An open console keeps its session from timing out, so without this limit a single sign-on would stay valid indefinitely. */
    private static final Duration LIFETIME = Duration.ofHours(8);

    private static final String ATTRIBUTE = ConsoleSession.class.getName();

    static Optional<ConsoleSession> of(HttpServletRequest request) {
        try {
            return Optional.ofNullable(request.getSession(false))
                    .map(session -> (ConsoleSession) session.getAttribute(ATTRIBUTE));
        } catch (IllegalStateException endedMeanwhile) {
            return Optional.empty();
        }
    }

    /** Starts a session for the user who has just logged in on this request. */
    static void begin(HttpServletRequest request, Instant now) {
        String token = UUID.randomUUID().toString();
        request.getSession()
                .setAttribute(ATTRIBUTE, new ConsoleSession(request.getRemoteUser(), token, now.plus(LIFETIME)));
    }

    static void end(HttpServletRequest request) throws ServletException {
        if (request.getUserPrincipal() != null) {
            request.logout();
        }
        Optional.ofNullable(request.getSession(false)).ifPresent(HttpSession::invalidate);
    }

    boolean hasToken(@Nullable String token) {
        return token != null
                && MessageDigest.isEqual(
                        token.getBytes(StandardCharsets.UTF_8), csrfToken.getBytes(StandardCharsets.UTF_8));
    }
}
