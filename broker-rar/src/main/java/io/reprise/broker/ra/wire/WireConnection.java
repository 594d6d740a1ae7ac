package io.reprise.broker.ra.wire;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.NetUtil;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.NetworkReceivers;
import io.reprise.broker.model.spi.memory.MemoryAccount;
import io.reprise.broker.model.spi.memory.MemoryHolder;
import io.reprise.broker.model.spi.memory.MemoryUse;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.model.spi.wire.ConnectionView;
import io.reprise.broker.model.spi.wire.ListenerView;
import io.reprise.broker.model.spi.wire.Traffic;
import io.reprise.broker.model.work.HandOff;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One client socket, as its protocol sees it. Call methods on its event loop unless marked thread-safe. */
public final class WireConnection {
    static final String INTERNAL_ERROR = "Internal error; see the server log";
    private static final System.Logger LOG = SafeLogger.of(WireConnection.class);

    /** An estimate of the heap that the broker needs for a delivery in an open transaction. */
    private static final int ENLISTED_DELIVERY_BYTES = 512;

    private static final int MAX_WAITING_CALLS = 512;
    private static final int WRITES_PER_FLUSH = 256;

    private final long id;
    private final Channel channel;
    private final ListenerView listener;
    private final WireContext context;
    private final String address;
    private final SocketWatch watch;
    private final ClosingSequence closing;
    private final MemoryAccount inbound;
    private final MemoryAccount outbound;
    private final BlockingCalls calls = new BlockingCalls(this::execute, this::callsChanged);
    private final Traffic traffic = new Traffic();
    private final Traffic protocolTraffic;
    private final CompletableFuture<Void> finished = new CompletableFuture<>();
    private @Nullable WireHandler handler;
    private volatile @Nullable WireClient client;
    private volatile @Nullable CloseReason closeReason;
    private volatile long unreadBytes;
    private CloseReason expectedReason = CloseReason.CONNECTION_LOST;
    private boolean paused;
    private boolean loggingIn;
    private boolean unregistered;

    WireConnection(long id, Channel channel, ListenerView listener, WireContext context) {
        this.id = id;
        this.channel = channel;
        this.listener = listener;
        this.context = context;
        address = NetUtil.toAddressString(((InetSocketAddress) channel.remoteAddress()).getAddress());
        protocolTraffic = context.registry().traffic(listener.protocol());
        watch = new SocketWatch(this, context.settings());
        closing = new ClosingSequence(channel, System::nanoTime);
        inbound = context.memory().open(MemoryUse.INBOUND, new Holder(() -> false));
        outbound = context.memory().open(MemoryUse.OUTBOUND, new Holder(() -> unreadBytes > 0 || watch.isBlocked()));
    }

    void start(WireProtocol protocol) {
        channel.pipeline().addLast(new FlushConsolidationHandler(WRITES_PER_FLUSH, true), watch);
        try {
            if (listener.webSocket()) {
                WebSocketUpgrade.install(this, listener);
            }
            handler = protocol.accept(this);
        } finally {
            channel.pipeline().addLast(new PipelineEnd());
        }
    }

    public Channel channel() {
        return channel;
    }

    public ListenerView listener() {
        return listener;
    }

    public WireContext context() {
        return context;
    }

    /** Queues a task for the event loop. If the task throws, the connection is closed. Thread-safe. */
    public void execute(Runnable task) {
        try {
            channel.eventLoop().execute(() -> {
                try {
                    task.run();
                } catch (RuntimeException | Error e) {
                    fail(e);
                }
            });
        } catch (RejectedExecutionException stopped) {
            LOG.log(Level.DEBUG, "A task arrived after the listeners had stopped", stopped);
        }
    }

    /** Runs a task like {@link #execute} after a delay, if the connection is still open then. */
    public void schedule(Duration delay, Runnable task) {
        var unused = channel.eventLoop()
                .schedule(
                        () -> execute(() -> {
                            if (isOpen()) {
                                task.run();
                            }
                        }),
                        delay.toNanos(),
                        TimeUnit.NANOSECONDS);
    }

    /** Runs work on a worker thread after this connection's earlier work. The callbacks run on the event loop, even after a close. */
    public <T> void runBlocking(Supplier<T> work, Consumer<T> onSuccess, Consumer<BrokerException> onFailure) {
        calls.add(context.blockingPool(), work, onSuccess, onFailure);
    }

    /** Runs work without a result in the same way. A failure is only logged. */
    public void runBlocking(Runnable cleanup) {
        runBlocking(
                () -> {
                    cleanup.run();
                    return true;
                },
                done -> {},
                failure -> log(Level.WARNING, "could not clean up: " + failure.getMessage()));
    }

