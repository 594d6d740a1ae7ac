package io.reprise.broker.web;

import io.undertow.server.BlockingHttpExchange;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.xnio.IoUtils;
import org.xnio.conduits.AbstractStreamSourceConduit;
import org.xnio.conduits.StreamSourceConduit;

/** Closes a connection while the application waits for more of a request's body, as a server that stops does. */
final class ConnectionCutter {
    private final AtomicReference<@Nullable Cut> asked = new AtomicReference<>();

    private record Cut(boolean closesStream, CompletableFuture<Boolean> handled) {}

    /**
     * Cuts off the next request. Completes when the application has handled it.
     *
     * @param closesStream whether Undertow also closes the servlet's stream before the reader goes on. In a server, that is a race
     */
    CompletableFuture<Boolean> cutNext(boolean closesStream) {
        Cut cut = new Cut(closesStream, new CompletableFuture<>());
        asked.set(cut);
        return cut.handled();
    }

    HttpHandler around(HttpHandler application) {
        return exchange -> {
            Cut cut = asked.getAndSet(null);
            if (cut == null) {
                application.handleRequest(exchange);
                return;
            }
            exchange.addRequestWrapper((source, same) -> new Cutting(source.create(), exchange, cut.closesStream()));
            try {
                application.handleRequest(exchange);
            } finally {
                cut.handled().complete(true);
            }
        };
    }

    private static final class Cutting extends AbstractStreamSourceConduit<StreamSourceConduit> {
        private final HttpServerExchange exchange;
        private final boolean closesStream;

        Cutting(StreamSourceConduit next, HttpServerExchange exchange, boolean closesStream) {
            super(next);
            this.exchange = exchange;
            this.closesStream = closesStream;
        }

        @Override
        public void awaitReadable() {
            BlockingHttpExchange streams = exchange.startBlocking(null);
            exchange.startBlocking(closesStream ? streams : null);
            CompletableFuture.runAsync(() -> IoUtils.safeClose(exchange.getConnection()), exchange.getIoThread())
                    .join();
            exchange.startBlocking(streams);
        }
    }
}
