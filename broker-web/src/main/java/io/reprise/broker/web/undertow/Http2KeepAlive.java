package io.reprise.broker.web.undertow;

import io.reprise.broker.model.logging.SafeLogger;
import io.undertow.protocols.http2.Http2Channel;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.server.protocol.http2.Http2ServerConnection;
import io.undertow.util.AttachmentKey;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.xnio.Options;

/**
 * Pings an HTTP/2 connection while it has an unfinished request. The listener's read time-out, 90 s in WildFly, closes a connection
 * on which the client sends nothing, as during an event stream or a long poll. A client answers each ping [RFC 9113 §6.7], so the
 * time-out closes only connections whose client is gone.
 */
record Http2KeepAlive(HttpHandler next) implements HttpHandler {
    private static final System.Logger LOG = SafeLogger.of(Http2KeepAlive.class);
    private static final AttachmentKey<Pinger> PINGER = AttachmentKey.create(Pinger.class);
    private static final @Nullable Field CHANNEL = channelField();

    /** Leaves room for a late answer. */
    private static final int PINGS_PER_TIMEOUT = 4;

    @Override
    public void handleRequest(HttpServerExchange exchange) throws Exception {
        if (CHANNEL != null
                && !exchange.isComplete()
                && exchange.getConnection() instanceof Http2ServerConnection stream) {
            Pinger pinger = pingerOf((Http2Channel) CHANNEL.get(stream));
            pinger.requestStarted();
            exchange.addExchangeCompleteListener((finished, following) -> {
                pinger.requestFinished();
                following.proceed();
            });
        }
        next.handleRequest(exchange);
    }

    private static Pinger pingerOf(Http2Channel channel) throws IOException {
        synchronized (PINGER) {
            Pinger pinger = channel.getAttachment(PINGER);
            if (pinger == null) {
                Integer timeoutMillis = channel.getOption(Options.READ_TIMEOUT);
                pinger = new Pinger(channel, timeoutMillis == null ? 0 : timeoutMillis / PINGS_PER_TIMEOUT);
                channel.putAttachment(PINGER, pinger);
            }
            return pinger;
        }
    }

    /** Undertow offers no accessor for the connection of an HTTP/2 request. */
    private static @Nullable Field channelField() {
        try {
            Field field = Http2ServerConnection.class.getDeclaredField("channel");
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException | RuntimeException unsupported) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Cannot ping HTTP/2 clients; the read-timeout ends their streams",
                    unsupported);
            return null;
        }
    }

    /** One timer per connection, however many requests it carries. */
    private static final class Pinger {
        private final Http2Channel channel;
        private final int intervalMillis;
        private int unfinishedRequests;
        private boolean scheduled;

        Pinger(Http2Channel channel, int intervalMillis) {
            this.channel = channel;
            this.intervalMillis = intervalMillis;
        }

        synchronized void requestStarted() {
            unfinishedRequests++;
            if (!scheduled && intervalMillis > 0) {
                scheduled = true;
                schedule();
            }
        }

        synchronized void requestFinished() {
            unfinishedRequests--;
        }

        private synchronized boolean continues() {
            scheduled = unfinishedRequests > 0 && channel.isOpen();
            return scheduled;
        }

        private void schedule() {
            channel.getIoThread().executeAfter(this::ping, intervalMillis, TimeUnit.MILLISECONDS);
        }

        private void ping() {
            if (continues()) {
                channel.sendPing(new byte[8]);
                schedule();
            }
        }
    }
}
