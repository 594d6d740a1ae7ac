package io.reprise.broker.web.push;

import io.reprise.broker.model.logging.SafeLogger;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import org.apache.hc.client5.http.HttpRoute;
import org.apache.hc.client5.http.async.AsyncExecCallback;
import org.apache.hc.client5.http.async.AsyncExecChain;
import org.apache.hc.client5.http.async.AsyncExecRuntime;
import org.apache.hc.client5.http.config.TlsConfig;
import org.apache.hc.client5.http.impl.async.CloseableHttpAsyncClient;
import org.apache.hc.client5.http.impl.async.HttpAsyncClientBuilder;
import org.apache.hc.client5.http.impl.nio.PoolingAsyncClientConnectionManagerBuilder;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.core5.concurrent.FutureCallback;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.HttpRequest;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.Message;
import org.apache.hc.core5.http.config.CharCodingConfig;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.message.BasicHttpRequest;
import org.apache.hc.core5.http.nio.AsyncEntityProducer;
import org.apache.hc.core5.http.nio.entity.BasicAsyncEntityProducer;
import org.apache.hc.core5.http.nio.support.BasicRequestProducer;
import org.apache.hc.core5.http.nio.support.BasicResponseConsumer;
import org.apache.hc.core5.http2.HttpVersionPolicy;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.reactor.IOReactorConfig;
import org.jspecify.annotations.Nullable;

/**
 * Sends webhook requests asynchronously and reports their outcomes. Only this class and {@link ResponseExcerpt} use the HTTP client.
 * It does not follow redirects, retry, keep cookies, use a proxy or resolve host names. Thread-safe.
 */
final class HttpPoster implements AutoCloseable {
    private static final System.Logger LOG = SafeLogger.of(HttpPoster.class);
    private static final String EXCHANGE = "reprise.exchange";

    /** Effectively unlimited, because each target limits its own connections. */
    private static final int NO_LIMIT = 100_000;

    /** Limits the response headers, which are kept in memory. */
    private static final Http1Config LIMITS = Http1Config.custom()
            .setMaxLineLength(65_536)
            .setMaxHeaderCount(1_000)
            .build();

    private final CloseableHttpAsyncClient client;
    private volatile @Nullable Error failure;
    private volatile boolean closed;

    /** {@code threads} is the server's factory. One I/O thread serves all connections. */
    HttpPoster(ThreadFactory threads) {
        client = HttpAsyncClientBuilder.create()
                .setThreadFactory(work -> threads.newThread(() -> runRecordingError(work)))
                .setIOReactorConfig(IOReactorConfig.custom()
                        .setIoThreadCount(1)
                        .setTcpNoDelay(true)
                        .build())
                .setConnectionManager(PoolingAsyncClientConnectionManagerBuilder.create()
                        .setMaxConnTotal(NO_LIMIT)
                        .setMaxConnPerRoute(NO_LIMIT)
                        .setDefaultTlsConfig(TlsConfig.custom()
                                .setVersionPolicy(HttpVersionPolicy.FORCE_HTTP_1)
                                .build())
                        .build())
                .setIoReactorExceptionCallback(this::logIoFailure)
                .setHttp1Config(LIMITS)
                .setCharCodingConfig(CharCodingConfig.custom()
                        .setCharset(StandardCharsets.UTF_8)
                        // A response header may hold any byte above 127 [RFC 9110 §5.5].
                        .setMalformedInputAction(CodingErrorAction.REPLACE)
                        .build())
                .setRoutePlanner((host, context) ->
                        new HttpRoute(host, null, host.getSchemeName().equals("https")))
                .addExecInterceptorLast("begun", HttpPoster::onConnected)
                .setUserAgent("Reprise")
                .disableRedirectHandling()
                .disableAutomaticRetries()
                .disableCookieManagement()
                .disableContentCompression()
                .disableAuthCaching()
                .disableConnectionState()
                .build();
        client.start();
    }

    /** Closing takes the selector away from the I/O thread, which then reports a {@code ClosedSelectorException}. */
    private void logIoFailure(Exception cause) {
        LOG.log(
                closed ? System.Logger.Level.DEBUG : System.Logger.Level.ERROR,
                "An I/O operation of the webhooks failed",
                cause);
    }

    private void runRecordingError(Runnable work) {
        try {
            work.run();
        } catch (Error e) {
            failure = e;
        }
    }

    /** Returns the error that terminated one of the client's threads, after which nothing is sent; or null. */
    @Nullable
    Error failure() {
        return failure;
    }

