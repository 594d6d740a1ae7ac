package io.reprise.broker.web.security;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.access.LoginWatch;
import io.undertow.server.HttpServerExchange;
import io.undertow.servlet.handlers.ServletRequestContext;
import io.undertow.util.AttachmentKey;
import io.undertow.util.Headers;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import java.security.Principal;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.wildfly.security.auth.server.RealmUnavailableException;
import org.wildfly.security.auth.server.SecurityDomain;
import org.wildfly.security.auth.server.SecurityIdentity;

/**
 * The ways to log in to this web module: passwords of its security domain, tokens and single sign-on. A login throws {@code UNAUTHORIZED}
 * if it is refused, and {@code VPN_STARTING} if it cannot be checked now. Thread-safe.
 */
public final class LoginService {
    /** The authentication type of a request whose user came from a token. */
    public static final String TOKEN = "BEARER_TOKEN";

    private static final AttachmentKey<RecentLogins.Attempt> ATTEMPT = AttachmentKey.create(RecentLogins.Attempt.class);

    /** The kinds of login that may wait for another server. They queue separately, so that one kind's outage does not stop the others. */
    public enum Kind {
        PASSWORD,
        /** A password in the server's own files, in a security domain that may ask a directory first. */
        LOCAL_PASSWORD,
        TOKEN_WITH_NEW_KEY,
        CONSOLE
    }

    private final InstantSource clock;
    private final LoginSettings settings;
    private final LoginFailures failures;
    private final @Nullable SingleSignOn singleSignOn;
    private final @Nullable BearerTokens tokens;
    private volatile @Nullable SecurityDomainCheck passwords;

    LoginService(Map<?, ?> properties, InstantSource clock) {
        this.clock = clock;
        settings = LoginSettings.read(properties);
        failures = new LoginFailures(clock);
        OpenIdProvider provider = settings.needsProvider() ? new OpenIdProvider(settings, failures, clock) : null;
        singleSignOn = provider != null && offersSingleSignOn() ? new SingleSignOn(provider, settings, failures) : null;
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

    SecurityDomainCheck useDomain(SecurityDomain domain) {
        SecurityDomainCheck check = new SecurityDomainCheck(domain, settings.cacheTime(), clock);
        passwords = check;
        return check;
    }

    /** Looks up a request's Basic credentials without blocking. Returns empty if their check will need no other server. */
    public Optional<Kind> preparePassword(HttpServerExchange exchange) {
        SecurityDomainCheck check = passwords;
        if (check == null) {
            return Optional.empty();
        }
        RecentLogins.Attempt attempt = check.recent()
                .withHeader(
                        String.join("\n", exchange.getRequestHeaders().get(Headers.AUTHORIZATION)),
                        exchange.getSourceAddress().getHostString());
        exchange.putAttachment(ATTEMPT, attempt);
        if (attempt.wasLocal()) {
            return check.recent().hasExternalUsers() ? Optional.of(Kind.LOCAL_PASSWORD) : Optional.empty();
        }
        return attempt.cachedUser().isPresent() ? Optional.empty() : Optional.of(Kind.PASSWORD);
    }

    /** Returns the user whom the request's password has just logged in, after {@link #preparePassword}. */
    public Optional<User> cachedUser(HttpServletRequest request) {
        return attemptOf(request).flatMap(RecentLogins.Attempt::cachedUser);
    }

    public void passwordRefused(HttpServletRequest request) {
        attemptOf(request).ifPresent(RecentLogins.Attempt::refused);
    }

    /** Throws if the request's Basic credentials may have been refused because of an outage. */
    public void requireRealm(HttpServletRequest request) {
        if (attemptOf(request).isPresent()) {
            basicCredentials(request).ifPresent(basic -> requireRealm(basic.username()));
        }
    }

    /** A request with a session has the session's user, whatever its header says. */
    private static Optional<RecentLogins.Attempt> attemptOf(HttpServletRequest request) {
        return Optional.ofNullable(
                        ServletRequestContext.requireCurrent().getExchange().getAttachment(ATTEMPT))
                .filter(attempt -> request.getSession(false) == null);
    }

    /** Does not block. */
    public boolean needsProviderFor(String token) {
        return tokens != null && tokens.needsNewKey(token);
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

    SingleSignOn singleSignOn() {
        if (singleSignOn == null) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMETER, "Single sign-on needs " + LoginSettings.CLIENT_ID.name() + ".");
        }
        return singleSignOn;
    }

    /** Logs the request's session in with a password. */
    public void signIn(HttpServletRequest request, String username, String password) {
        try {
            request.login(username, password);
        } catch (ServletException refused) {
            requireRealm(username);
            Optional.ofNullable(passwords)
                    .ifPresent(check ->
                            check.recent().withPassword(username, password).refused());
            throw new BrokerException(ErrorCode.UNAUTHORIZED, "The username or password is wrong.", refused);
        } catch (RuntimeException fault) {
            throw unavailable(fault.toString());
        }
        nameUser(request);
        SecurityDomainCheck check = passwords;
        if (check != null) {
            SessionLogin.begin(request, new PasswordLogin(username, password, userOf(request, check)), check.held());
        }
    }

    /** Returns the watch for something that this thread's request opens in a VPN, and that outlasts the request. */
    public LoginWatch watch(HttpServletRequest request, String vpn) {
        SecurityDomainCheck check = passwords;
        if (check == null || TOKEN.equals(request.getAuthType())) {
            return LoginWatch.NONE;
        }
        User user = userOf(request, check);
        PasswordLogin login =
                SessionLogin.of(request).map(session -> session.as(user)).orElseGet(() -> basicLogin(request, user));
        return check.held().watch(login, vpn);
    }

    private static Optional<BasicCredentials> basicCredentials(HttpServletRequest request) {
        return Collections.list(request.getHeaders(Headers.AUTHORIZATION_STRING)).stream()
                .map(BasicCredentials::in)
                .filter(basic -> !basic.username().isEmpty())
                .findFirst();
    }

    private static PasswordLogin basicLogin(HttpServletRequest request, User user) {
        return basicCredentials(request)
                .map(basic -> new PasswordLogin(basic.username(), basic.password(), user))
                // The user came from a session that has ended meanwhile.
                .orElseThrow(() -> new BrokerException(ErrorCode.UNAUTHORIZED, "The session has ended."));
    }

    private static User userOf(HttpServletRequest request, SecurityDomainCheck check) {
        return request.getUserPrincipal() instanceof User named
                ? named
                : check.users().of(check.currentIdentity());
    }

    /** Elytron reports an unavailable realm to a servlet as a wrong password. */
    private void requireRealm(String username) {
        SecurityDomainCheck check = passwords;
        try {
            if (check != null) {
                check.requireRealmOf(username);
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
            SecurityIdentity identity = check.currentIdentity();
            User user = check.users().of(identity);
            if (HttpServletRequest.BASIC_AUTH.equals(request.getAuthType())) {
                attemptOf(request)
                        .ifPresent(
                                attempt -> attempt.accepted(user, check.users().isLocal(identity)));
            }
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
