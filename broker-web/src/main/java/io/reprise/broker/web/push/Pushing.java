package io.reprise.broker.web.push;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.ThreadFailures;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.spi.management.PushCountersRegistry;
import io.reprise.broker.web.broker.BrokerSource;
import io.reprise.broker.web.broker.JndiBrokerSource;
import io.reprise.broker.web.broker.WebThreads;
import io.reprise.broker.web.security.ElytronSecrets;
import io.reprise.broker.web.settings.AllowedTargets;
import io.reprise.broker.web.settings.WebSettings;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs the REST delivery points on the broker's executors while it is started. Registered in {@code web.xml}. */
public final class Pushing implements ServletContextListener {
    private static final System.Logger LOG = SafeLogger.of(Pushing.class);

    /** The interval at which configuration changes and timeouts are checked. */
    private static final long TICK_SECONDS = 1;

    private @Nullable ScheduledFuture<?> tickTask;
    private @Nullable HttpPoster poster;
    private @Nullable DeliveryPoints points;
    private boolean stopped;

    @Override
    public void contextInitialized(ServletContextEvent event) {
        WebThreads.Pools pools = WebThreads.of(event.getServletContext());
        start(
                new JndiBrokerSource(),
                new Dependencies(
                        pools.workers(),
                        pools.timer(),
                        pools.factory(),
                        WebSettings.read(System.getProperties()).allowedTargets(),
                        InetAddress::getAllByName,
                        ElytronSecrets::read,
                        InstantSource.system()));
    }

    public record Dependencies(
            Executor executor,
            ScheduledExecutorService scheduler,
            ThreadFactory threads,
            AllowedTargets allowed,
            HostResolver resolver,
            SecretSource secrets,
            InstantSource clock) {}

    /** Starts with the given dependencies instead of the server's. */
    public void start(BrokerSource source, Dependencies dependencies) {
        HttpPoster httpPoster = new HttpPoster(dependencies.threads());
        poster = httpPoster;
        tickTask = dependencies
                .scheduler()
                .scheduleAtFixedRate(
                        () -> tick(source, dependencies, httpPoster), TICK_SECONDS, TICK_SECONDS, TimeUnit.SECONDS);
    }

    /** Catches exceptions, because a scheduled task that throws is never run again. */
    private void tick(BrokerSource source, Dependencies dependencies, HttpPoster httpPoster) {
        try {
            DeliveryPoints current = currentDeliveryPoints(source, dependencies, httpPoster);
            if (current != null) {
                current.tick();
                ThreadFailures failures = ThreadFailures.of(current.broker());
                if (httpPoster.failure() != null && failures.check().isEmpty()) {
                    failures.lost("The I/O thread of the webhooks", httpPoster.failure());
                }
            }
        } catch (RuntimeException fault) {
            LOG.log(System.Logger.Level.ERROR, "cannot refresh the REST delivery points", fault);
        }
    }

    /** Returns the delivery points, replaced if the broker has changed; null without a broker or after a stop. */
    private synchronized @Nullable DeliveryPoints currentDeliveryPoints(
            BrokerSource source, Dependencies dependencies, HttpPoster httpPoster) {
        BrokerSpi broker = brokerOrNull(source);
        DeliveryPoints previous = points;
        if (stopped || (previous != null && previous.broker() == broker)) {
            return stopped ? null : previous;
        }
        if (previous != null) {
            previous.stop();
        }
        points = broker == null ? null : new DeliveryPoints(broker, services(broker, dependencies, httpPoster));
        return points;
    }

    private static @Nullable BrokerSpi brokerOrNull(BrokerSource source) {
        try {
            return source.broker();
        } catch (BrokerException absent) {
            LOG.log(System.Logger.Level.DEBUG, "no broker: {0}", absent.getMessage());
            return null;
        }
    }

    private static PushServices services(BrokerSpi broker, Dependencies dependencies, HttpPoster httpPoster) {
        return new PushServices(
                httpPoster,
                dependencies.resolver(),
                dependencies.secrets(),
                dependencies.allowed(),
                dependencies.executor(),
                dependencies.clock(),
                broker.shared(PushCountersRegistry.class, PushCountersRegistry::new),
                broker.shared(Alarms.class, Alarms::new));
    }

    @Override
    public void contextDestroyed(ServletContextEvent event) {
        stop();
    }

    /** Stops all delivery points. Messages in flight return to their queues, and their attempts are counted. */
    public synchronized void stop() {
        stopped = true;
        if (tickTask != null) {
            tickTask.cancel(false);
        }
        if (points != null) {
            points.stop();
        }
        if (poster != null) {
            poster.close();
        }
    }
}
