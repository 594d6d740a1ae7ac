package io.reprise.broker.ra.wire;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.spi.wire.ListenerView;
import io.reprise.broker.model.vpn.Broker;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** One listening port. While it cannot be opened, an alarm reports the reason. Guarded by the {@link WireServer}. */
final class Listener {
    private static final System.Logger LOG = SafeLogger.of(Listener.class);
    private static final int CHECKS_BETWEEN_CERTIFICATES = 15;

    private final WireContext context;
    private final ListenerView configured;
    private final BiConsumer<Channel, ListenerView> acceptor;
    private @Nullable Channel socket;
    private @Nullable SSLContext sslContext;
    private int checksUntilCertificate;
    private volatile ListenerView view;

    Listener(WireContext context, ListenerView configured, BiConsumer<Channel, ListenerView> acceptor) {
        this.context = context;
        this.configured = configured;
        this.acceptor = acceptor;
        view = onPort(
                configured.port() == 0 ? 0 : configured.port() + context.host().portOffset());
    }

    /** Tries to open the port unless it is open. Blocks. */
    void open() {
        if (socket != null) {
            return;
        }
        Alarms alarms = context.broker().shared(Alarms.class, Alarms::new);
        try {
            sslContext = view.tls()
                    ? context.host().sslContexts().apply(context.settings().sslContext())
                    : null;
            socket = bind(sslContext);
        } catch (IOException | RuntimeException e) {
            alarms.raise(
                    AlarmCode.LISTENER_DOWN,
                    Broker.DEFAULT_VPN,
                    view.scheme(),
                    "Cannot listen on " + view.uri() + ": " + e.getMessage(),
                    context.clock().instant());
            return;
        }
        view = onPort(((InetSocketAddress) socket.localAddress()).getPort());
        socket.config().setAutoRead(true);
        alarms.clear(
                AlarmCode.LISTENER_DOWN,
                Broker.DEFAULT_VPN,
                view.scheme(),
                context.clock().instant());
        context.registry().listenerOpened(view);
        LOG.log(System.Logger.Level.INFO, "Listening on " + view.uri());
    }

    /** Called every second. Opens the port if necessary, and notices a renewed certificate. Blocks. */
    void check() {
        open();
        if (socket != null && sslContext != null && checksUntilCertificate-- == 0) {
            checksUntilCertificate = CHECKS_BETWEEN_CERTIFICATES;
            context.registry().certificateRead(view, PresentedCertificate.endOf(sslContext));
        }
    }

    private Channel bind(@Nullable SSLContext tls) throws IOException {
        ChannelFuture bound = new ServerBootstrap()
                .group(context.threads().loops())
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                // A failed write must not discard the settlements that the client sent before it disconnected.
                .childOption(ChannelOption.AUTO_CLOSE, false)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        if (tls != null) {
                            channel.pipeline()
                                    .addLast(new TlsHandler(
                                            tls, context.threads().logins()));
                        }
                        acceptor.accept(channel, view);
                    }
                })
                .bind(view.address(), view.port())
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(bound.cause().getMessage(), bound.cause());
        }
        return bound.channel();
    }

    private ListenerView onPort(int port) {
        return new ListenerView(
                configured.protocol(), configured.tls(), configured.webSocket(), configured.address(), port);
    }

    void close() {
        if (socket != null) {
            context.registry().listenerClosed(view);
            socket.close().awaitUninterruptibly(WireThreads.STOP_SECONDS, TimeUnit.SECONDS);
        }
    }
}
