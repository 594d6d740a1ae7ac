package io.reprise.broker.web.security;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Creates the errors of logins, and logs their causes. Anybody can provoke them, so the log gets a limited number. Thread-safe. */
final class LoginFailures {
    private static final System.Logger LOG = SafeLogger.of(LoginFailures.class);
    private static final int MAX_LINES_PER_MINUTE = 20;
    private static final int MAX_CHARACTERS = 500;

    private final InstantSource clock;
    private final Set<String> logged = new HashSet<>();
    private long minute;

    LoginFailures(InstantSource clock) {
        this.clock = clock;
    }

    BrokerException refused(String text) {
        return new BrokerException(ErrorCode.UNAUTHORIZED, log(text));
    }

    /** The cause may name internal hosts, so the client does not get it. */
    BrokerException unavailable(String cause) {
        log("The login service is unavailable: " + cause);
        return new BrokerException(ErrorCode.VPN_STARTING, "The login service is unavailable. Try again later.");
    }

    synchronized String log(String text) {
        String line = text.substring(0, Math.min(text.length(), MAX_CHARACTERS));
        long now = TimeUnit.MILLISECONDS.toMinutes(clock.millis());
        if (now != minute) {
            minute = now;
            logged.clear();
        }
        if (logged.size() < MAX_LINES_PER_MINUTE && logged.add(line)) {
            LOG.log(System.Logger.Level.WARNING, line);
        }
        return line;
    }
}
