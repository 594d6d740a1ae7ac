package io.reprise.broker.web.push;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;

/** A target that records the requests posted to it. It listens on a free port unless one is given. Thread-safe. */
final class WebHook implements AutoCloseable {
    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Request> requests = new ArrayList<>();
    private volatile int status = 200;
    private volatile byte[] responseBody = {};
    private volatile CountDownLatch gate = new CountDownLatch(0);
    private int concurrent;
    private int maxConcurrent;

    /** A recorded request. */
    record Request(String method, String path, Map<String, List<String>> headers, String body) {
        String header(String name) {
            return String.join("|", headers.getOrDefault(name, List.of()));
        }
    }

    WebHook() {
        this(0);
    }

    WebHook(int port) {
        this(() -> HttpServer.create(loopback(port), 50));
    }

    /** Creates an HTTPS target. */
    WebHook(SSLContext tls) {
        this(() -> {
            HttpsServer https = HttpsServer.create(loopback(0), 50);
            https.setHttpsConfigurator(new HttpsConfigurator(tls));
            return https;
        });
    }

    /** Starts a second target on the same port of another loopback address. */
    WebHook onSamePortAt(String address) {
        return new WebHook(() -> HttpServer.create(new InetSocketAddress(address, port()), 50));
    }

    private interface ServerFactory {
        HttpServer create() throws IOException;
    }

    private static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    private WebHook(ServerFactory factory) {
        try {
            server = factory.create();
        } catch (IOException bindFailure) {
            throw new UncheckedIOException(bindFailure);
        }
        server.createContext("/", this::handle);
        server.setExecutor(threads);
        server.start();
    }

    private void handle(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        synchronized (this) {
            requests.add(new Request(
                    exchange.getRequestMethod(),
                    exchange.getRequestURI().toString(),
                    Map.copyOf(exchange.getRequestHeaders()),
                    body));
            maxConcurrent = Math.max(maxConcurrent, ++concurrent);
        }
        try {
            gate.await();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        synchronized (this) {
            concurrent--;
        }
        exchange.getResponseHeaders().add("Location", "http://localhost:" + port() + "/elsewhere");
        byte[] answer = responseBody;
        exchange.sendResponseHeaders(status, answer.length == 0 ? -1 : answer.length);
        exchange.getResponseBody().write(answer);
        exchange.close();
    }

    int port() {
        return server.getAddress().getPort();
    }

    /** Sets the status of subsequent responses. */
    void respondWith(int newStatus) {
        status = newStatus;
    }

    void respondWith(int newStatus, String body) {
        responseBody = body.getBytes(StandardCharsets.UTF_8);
        status = newStatus;
    }

    /** Holds back all responses until {@link #resume} is called. */
    void hold() {
        gate = new CountDownLatch(1);
    }

    void resume() {
        gate.countDown();
    }

    synchronized List<Request> requests() {
        return List.copyOf(requests);
    }

    /** Returns the highest number of concurrent requests so far. */
    synchronized int maxConcurrent() {
        return maxConcurrent;
    }

    @Override
    public void close() {
        resume();
        server.stop(0);
        threads.shutdownNow();
    }
}
