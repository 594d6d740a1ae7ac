package io.reprise.broker.web.live;

import io.reprise.broker.web.broker.BrokerSource;
import io.reprise.broker.web.broker.JndiBrokerSource;
import io.reprise.broker.web.broker.WebThreads;
import io.reprise.broker.web.settings.WebSettings;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.FilterRegistration;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.ServletRegistration;
import jakarta.websocket.DeploymentException;
import jakarta.websocket.server.ServerContainer;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Registers the server-sent events servlet and the WebSocket endpoint when the application starts, and closes their
 * streams when it stops. They run on the broker's own executors. Declared in {@code web.xml}.
 */
public final class LiveStreams implements ServletContextListener {
    static final String EVENTS = "/rest/subscribe";
    static final String SOCKET = "/rest/ws";

    /** The interval between heartbeats. */
    private static final long ALIVE_SECONDS = 15;

    private @Nullable LiveConnections connections;
    private @Nullable ScheduledFuture<?> ticking;

    @Override
    public void contextInitialized(ServletContextEvent event) {
        WebThreads.Pools pools = WebThreads.of(event.getServletContext());
        start(
                event.getServletContext(),
                new JndiBrokerSource(),
                InstantSource.system(),
                WebSettings.read(System.getProperties()),
                pools.workers(),
                pools.timer());
    }

    /** Registers the servlet and the endpoint with the given dependencies. */
    public void start(
            ServletContext context,
            BrokerSource source,
            InstantSource clock,
            WebSettings settings,
            Executor streams,
            ScheduledExecutorService ticks) {
        LiveConnections made = new LiveConnections(settings.maxConnections());
        addEvents(context, new SubscribeServlet(source, made, streams));
        addSocket(context, new SocketGate(source, made), new SocketConfigurator(source, clock, made, streams));
        ticking = ticks.scheduleAtFixedRate(made::tickAll, ALIVE_SECONDS, ALIVE_SECONDS, TimeUnit.SECONDS);
        connections = made;
    }

    private static void addEvents(ServletContext context, SubscribeServlet servlet) {
        ServletRegistration.Dynamic registration = context.addServlet("subscribe", servlet);
        registration.setAsyncSupported(true);
        registration.addMapping(EVENTS);
    }

    private static void addSocket(ServletContext context, SocketGate gate, SocketConfigurator sockets) {
        FilterRegistration.Dynamic registration = context.addFilter("websocket-gate", gate);
        registration.setAsyncSupported(true);
        registration.addMappingForUrlPatterns(EnumSet.of(DispatcherType.REQUEST), false, SOCKET);
        try {
            ServerContainer container = (ServerContainer) context.getAttribute(ServerContainer.class.getName());
            container.addEndpoint(sockets.endpoint(SOCKET));
        } catch (DeploymentException refused) {
            throw new IllegalStateException("the server cannot register a WebSocket endpoint at " + SOCKET, refused);
        }
    }

    @Override
    public void contextDestroyed(ServletContextEvent event) {
        if (ticking != null) {
            ticking.cancel(false);
        }
        if (connections != null) {
            connections.stop();
        }
    }
}
