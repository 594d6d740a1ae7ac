package io.reprise.broker.web.console;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.web.json.JsonText;
import io.reprise.broker.web.request.JsonFields;
import io.reprise.broker.web.security.LoginService;
import io.reprise.broker.web.security.RequestRoles;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Signs in with a password or single sign-on (POST), describes the session (GET) and signs out (DELETE). */
public final class SessionServlet extends HttpServlet {
    static final String PATH = "/console/session";

    private static final long serialVersionUID = 1L;
    private static final System.Logger AUDIT = SafeLogger.of("io.reprise.broker.audit");

    private final transient InstantSource clock;

    public SessionServlet() {
        this(InstantSource.system());
    }

    public SessionServlet(InstantSource clock) {
        this.clock = clock;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        write(response, describe(request));
    }

    private Map<String, Object> describe(HttpServletRequest request) {
        Map<String, Object> body = new HashMap<>(ConsoleSession.of(request)
                .map(session -> Map.<String, Object>of(
                        "username", session.username(), "roles", RequestRoles.all(), "csrfToken", session.csrfToken()))
                .orElse(Map.of()));
        if (logins().offersSingleSignOn()) {
            body.put("singleSignOn", true);
        }
        return body;
    }

    private static void write(HttpServletResponse response, Map<String, Object> body) throws IOException {
        response.setContentType("application/json");
        response.setHeader("Cache-Control", "no-store");
        response.setHeader("X-Content-Type-Options", "nosniff");
        response.getOutputStream().write(JsonText.writeObject(body));
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        try {
            write(response, signIn(request));
        } catch (BrokerException refusal) {
            SessionFilter.refuse(response, refusal);
        }
    }

    @Override
    protected void doDelete(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        ConsoleSession.of(request).ifPresent(session -> audit(request, session.username(), "signed out"));
        ConsoleSession.end(request);
        doGet(request, response);
    }

    /** Single sign-on takes two requests: one for the address of the provider, and one with the code from there. */
    private Map<String, Object> signIn(HttpServletRequest request) throws IOException, ServletException {
        // Another site cannot set a custom header, so it cannot sign the browser in as a user of its choice.
        if (request.getHeader(ConsoleSession.TOKEN_HEADER) == null) {
            throw new BrokerException(
                    ErrorCode.ACCESS_DENIED, "Signing in requires the header " + ConsoleSession.TOKEN_HEADER + ".");
        }
        Map<String, @Nullable Object> body = JsonFields.readObject(request.getInputStream());
        if (body.size() == 2
                && body.get("username") instanceof String username
                && body.get("password") instanceof String password) {
            begin(request, () -> logins().signIn(request, username, password));
        } else if (body.size() == 1 && body.get("codeVerifier") instanceof String verifier) {
            return Map.of("authorizationUrl", logins().authorizationUrl(verifier));
        } else if (body.size() == 3
                && body.get("code") instanceof String code
                && body.get("codeVerifier") instanceof String verifier
                && body.get("redirectUri") instanceof String redirectUri) {
            begin(request, () -> logins().signInWithCode(request, code, verifier, redirectUri));
        } else {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMETER, "The body must have exactly the strings username and password.");
        }
        return describe(request);
    }

    private void begin(HttpServletRequest request, Runnable login) throws ServletException {
        // Discarding the old session id prevents session fixation.
        ConsoleSession.end(request);
        try {
            login.run();
        } catch (BrokerException refusal) {
            ConsoleSession.end(request);
            // The name is not logged, because it may be a password typed into the wrong field.
            audit(request, "-", "sign-in refused");
            throw refusal;
        }
        ConsoleSession.begin(request, clock.instant());
        audit(request, request.getRemoteUser(), "signed in");
    }

    private LoginService logins() {
        return LoginService.of(getServletContext());
    }

    private static void audit(HttpServletRequest request, String username, String event) {
        AUDIT.log(
                System.Logger.Level.INFO,
                "user {0} from {1}: {2}",
                username.replaceAll("\\p{Cc}", "?"),
                request.getRemoteAddr(),
                event);
    }
}
