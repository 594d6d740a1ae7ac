package io.reprise.broker.ra.wire;

import io.netty.channel.Channel;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.model.spi.wire.HttpUpgrades;
import io.reprise.broker.model.spi.wire.ListenerView;
import io.reprise.broker.model.spi.wire.Protocol;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** The listeners of one broker and their connections. Close it before the broker. Thread-safe. */
public final class WireServer implements AutoCloseable {
    private static final System.Logger LOG = SafeLogger.of(WireServer.class);

    /** Keeps connection ids exact as JSON numbers. */
    private static final long FIRST_ID_BOUND = 1L << 40;

    private final WireContext context;
    private final Map<Protocol, Function<WireContext, WireProtocol>> factories;
    private final Map<Protocol, WireProtocol> protocols = new EnumMap<>(Protocol.class);
    private final List<Listener> listeners = new ArrayList<>();
    private final Set<WireConnection> connections = ConcurrentHashMap.newKeySet();
    private final AtomicLong lastId = new AtomicLong();
    private volatile boolean closed;

    private WireServer(WireContext context, Map<Protocol, Function<WireContext, WireProtocol>> factories) {
        this.context = context;
        this.factories = factories;
    }

    /** Opens the enabled listeners. One that cannot be opened raises an alarm and is tried again every second. */
    public static WireServer start(
            BrokerSpi broker,
            WireSettings settings,
            WireHost host,
            Map<Protocol, Function<WireContext, WireProtocol>> factories) {
        WireServer server = new WireServer(new WireContext(broker, settings, host), factories);
        if (broker.coordination().isPresent()) {
            // Start at a random id. Behind a load balancer, a request to disconnect may reach another node, where the
            // id must not match a connection.
            server.lastId.set(ThreadLocalRandom.current().nextLong(FIRST_ID_BOUND));
        }
        try {
            settings.listeners().forEach(server::listen);
            if (!settings.httpEndpoints().isEmpty()) {
                server.acceptUpgrades();
            }
        } catch (RuntimeException e) {
            server.close();
            throw e;
        }
        server.scheduleCheck();
        return server;
    }

    public synchronized void listen(ListenerView configured) {
        if (closed) {
            throw new BrokerException(ErrorCode.VPN_DOWN, "The broker has stopped");
        }
        WireProtocol protocol = protocol(configured.protocol());
        Listener listener = new Listener(context, configured, (channel, view) -> accept(channel, view, protocol));
        listeners.add(listener);
        listener.open();
    }

    private WireProtocol protocol(Protocol wanted) {
        return protocols.computeIfAbsent(
                wanted,
                first -> Objects.requireNonNull(factories.get(first), first.name())
                        .apply(context));
    }

    /** Serves the core protocol on the sockets that the server's HTTP listeners hand over. */
    private synchronized void acceptUpgrades() {
        WireProtocol protocol = protocol(Protocol.CORE);
        context.registry()
                .upgrades()
                .setAcceptor(new HttpUpgrades.Acceptor(
                        context.settings().httpEndpoints(),
                        (socket, port) -> UpgradedChannel.open(
                                socket, context.threads().loops(), channel -> accept(channel, port, protocol))));
    }

    /** Returns the first open listener of a protocol that is not a WebSocket listener. */
    public Optional<ListenerView> listener(Protocol protocol) {
        return context.registry().listeners().stream()
                .filter(listener -> listener.protocol() == protocol && !listener.webSocket())
                .findFirst();
    }

    /** Returns the port of {@link #listener}, which must be open. */
    public int port(Protocol protocol) {
        return listener(protocol).orElseThrow().port();
    }

    private void accept(Channel channel, ListenerView listener, WireProtocol protocol) {
        WireConnection connection = new WireConnection(lastId.incrementAndGet(), channel, listener, context);
        connections.add(connection);
        connection.finished().thenRun(() -> connections.remove(connection));
        connection.start(protocol);
        int limit = context.settings().maxConnections();
        if (closed) {
            shutDown(connection);
        } else if (connections.size() > limit) {
            connection.disconnect(CloseReason.LIMIT_EXCEEDED, WireKeys.MAX_CONNECTIONS + " is " + limit);
        }
    }

    private synchronized void scheduleCheck() {
        if (!closed) {
            context.timer().schedule(() -> context.blockingPool().execute(this::check), 1, TimeUnit.SECONDS);
        }
    }

    private void check() {
        try {
            checkListeners();
            context.logins().recheck(connections);
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "The periodic check of the listeners failed", e);
        } finally {
            scheduleCheck();
        }
    }

    private synchronized void checkListeners() {
        if (!closed) {
            listeners.forEach(Listener::check);
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            listeners.forEach(Listener::close);
            context.registry().upgrades().setAcceptor(null);
        }
        connections.forEach(WireServer::shutDown);
        awaitConnections();
        protocols.values().forEach(WireProtocol::close);
        context.threads().stop();
    }

    private static void shutDown(WireConnection connection) {
        connection.disconnect(CloseReason.SHUTDOWN, "The broker is stopping");
    }

    private void awaitConnections() {
        try {
            CompletableFuture.allOf(
                            connections.stream().map(WireConnection::finished).toArray(CompletableFuture<?>[]::new))
                    .get(WireThreads.STOP_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.log(System.Logger.Level.WARNING, connections.size() + " connections did not finish closing", e);
        }
    }
}
