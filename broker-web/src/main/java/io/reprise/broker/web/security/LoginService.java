package io.reprise.broker.web.security;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import java.security.Principal;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.wildfly.security.auth.server.RealmUnavailableException;

/**
 * The ways to log in to this web module: passwords of its security domain, tokens and single sign-on. A login throws {@code UNAUTHORIZED}
 * if it is refused, and {@code VPN_STARTING} if it cannot be checked now. Thread-safe.
 */
public final class LoginService {
    /** The authentication type of a request whose user came from a token. */
    public static final String TOKEN = "BEARER_TOKEN";

    private final LoginSettings settings;
    private final LoginFailures failures;
    private final @Nullable OpenIdProvider provider;
    private final @Nullable BearerTokens tokens;
    private volatile @Nullable SecurityDomainCheck passwords;

    LoginService(Map<?, ?> properties, InstantSource clock) {
        settings = LoginSettings.read(properties);
        failures = new LoginFailures(clock);
        try {
            provider = settings.needsProvider() ? new OpenIdProvider(settings, failures, clock) : null;
        } catch (NoClassDefFoundError missing) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMETER,
                    LoginSettings.ISSUER.name() + " needs a server with the Galleon layer elytron-oidc-client",
                    missing);
        }
        TokenIssuer issuer = settings.has(LoginSettings.PUBLIC_KEY) ? TokenIssuer.Fixed.of(settings) : provider;
        tokens = issuer == null ? null : new BearerTokens(settings, issuer, failures, clock);
    }

    /** Creates the service of a web module that is being deployed. */
    public static LoginService start(ServletContext context) {
        LoginService service = new LoginService(System.getProperties(), InstantSource.system());
        context.setAttribute(LoginService.class.getName(), service);
        return service;
    }

    public static LoginService of(ServletContext context) {
        return (LoginService) context.getAttribute(LoginService.class.getName());
    }

    void useDomain(SecurityDomainCheck check) {
        passwords = check;
    }

    Optional<BearerTokens> tokens() {
        return Optional.ofNullable(tokens);
    }

    public boolean acceptsTokens() {
        return tokens != null;
    }

    /** Requires {@link #acceptsTokens}. */
    public User userOf(String token) {
        return tokens().orElseThrow().user(token);
    }

    public boolean offersSingleSignOn() {
        return settings.has(LoginSettings.CLIENT_ID);
    }

    public String authorizationUrl(String codeVerifier) {
        return singleSignOn().authorizationUrl(codeVerifier);
    }

    /** Logs the request's session in with the code that the provider gave the browser. */
    public void signInWithCode(HttpServletRequest request, String code, String codeVerifier, String redirectUri) {
        User user = userOf(singleSignOn().redeem(code, codeVerifier, redirectUri));
        user.attachToRequest(TOKEN);
        request.getSession().setAttribute(User.SESSION_ATTRIBUTE, user);
        request.changeSessionId();
    }

    private OpenIdProvider singleSignOn() {
        if (provider == null || !offersSingleSignOn()) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMETER, "Single sign-on needs " + LoginSettings.CLIENT_ID.name() + ".");
        }
        return provider;
    }

    /** Logs the request's session in with a password. */
    public void signIn(HttpServletRequest request, String username, String password) {
        try {
            request.login(username, password);
        } catch (ServletException refused) {
            requireRealm(username);
            throw new BrokerException(ErrorCode.UNAUTHORIZED, "The username or password is wrong.", refused);
        } catch (RuntimeException fault) {
            throw unavailable(fault.toString());
        }
        nameUser(request);
    }

    /** Elytron reports an unavailable realm to a servlet as a wrong password. */
    private void requireRealm(String username) {
        SecurityDomainCheck check = passwords;
        try {
            if (check != null) {
                check.users().exists(username);
            }
        } catch (RealmUnavailableException | RuntimeException fault) {
            throw unavailable(fault + ", caused by " + fault.getCause());
        }
    }

    /** Replaces the account of a request that the security domain has authenticated, if the broker knows more about its name. */
    void nameUser(HttpServletRequest request) {
        SecurityDomainCheck check = passwords;
        Principal principal = request.getUserPrincipal();
        if (check != null && principal != null && !(principal instanceof User)) {
            User user = check.users().of(check.domain().getCurrentSecurityIdentity(), Callers.isClient(request));
            if (user.inexactName() || !user.aliases().isEmpty() || !user.name().equals(principal.getName())) {
                user.attachToRequest(request.getAuthType());
            }
        }
    }

    /** Logs the cause, and returns the error for the client. */
    public BrokerException unavailable(String cause) {
        return failures.unavailable(cause);
    }
}
