package io.reprise.broker.web.receive;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.web.broker.WebThreads;
import io.reprise.broker.web.settings.WebSettings;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Keeps the registry of HTTP consumers while the web application runs. Registered in {@code web.xml}. */
public final class Receiving implements ServletContextListener {
    /** The interval at which receive deadlines and idle timeouts are checked. */
    private static final long TICK_SECONDS = 1;

    private static final String ATTRIBUTE = HttpConsumers.class.getName();

    private @Nullable ScheduledFuture<?> tickTask;

    @Override
    public void contextInitialized(ServletContextEvent event) {
        WebThreads.Pools pools = WebThreads.of(event.getServletContext());
        start(
                event.getServletContext(),
                InstantSource.system(),
                WebSettings.read(System.getProperties()),
                pools.workers(),
                pools.timer());
    }

    /** Starts with the given dependencies instead of the server's. */
    public void start(
            ServletContext context,
            InstantSource clock,
            WebSettings settings,
            Executor executor,
            ScheduledExecutorService scheduler) {
        HttpConsumers consumers = new HttpConsumers(settings, executor, clock);
        context.setAttribute(ATTRIBUTE, consumers);
        tickTask = scheduler.scheduleAtFixedRate(consumers::tick, TICK_SECONDS, TICK_SECONDS, TimeUnit.SECONDS);
    }

    /** Throws VPN_DOWN if the web application is not running. */
    static HttpConsumers of(ServletContext context) {
        if (context.getAttribute(ATTRIBUTE) instanceof HttpConsumers consumers) {
            return consumers;
        }
        throw new BrokerException(ErrorCode.VPN_DOWN, "the broker is not running in this server");
    }

    @Override
    public void contextDestroyed(ServletContextEvent event) {
        if (tickTask != null) {
            tickTask.cancel(false);
        }
        if (event.getServletContext().getAttribute(ATTRIBUTE) instanceof HttpConsumers consumers) {
            consumers.stop();
        }
    }
}
