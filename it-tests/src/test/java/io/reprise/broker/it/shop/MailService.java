package io.reprise.broker.it.shop;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.reprise.broker.it.process.FreePort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** The HTTP service behind the shop's mail bean. A test can stall it, stop it, and start it again on the same port. */
public final class MailService implements AutoCloseable {
    /** The service refuses mail to this customer. */
    public static final String UNKNOWN_CUSTOMER = "nobody";

    private final int port = FreePort.any();
    private final AtomicInteger stalledRequests = new AtomicInteger();
    private volatile boolean stalled;
    private @Nullable HttpServer server;

    public String url() {
        return "http://127.0.0.1:" + port + "/";
    }

    public void start() throws IOException {
        stalled = false;
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
        server.createContext("/", this::handle);
        server.start();
    }

    /** Leaves all further requests unanswered, until {@link #stop} closes their connections. */
    public void stall() {
        stalled = true;
    }

    public int stalledRequests() {
        return stalledRequests.get();
    }

    public void stop() {
        if (server != null) {
            server.stop(0);
            server = null;
        }
    }

    @Override
    public void close() {
        stop();
    }

    private void handle(HttpExchange exchange) throws IOException {
        if (stalled) {
            stalledRequests.incrementAndGet();
            return;
        }
        try (exchange) {
            exchange.sendResponseHeaders(exchange.getRequestURI().getPath().endsWith(UNKNOWN_CUSTOMER) ? 404 : 204, -1);
        }
    }
}
