package io.reprise.broker.web.security;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.ThreadPools;
import io.reprise.broker.model.spi.access.Credentials;
import io.reprise.broker.model.spi.management.Checklist;
import io.reprise.broker.web.broker.JndiBrokerSource;
import io.reprise.broker.web.broker.WebThreads;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import java.time.InstantSource;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.wildfly.security.auth.server.SecurityDomain;

/**
 * Lets the broker verify the credentials of beans and applications in the server against the web module's security
 * domain, which also authenticates HTTP users. Registered in {@code web.xml}, before the other listeners that add filters.
 */
public final class SecurityDomainCredentials implements ServletContextListener {
    private static final System.Logger LOG = SafeLogger.of(SecurityDomainCredentials.class);
    private static final long RETRY_MILLIS = 200;
    private static final long ALARM_PERIOD_SECONDS = 5;

    private volatile boolean stopped;
    private @Nullable ThreadPools pools;
    private @Nullable SecurityDomainCheck passwords;

    @Override
    public void contextInitialized(ServletContextEvent event) {
        SecurityDomain domain = SecurityDomain.getCurrent();
        if (domain == null) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the application has no Elytron security domain: users of beans and applications can't be checked");
            return;
        }

        LoginService logins = LoginService.of(event.getServletContext());
        SecurityDomainCheck check = logins.useDomain(domain);
        passwords = check;
        new UserNameFilter(logins).register(event.getServletContext());
        WebThreads.Pools shared = WebThreads.of(event.getServletContext());
        register(check, logins, shared.timer());

        // A directory that hangs must not hold up a shared thread.
        pools = new ThreadPools(shared.factory());
        long pauseMillis = HeldLogins.PAUSE.toMillis();
        var unused = pools.start("logins", 1)
                .scheduleWithFixedDelay(check.held()::runOnce, pauseMillis, pauseMillis, TimeUnit.MILLISECONDS);
    }

    /** Retries until the engine is available, because it may start after the web module. */
    private void register(SecurityDomainCheck check, LoginService logins, ScheduledExecutorService timer) {
        try {
            BrokerSpi broker = new JndiBrokerSource().broker();

            Checklist.of(broker)
                    .register("realm", (vpn, report) -> check.users().advise(report));
            Credentials credentials = broker.shared(Credentials.class, Credentials::new);
            logins.tokens().ifPresent(tokens -> {
                credentials.setTokenCheck(tokens);
                Checklist.of(broker).register("tokens", (vpn, report) -> tokens.advise(report));
            });
            credentials.setAccountCheck(check);
            AliasAlarm alarm = new AliasAlarm(broker, check.users(), InstantSource.system());
            var unused = timer.scheduleWithFixedDelay(alarm::runOnce, 0, ALARM_PERIOD_SECONDS, TimeUnit.SECONDS);
        } catch (BrokerException notStarted) {
            if (!stopped) {
                timer.schedule(() -> register(check, logins, timer), RETRY_MILLIS, TimeUnit.MILLISECONDS);
            }
        }
    }

    @Override
    public void contextDestroyed(ServletContextEvent event) {
        stopped = true;
        if (pools != null) {
            pools.close();
        }
        if (passwords != null) {
            passwords.close();
        }
    }
}