    /**
     * Authenticates the client; reading pauses meanwhile. Neither callback runs if the connection closes first.
     *
     * @param user a user name, {@code vpn:<name>:<user>}, or null
     * @param refused receives {@code UNAUTHORIZED} for bad credentials and {@code ACCESS_DENIED} or {@code NOT_FOUND}
     *     for a VPN that the user cannot use; any other code means that the broker is unavailable
     */
    public void login(
            @Nullable String user,
            @Nullable String password,
            Consumer<WireClient> onSuccess,
            Consumer<BrokerException> refused) {
        login(user, password, roles -> false, onSuccess, refused);
    }

    /** Also admits to the default VPN a user who is not a client of the broker, if {@code otherRoles} accepts the user's roles. It may block. */
    public void login(
            @Nullable String user,
            @Nullable String password,
            Predicate<Set<String>> otherRoles,
            Consumer<WireClient> onSuccess,
            Consumer<BrokerException> refused) {
        loggingIn = true;
        calls.add(
                context.threads().logins(),
                () -> context.logins().login(user == null ? "" : user, password, otherRoles, address),
                admitted -> afterLogin(() -> {
                    client = admitted;
                    Runnable stopWatching = admitted.login()
                            .start(cause -> disconnect(CloseReason.LOGIN_REFUSED, String.valueOf(cause.getMessage())));
                    var unused = finished.thenRun(stopWatching);
                    watch.restartHandshake();
                    onSuccess.accept(admitted);
                }),
                failure -> afterLogin(() -> refused.accept(failure)));
    }

    private void afterLogin(Runnable callback) {
        loggingIn = false;
        if (isOpen()) {
            callback.run();
        }
    }

    /** Starts the login timeout again, because it was the broker that was not ready. */
    public void restartHandshake() {
        watch.restartHandshake();
    }

    boolean isLoggingIn() {
        return loggingIn;
    }

    boolean isLoggedIn() {
        return client != null;
    }

    /** Ends the handshake, registers the connection for management, and returns the VPN for this client id. */
    public VpnSpi opened(String clientId) {
        WireClient admitted = Objects.requireNonNull(client, "The client has not logged in");
        watch.handshakeCompleted();
        if (isOpen()) {
            context.registry()
                    .connectionOpened(
                            new ConnectionView(
                                    id,
                                    listener,
                                    admitted.vpnName(),
                                    clientId,
                                    admitted.identity(),
                                    context.clock().instant(),
                                    traffic),
                            () -> disconnect(CloseReason.ADMINISTRATOR, "Disconnected by an administrator"));
        }
        return admitted.vpn().named(clientId);
    }

    /** Returns the client, or null before the login. Thread-safe. */
    @Nullable
    WireClient client() {
        return client;
    }

    /** Sets how long the client may be idle before it is disconnected. Zero disables the limit. */
    public void idleTimeout(Duration limit) {
        watch.idleTimeout(limit);
    }

    /** Applies or lifts TCP back-pressure. The idle timeout does not run during a pause. */
    public void pauseReading(boolean pause) {
        paused = pause;
        updateReading();
    }

    private void callsChanged() {
        updateReading();
        if (unregistered && calls.size() == 0) {
            finished.complete(null);
        }
    }

    private void updateReading() {
        // A closing connection reads and discards: closing a socket with unread input resets it.
        boolean read = closeReason != null || (!paused && !loggingIn && calls.size() < MAX_WAITING_CALLS);
        if (channel.isOpen() && read != channel.config().isAutoRead()) {
            watch.resetIdleTime();
            channel.config().setAutoRead(read);
        }
    }

    /** Counts received bytes against the budget until {@link #release} or the close. On false, disconnect. */
    public boolean reserve(long bytes) {
        inbound.add(bytes);
        inbound.relieve();
        return !unregistered && context.budget().reserve(this, bytes);
    }

    /** Reserves memory for a delivery that the client accepts in a transaction, or disconnects. Returns the bytes to release. */
    public long reserveEnlisted() {
        if (!reserve(ENLISTED_DELIVERY_BYTES)) {
            disconnectOverBudget();
        }
        return ENLISTED_DELIVERY_BYTES;
    }

    public void release(long bytes) {
        inbound.release(bytes);
        context.budget().release(this, bytes);
    }

    /** Counts {@link #outbound} bytes towards the listeners' limit too. On false, the caller must disconnect. */
    public boolean reserveUnread(long bytes) {
        unreadBytes += bytes;
        return !unregistered && context.budget().reserve(this, bytes);
    }

    public void releaseUnread(long bytes) {
        unreadBytes -= bytes;
        context.budget().release(this, bytes);
    }

    /** Returns the memory account for outgoing data. Thread-safe. */
    public MemoryAccount outbound() {
        return outbound;
    }

    /** Opens the connection's consumers. They run on {@code threads}, which must only queue tasks, while the memory budget has room. */
    public NetworkReceivers openReceivers(VpnSpi vpn, Executor threads) {
        return vpn.openRemoteConnection((Executor & HandOff) outbound.whenRoom(threads)::execute);
    }

    double slowness() {
        return inbound.slowness() + outbound.slowness();
    }

