package io.reprise.broker.web;

import io.undertow.server.BlockingHttpExchange;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.xnio.IoUtils;
import org.xnio.conduits.AbstractStreamSourceConduit;
import org.xnio.conduits.StreamSourceConduit;

/** Closes a connection during a request, as a server that stops does. */
public final class ConnectionCutter {
    private final AtomicReference<@Nullable Cut> asked = new AtomicReference<>();

    /** In a server, a race decides between these. */
    public enum Moment {
        /** The application has not begun. */
        BEFORE_HANDLING,
        /** The application waits for more of the body. */
        WHILE_READING,
        /** Undertow also closes the servlet's stream before that reader goes on. */
        WHILE_READING_WITH_STREAM
    }

    private record Cut(Moment moment, Consumer<HttpServerExchange> close, CompletableFuture<Boolean> handled) {}

    /** Cuts off the next request. Completes when the application has handled it. */
    CompletableFuture<Boolean> cutNext(Moment moment, Consumer<HttpServerExchange> close) {
        Cut cut = new Cut(moment, close, new CompletableFuture<>());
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
            if (cut.moment() == Moment.BEFORE_HANDLING) {
                cut.close().accept(exchange);
            } else {
                exchange.addRequestWrapper((source, same) -> new Cutting(source.create(), exchange, cut));
            }
            try {
                application.handleRequest(exchange);
            } finally {
                cut.handled().complete(true);
            }
        };
    }

    /** In HTTP/2, this only resets the request's stream. */
    public static void closeOnServer(HttpServerExchange exchange) {
        CompletableFuture.runAsync(() -> IoUtils.safeClose(exchange.getConnection()), exchange.getIoThread())
                .join();
    }

    private static final class Cutting extends AbstractStreamSourceConduit<StreamSourceConduit> {
        private final HttpServerExchange exchange;
        private final Cut cut;

        Cutting(StreamSourceConduit next, HttpServerExchange exchange, Cut cut) {
            super(next);
            this.exchange = exchange;
            this.cut = cut;
        }

        @Override
        public void awaitReadable() {
            BlockingHttpExchange streams = exchange.startBlocking(null);
            exchange.startBlocking(cut.moment() == Moment.WHILE_READING_WITH_STREAM ? streams : null);
            cut.close().accept(exchange);
            exchange.startBlocking(streams);
        }
    }
}
