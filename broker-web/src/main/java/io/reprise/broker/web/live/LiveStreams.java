package io.reprise.broker.web.live;

import io.reprise.broker.web.broker.BrokerSource;
import io.reprise.broker.web.broker.JndiBrokerSource;
import io.reprise.broker.web.broker.WebThreads;
import io.reprise.broker.web.settings.WebSettings;
import io.reprise.broker.web.undertow.EventStreamRetry;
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
    static final String EVENTS_PATH = EventStreamRetry.PATH;
    static final String SOCKET_PATH = "/rest/ws";

    private static final long HEARTBEAT_SECONDS = 15;

    private @Nullable LiveConnections connections;
    private @Nullable ScheduledFuture<?> heartbeatTask;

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

    public void start(
            ServletContext context,
            BrokerSource source,
            InstantSource clock,
            WebSettings settings,
            Executor streams,
            ScheduledExecutorService timer) {
        LiveConnections newConnections = new LiveConnections(settings.maxConnections());
        addEvents(context, new SubscribeServlet(source, newConnections, streams));
        addSocket(
                context,
                new WebSocketUpgradeFilter(source, newConnections),
                new SocketConfigurator(() -> new SubjectSocket(source, clock, newConnections, streams)));
        heartbeatTask = timer.scheduleAtFixedRate(
                newConnections::sendHeartbeats, HEARTBEAT_SECONDS, HEARTBEAT_SECONDS, TimeUnit.SECONDS);
        connections = newConnections;
    }

    private static void addEvents(ServletContext context, SubscribeServlet servlet) {
        ServletRegistration.Dynamic registration = context.addServlet("subscribe", servlet);
        registration.setAsyncSupported(true);
        registration.addMapping(EVENTS_PATH);
    }

    private static void addSocket(ServletContext context, WebSocketUpgradeFilter gate, SocketConfigurator sockets) {
        FilterRegistration.Dynamic registration = context.addFilter("websocket-gate", gate);
        registration.setAsyncSupported(true);
        registration.addMappingForUrlPatterns(EnumSet.of(DispatcherType.REQUEST), false, SOCKET_PATH);
        try {
            ServerContainer container = (ServerContainer) context.getAttribute(ServerContainer.class.getName());
            container.addEndpoint(sockets.endpoint(SOCKET_PATH));
        } catch (DeploymentException refused) {
            throw new IllegalStateException(
                    "the server cannot register a WebSocket endpoint at " + SOCKET_PATH, refused);
        }
    }

    @Override
    public void contextDestroyed(ServletContextEvent event) {
        if (heartbeatTask != null) {
            heartbeatTask.cancel(false);
        }
        if (connections != null) {
            connections.stop();
        }
    }
}