    /** Disconnects because the buffer budget is exhausted. Thread-safe; immediate if called on the event loop. */
    public void disconnectOverBudget() {
        String reason = WireKeys.BUFFER_SIZE + " is used up, and this connection is the slowest";
        (outbound.slowness() > inbound.slowness() ? outbound : inbound).shed(reason);
        disconnect(CloseReason.LIMIT_EXCEEDED, reason);
    }

    /** Closes at once to free memory. A client that is not reading would not receive the reason anyway. */
    private void shed(String reason) {
        inbound.close();
        outbound.close();
        execute(() -> {
            disconnect(CloseReason.LIMIT_EXCEEDED, reason);
            if (!channel.isWritable()) {
                channel.close();
            }
        });
    }

    public void messageReceived() {
        count(Traffic::receivedMessages, 1);
    }

    public void messageSent() {
        count(Traffic::sentMessages, 1);
    }

    void count(Function<Traffic, LongAdder> counter, long amount) {
        counter.apply(traffic).add(amount);
        counter.apply(protocolTraffic).add(amount);
    }

    /**
     * Stops taking requests, answers those that the engine has, sends the reason and closes the socket. Thread-safe; only the first call
     * has an effect.
     */
    public void disconnect(CloseReason reason, String detail) {
        if (!channel.eventLoop().inEventLoop()) {
            execute(() -> disconnect(reason, detail));
        } else if (isOpen()) {
            closeReason = reason;
            boolean routine = reason == CloseReason.CLIENT_CLOSED
                    || reason == CloseReason.CONNECTION_LOST
                    || reason == CloseReason.SHUTDOWN;
            log(routine ? Level.DEBUG : Level.INFO, "closed (" + reason.slug() + "): " + detail);
            closing.begin(handler, reason, detail);
            updateReading();
        }
    }

    /** Whether answers may be written, which is still the case for a while after {@link #disconnect}. */
    public boolean canAnswer() {
        return closing.canAnswer();
    }

    /** Reports that {@link WireHandler#owesAnswers} may have become false. */
    public void answered() {
        closing.answered();
    }

    /** Keeps the socket from closing until the client has had time to act on what was just written. */
    public void allowTimeToRead() {
        closing.allowTimeToRead();
    }

    /** Whether the connection takes requests and starts deliveries. Thread-safe. */
    public boolean isOpen() {
        return closeReason == null && channel.isOpen();
    }

    /** Sets the reason to record if the client closes the socket, for a protocol without a closing handshake. */
    public void expectClose(CloseReason reason) {
        expectedReason = reason;
    }

    /** Returns the reason given to {@link #disconnect} or {@link #expectClose}, or otherwise {@code CONNECTION_LOST}. */
    public CloseReason closeReason() {
        return Objects.requireNonNullElse(closeReason, expectedReason);
    }

    /** Completes when the socket is closed and its clean-up has run. */
    CompletableFuture<Void> finished() {
        return finished;
    }

    private void fail(Throwable cause) {
        if (cause instanceof IOException) {
            disconnect(CloseReason.CONNECTION_LOST, cause.toString());
        } else if (cause.getCause() instanceof NotSslRecordException) {
            // The exception's text may quote the received bytes, including a password.
            disconnect(CloseReason.PROTOCOL_ERROR, "This port requires TLS");
        } else if (cause instanceof DecoderException) {
            disconnect(CloseReason.PROTOCOL_ERROR, String.valueOf(cause.getMessage()));
        } else {
            LOG.log(Level.ERROR, listener.protocol() + " connection " + id + " failed", cause);
            disconnect(CloseReason.INTERNAL_ERROR, INTERNAL_ERROR);
        }
    }

    /** Logs an event after the connection's id and address. */
    public void log(Level level, String event) {
        LOG.log(
                level,
                () -> listener.protocol() + " connection " + id + " from " + address + " "
                        + event.substring(0, Math.min(event.length(), 1000)));
    }

    private final class Holder implements MemoryHolder {
        private final BooleanSupplier clientAtFault;

        Holder(BooleanSupplier clientAtFault) {
            this.clientAtFault = clientAtFault;
        }

        @Override
        public int dropDirect() {
            return 0;
        }

        @Override
        public boolean isClientAtFault() {
            return clientAtFault.getAsBoolean();
        }

        @Override
        public void shed(String reason) {
            WireConnection.this.shed(reason);
        }
    }

    private final class PipelineEnd extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(ChannelHandlerContext ignored, Throwable cause) {
            fail(cause);
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext ignored, Object event) {
            if (event instanceof SslHandshakeCompletionEvent handshake && !handshake.isSuccess()) {
                fail(new DecoderException(handshake.cause()));
            }
        }

        @Override
        public void handlerRemoved(ChannelHandlerContext ignored) {
            unregistered = true;
            context.budget().release(WireConnection.this, Long.MAX_VALUE);
            inbound.close();
            outbound.close();
            context.registry().connectionClosed(id, listener.protocol(), closeReason());
            callsChanged();
        }
    }
}
