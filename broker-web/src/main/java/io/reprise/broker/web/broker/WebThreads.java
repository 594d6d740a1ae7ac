package io.reprise.broker.web.broker;

import io.reprise.broker.model.spi.ThreadPools;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;

/** The web module's own thread pools. First listener in {@code web.xml}, so that it starts before and stops after their users. */
@SuppressWarnings("NullAway.Init") // injected by the container before any call
public final class WebThreads implements ServletContextListener {
    @Resource
    private ManagedThreadFactory factory;

    private ThreadPools pools;

    /** Periodic tasks have separate threads, so that time limits apply while all workers are busy. */
    public record Pools(Executor workers, ScheduledExecutorService timer, ThreadFactory factory) {}

    public static Pools of(ServletContext context) {
        return (Pools) context.getAttribute(Pools.class.getName());
    }

    @Override
    public void contextInitialized(ServletContextEvent event) {
        pools = new ThreadPools(factory);
        Pools started = new Pools(pools.start("web", ThreadPools.WORKERS), pools.start("web-timer", 3), factory);
        event.getServletContext().setAttribute(Pools.class.getName(), started);
    }

    @Override
    public void contextDestroyed(ServletContextEvent event) {
        pools.close();
    }
}
