package io.reprise.broker.web.console;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.web.json.JsonText;
import io.reprise.broker.web.request.JsonFields;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Signs in through the server's security domain (POST), describes the session (GET) and signs out (DELETE). */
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
        Map<String, Object> body = ConsoleSession.of(request)
                .map(session -> Map.<String, Object>of(
                        "username", session.username(), "roles", session.roles(), "csrfToken", session.csrfToken()))
                .orElse(Map.of());
        response.setContentType("application/json");
        response.setHeader("Cache-Control", "no-store");
        response.setHeader("X-Content-Type-Options", "nosniff");
        response.getOutputStream().write(JsonText.writeObject(body));
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        try {
            signIn(request);
            doGet(request, response);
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

    private void signIn(HttpServletRequest request) throws IOException, ServletException {
        // Another site cannot set a custom header, so it cannot sign the browser in as a user of its choice.
        if (request.getHeader(ConsoleSession.TOKEN_HEADER) == null) {
            throw new BrokerException(
                    ErrorCode.ACCESS_DENIED, "Signing in requires the header " + ConsoleSession.TOKEN_HEADER + ".");
        }
        Map<String, @Nullable Object> body = JsonFields.readObject(request.getInputStream());
        if (body.size() != 2
                || !(body.get("username") instanceof String username)
                || !(body.get("password") instanceof String password)) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMETER, "The body must have exactly the strings username and password.");
        }
        // Discarding the old session id prevents session fixation.
        ConsoleSession.end(request);
        try {
            request.login(username, password);
        } catch (ServletException refused) {
            // The name is not logged, because it may be a password typed into the wrong field.
            audit(request, "-", "sign-in refused");
            throw new BrokerException(ErrorCode.UNAUTHORIZED, "The username or password is wrong.", refused);
        }
        ConsoleSession.begin(request, clock.instant());
        audit(request, username, "signed in");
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
