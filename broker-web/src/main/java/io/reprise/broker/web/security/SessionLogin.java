package io.reprise.broker.web.security;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpSessionBindingEvent;
import jakarta.servlet.http.HttpSessionBindingListener;
import java.util.Optional;

/** Follows the user of a console session that began with a password. The server itself keeps the roles of the sign-in. Thread-safe. */
public final class SessionLogin implements HttpSessionBindingListener {
    private static final String ATTRIBUTE = SessionLogin.class.getName();

    private final PasswordLogin signIn;
    private volatile Optional<User> current;
    private volatile Runnable release = () -> {};

    private SessionLogin(PasswordLogin signIn) {
        this.signIn = signIn;
        this.current = Optional.of(signIn.user());
    }

    static void begin(HttpServletRequest request, PasswordLogin login, HeldLogins logins) {
        SessionLogin session = new SessionLogin(login);
        request.getSession().setAttribute(ATTRIBUTE, session);
        session.release = logins.hold(login, user -> {
            session.current = user;
            return true;
        });
    }

    public static Optional<SessionLogin> of(HttpServletRequest request) {
        try {
            return Optional.ofNullable(request.getSession(false))
                    .map(session -> (SessionLogin) session.getAttribute(ATTRIBUTE));
        } catch (IllegalStateException endedMeanwhile) {
            return Optional.empty();
        }
    }

    /** Returns the user as of the last check; empty if the user is gone. */
    public Optional<User> user() {
        return current;
    }

    /** Returns the login with the user that a request of this session has. */
    PasswordLogin as(User user) {
        return new PasswordLogin(signIn.username(), signIn.password(), user);
    }

    @Override
    public void valueUnbound(HttpSessionBindingEvent event) {
        release.run();
    }
}
