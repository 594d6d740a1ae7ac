package io.reprise.broker.web.undertow;

import io.reprise.broker.web.server.Http2Channels;
import io.undertow.protocols.http2.Http2Channel;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.xnio.Options;

/**
 * Pings an HTTP/2 connection while it has an unfinished request. The listener's read time-out, 90 s in WildFly, closes a connection
 * on which the client sends nothing, as during an event stream or a long poll. A client answers each ping [RFC 9113 §6.7], so the
 * time-out closes only connections whose client is gone.
 */
final class Http2KeepAlive implements HttpHandler {
    /** Allows for a late reply to a ping. */
    private static final int PINGS_PER_TIMEOUT = 4;

    private final HttpHandler next;

    /**
     * The unfinished requests of each connection that has a timer. An attachment on the connection would keep the class loader of
     * an undeployed broker alive.
     */
    private final Map<Http2Channel, Integer> requests = Collections.synchronizedMap(new HashMap<>());

    Http2KeepAlive(HttpHandler next) {
        this.next = next;
    }

    @Override
    public void handleRequest(HttpServerExchange exchange) throws Exception {
        Http2Channel channel = Http2Channels.of(exchange);
        if (channel != null && !exchange.isComplete()) {
            watch(channel, exchange);
        }
        next.handleRequest(exchange);
    }

    private void watch(Http2Channel channel, HttpServerExchange exchange) throws IOException {
        Integer timeoutMillis = channel.getOption(Options.READ_TIMEOUT);
        if (timeoutMillis == null || timeoutMillis <= 0) {
            return;
        }
        requests.compute(channel, (same, count) -> {
            if (count == null) {
                schedule(channel, timeoutMillis / PINGS_PER_TIMEOUT);
            }
            return count == null ? 1 : count + 1;
        });
        exchange.addExchangeCompleteListener((finished, following) -> {
            requests.computeIfPresent(channel, (same, count) -> count - 1);
            following.proceed();
        });
    }

    private void schedule(Http2Channel channel, int intervalMillis) {
        channel.getIoThread()
                .executeAfter(() -> ping(channel, intervalMillis), Math.max(1, intervalMillis), TimeUnit.MILLISECONDS);
    }

    private void ping(Http2Channel channel, int intervalMillis) {
        if (requests.computeIfPresent(channel, (same, count) -> count > 0 && channel.isOpen() ? count : null) != null) {
            channel.sendPing(new byte[8]);
            schedule(channel, intervalMillis);
        }
    }
}