    /** Runs just before the request is written, when the connection and any TLS session are established. */
    private static void onConnected(
            HttpRequest request,
            AsyncEntityProducer body,
            AsyncExecChain.Scope scope,
            AsyncExecChain chain,
            AsyncExecCallback callback)
            throws HttpException, IOException {
        if (scope.clientContext.getAttribute(EXCHANGE) instanceof Exchange exchange
                && !exchange.begin(scope.execRuntime)) {
            throw new InterruptedIOException("aborted before it was sent");
        }
        chain.proceed(request, body, scope, callback);
    }

    /** Sends a request, and returns an action that aborts it. {@code onComplete} runs once and must not block. */
    Runnable post(PostRequest request, Consumer<PostOutcome> onComplete) {
        HttpHost host =
                new HttpHost(request.tls() ? "https" : "http", request.address(), request.host(), request.port());
        BasicHttpRequest head = new BasicHttpRequest("POST", host, request.path());
        request.headers().forEach(header -> head.addHeader(header.getKey(), header.getValue()));
        Exchange exchange = new Exchange(onComplete);
        HttpClientContext context = HttpClientContext.create();
        context.setAttribute(EXCHANGE, exchange);
        Future<Message<HttpResponse, String>> response = client.execute(
                host,
                new BasicRequestProducer(head, new BasicAsyncEntityProducer(request.body(), null)),
                new BasicResponseConsumer<>(new ResponseExcerpt()),
                null,
                context,
                exchange);
        return () -> {
            response.cancel(true);
            exchange.disconnect();
        };
    }

    /** Closes the client, and aborts the requests in flight. */
    @Override
    public void close() {
        closed = true;
        client.close(CloseMode.IMMEDIATE);
    }

    /** One request in flight. Thread-safe: the first of connecting and aborting decides whether the request is sent. */
    private static final class Exchange implements FutureCallback<Message<HttpResponse, String>> {
        private final Consumer<PostOutcome> onComplete;

        /** Holds the connection; null until one is established. Guarded by this. */
        private @Nullable AsyncExecRuntime runtime;

        /** Set if the exchange ended before it connected, so that the request must not be sent. Guarded by this. */
        private boolean abortedBeforeSend;

        Exchange(Consumer<PostOutcome> onComplete) {
            this.onComplete = onComplete;
        }

        /** Records the connection, and returns whether the request may be sent. */
        synchronized boolean begin(AsyncExecRuntime connected) {
            if (!abortedBeforeSend) {
                runtime = connected;
            }
            return !abortedBeforeSend;
        }

        private synchronized @Nullable AsyncExecRuntime runtimeOrAbort() {
            abortedBeforeSend = runtime == null;
            return runtime;
        }

        @Override
        public void completed(Message<HttpResponse, String> response) {
            int status = response.getHead().getCode();
            Header retryAfter = response.getHead().getFirstHeader("Retry-After");
            if (status >= 200 && status < 300) {
                onComplete.accept(new PostOutcome.Accepted());
            } else if (status == 429 || (status == 503 && retryAfter != null)) {
                onComplete.accept(new PostOutcome.Throttled(
                        "answered " + status, new RetryAfter(retryAfter == null ? "" : retryAfter.getValue())));
            } else {
                boolean redirect = status >= 300 && status < 400;
                onComplete.accept(new PostOutcome.Failed(
                        "answered " + status + (redirect ? "; redirects are not followed" : ""),
                        status,
                        Objects.requireNonNullElse(response.getBody(), "")));
            }
        }

        @Override
        public void failed(Exception cause) {
            end(cause);
        }

        @Override
        public void cancelled() {
            end(null);
        }

        private void end(@Nullable Exception cause) {
            if (runtimeOrAbort() != null) {
                onComplete.accept(new PostOutcome.Failed(
                        cause == null ? "the response timed out" : "no answer: " + describe(cause)));
            } else {
                onComplete.accept(new PostOutcome.Unreachable(
                        cause == null ? "the connection timed out" : "no connection: " + describe(cause)));
            }
        }

        /**
         * Closes the connection. The client reports a cancellation immediately, but cancels only the last operation
         * that it registered. Its two threads can race, so that may be the connection setup instead of the request. Has
         * no effect if the connection has been returned to the pool.
         */
        void disconnect() {
            AsyncExecRuntime connected = runtimeOrAbort();
            if (connected != null) {
                connected.discardEndpoint();
            }
        }

        private static String describe(Exception cause) {
            String message = cause.getMessage();
            // The JDK's TLS errors embed the class names of their causes.
            return message == null || message.isBlank()
                    ? cause.getClass().getSimpleName()
                    : message.replaceAll("(\\w+\\.)+\\w+Exception: ", "");
        }
    }
}
