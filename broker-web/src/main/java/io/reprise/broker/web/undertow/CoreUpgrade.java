package io.reprise.broker.web.undertow;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.management.ServerHook;
import io.reprise.broker.model.spi.management.ServerHooks;
import io.reprise.broker.model.spi.wire.HttpUpgrades;
import io.reprise.broker.model.spi.wire.ListenerView;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.model.spi.wire.WireRegistry;
import io.reprise.broker.web.broker.JndiBrokerSource;
import io.reprise.broker.web.broker.WebThreads;
import io.reprise.broker.web.server.ServerServices;
import io.undertow.server.HttpServerExchange;
import io.undertow.server.HttpUpgradeListener;
import io.undertow.server.ListenerRegistry;
import io.undertow.server.handlers.ChannelUpgradeHandler;
import io.undertow.util.HttpString;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Answers the HTTP upgrade by which Artemis's clients reach the server's HTTP ports, and passes their sockets to the adapter
 * [WILDFLY.md 43]. Named in {@code web.xml}.
 */
public final class CoreUpgrade implements ServletContextListener {
    private static final String PROTOCOL = "activemq-remoting";
    private static final String KEY_SUFFIX = "CF70DEB8-70F9-4FBA-8B4F-DFC3E723B4CD";

    /** The acceptor of a stock server, which a client that names no endpoint means. */
    private static final String DEFAULT_ENDPOINT = "http-acceptor";

    private static final long RETRY_MILLIS = 200;

    private final List<Runnable> removals = new ArrayList<>();
    private boolean stopped;

    @Override
    public void contextInitialized(ServletContextEvent event) {
        register(WebThreads.of(event.getServletContext()).timer());
    }

    /** Retries until the engine and the HTTP listeners are available, because they may start after the web module. */
    private synchronized void register(ScheduledExecutorService timer) {
        if (stopped) {
            return;
        }
        try {
            BrokerSpi broker = new JndiBrokerSource().broker();
            HttpUpgrades upgrades =
                    broker.shared(WireRegistry.class, WireRegistry::new).upgrades();
            ServerServices.HTTP_LISTENERS.forEach(name -> register(name, upgrades));
            ServerHooks.of(broker).check(ServerHook.HTTP_UPGRADE, ServerServices::probeUpgrades);
        } catch (BrokerException | IllegalStateException notStarted) {
            unregister();
            var unused = timer.schedule(() -> register(timer), RETRY_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void register(String listenerName, HttpUpgrades upgrades) {
        if (ServerServices.injected(ServerServices.UPGRADE_HANDLER + listenerName)
                        instanceof ChannelUpgradeHandler handler
                && ServerServices.injected(ServerServices.LISTENER_REGISTRY) instanceof ListenerRegistry listeners
                && listeners.getListener(listenerName) != null) {
            ListenerRegistry.Listener listener = listeners.getListener(listenerName);
            InetSocketAddress bound = listener.getBindAddress();
            ListenerView port = new ListenerView(
                    Protocol.CORE,
                    listener.getProtocol().equals("https"),
                    bound.getAddress().getHostAddress(),
                    bound.getPort());
            HttpUpgradeListener takeOver = (connection, exchange) -> upgrades.accept(new XnioSocket(connection), port);
            handler.addProtocol(PROTOCOL, takeOver, exchange -> handshake(exchange, upgrades));
            upgrades.portAdded(port);
            removals.add(() -> {
                handler.removeProtocol(PROTOCOL, takeOver);
                upgrades.portRemoved(port);
            });
        }
    }

    private static boolean handshake(HttpServerExchange exchange, HttpUpgrades upgrades) throws IOException {
        String key = exchange.getRequestHeaders().getFirst("Sec-ActiveMQRemoting-Key");
        String endpoint = exchange.getRequestHeaders().getFirst("httpUpgradeEndpoint");
        if (key == null || !upgrades.serves(Objects.requireNonNullElse(endpoint, DEFAULT_ENDPOINT))) {
            return false;
        }
        try {
            byte[] proof = MessageDigest.getInstance("SHA-1").digest((key + KEY_SUFFIX).getBytes(UTF_8));
            exchange.getResponseHeaders()
                    .put(
                            new HttpString("Sec-ActiveMQRemoting-Accept"),
                            Base64.getEncoder().encodeToString(proof));
            return true;
        } catch (NoSuchAlgorithmException e) {
            throw new IOException(e);
        }
    }

    @Override
    public synchronized void contextDestroyed(ServletContextEvent event) {
        stopped = true;
        unregister();
    }

    private void unregister() {
        removals.forEach(Runnable::run);
        removals.clear();
    }
}
