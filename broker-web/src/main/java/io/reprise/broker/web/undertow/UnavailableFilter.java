package io.reprise.broker.web.undertow;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.access.AllowedOrigins;
import io.reprise.broker.web.error.ErrorResponses;
import io.reprise.broker.web.server.UndertowHost;
import io.reprise.broker.web.settings.WebSettings;
import io.undertow.server.DefaultResponseListener;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.server.handlers.error.SimpleErrorPageHandler;
import io.undertow.servlet.api.Deployment;
import io.undertow.servlet.spec.HttpServletRequestImpl;
import io.undertow.servlet.spec.ServletContextImpl;
import io.undertow.util.HeaderMap;
import io.undertow.util.Headers;
import io.undertow.util.StatusCodes;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.ServletRequestEvent;
import jakarta.servlet.ServletRequestListener;
import java.lang.invoke.MethodHandles;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Answers the API's requests with 503 while the web module is not deployed or the server is suspended. WildFly would send a 404 page or
 * an empty 503. The web module stops first, so the filter is registered with the host and outlives it: until the next deployment starts,
 * or for {@link #LINGER}. It also delays the stop until the running requests are answered. Named in {@code web.xml}.
 */
public final class UnavailableFilter implements ServletContextListener, ServletRequestListener {
    private static final System.Logger LOG = SafeLogger.of(UnavailableFilter.class);
    private static final Duration LINGER = Duration.ofMinutes(5);
    private static final Duration DRAIN = Duration.ofSeconds(5);
    private static final String TEXT = "The broker is starting or stopping on this server";

    private final boolean sempAtRoot = WebSettings.sempAtRoot(System.getProperties());
    private final AllowedOrigins origins = AllowedOrigins.read(System.getProperties());
    private final RunningRequests requests = new RunningRequests();
    private volatile @Nullable Long stoppedNanos;
    private volatile @Nullable Registration registration;

    @Override
    public void contextInitialized(ServletContextEvent event) {
        UndertowHost host = UndertowHost.find();
        if (host == null || !(event.getServletContext() instanceof ServletContextImpl context)) {
            return;
        }
        try {
            // Load the classes that build the response now, because none can be loaded once the deployment has stopped.
            Stream.of(true, false).forEach(semp -> body(semp, "GET", "/"));
            MethodHandles.lookup().ensureInitialized(EventStreamRetry.class);
            Registration added = new Registration(host, context.getDeployment());
            host.addFilter(added.filter);
            registration = added;
        } catch (ReflectiveOperationException unsupported) {
            LOG.log(System.Logger.Level.WARNING, "Cannot answer requests with 503 while the broker stops", unsupported);
        }
    }

    @Override
    public void contextDestroyed(ServletContextEvent event) {
        stoppedNanos = System.nanoTime();
        Registration added = registration;
        try {
            if (added != null) {
                added.stopListener.close();
                added.outliveHost();
            }
        } catch (Exception unsupported) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Cannot answer requests with 503 after the HTTP host has stopped",
                    unsupported);
        }
    }

    /** A stream or a waiting poll must not delay the stop, which is what ends it. */
    @Override
    public void requestDestroyed(ServletRequestEvent event) {
        if (event.getServletRequest() instanceof HttpServletRequestImpl request && request.isAsyncStarted()) {
            requests.release(request.getExchange());
        }
    }

    private static byte[] body(boolean semp, String method, String uri) {
        return ErrorResponses.body(semp, ErrorCode.VPN_DOWN, StatusCodes.SERVICE_UNAVAILABLE, TEXT, method, uri);
    }

    private final class Registration implements DefaultResponseListener {
        private final UndertowHost host;
        private final Deployment ownDeployment;
        private final String contextPath;
        private final Object filter;
        private final AutoCloseable stopListener;

        /** The host's set of deployments, which reflects later changes. */
        private final Set<?> deployments;

        Registration(UndertowHost host, Deployment ownDeployment) throws ReflectiveOperationException {
            this.host = host;
            this.ownDeployment = ownDeployment;
            contextPath = ownDeployment.getDeploymentInfo().getContextPath();
            deployments = host.deployments();
            filter = UndertowHost.proxy(
                    host.filterType(), "Reprise's 503 filter", (method, arguments) -> switch (method) {
                        case "wrap" -> (HttpHandler) exchange -> handle(exchange, (HttpHandler) arguments[0]);
                        // The innermost filter, so that the administrator's filters also apply to these responses.
                        case "getPriority" -> Integer.MAX_VALUE;
                        default -> null;
                    });
            stopListener = host.beforeStopOf(ownDeployment, () -> requests.drain(DRAIN));
        }

        /**
         * At a shutdown, open connections outlast the host and its filters. Adds a handler before the host that answers their requests.
         * It decides when a request ends, because the host may stop while the request is on its way to it.
         */
        void outliveHost() throws ReflectiveOperationException {
            Set<?> hosts = host.runningHosts();
            DefaultResponseListener withoutHost = exchange -> !host.isIn(hosts) && handleDefaultResponse(exchange);
            SimpleErrorPageHandler front = host.frontHandler();
            HttpHandler next = front.getNext();
            front.setNext(new HttpHandler() {
                @Override
                public void handleRequest(HttpServerExchange exchange) throws Exception {
                    if (isApi(exchange.getRequestPath())) {
                        exchange.addDefaultResponseListener(withoutHost);
                    }
                    if (host.isIn(hosts) && front.getNext() == this && isObsolete()) {
                        front.setNext(next);
                    }
                    next.handleRequest(exchange);
                }
            });
        }

        private void handle(HttpServerExchange exchange, HttpHandler next) throws Exception {
            if (deployments.contains(ownDeployment)) {
                if (isApi(exchange.getRequestPath())) {
                    if (!requests.admit(exchange)) {
                        refuse(exchange);
                        return;
                    }
                    exchange.addDefaultResponseListener(this);
                }
            } else if (isObsolete()) {
                host.removeFilter(filter);
            } else if (isApi(exchange.getRequestPath())) {
                refuse(exchange);
                return;
            }
            next.handleRequest(exchange);
        }

        private boolean isObsolete() {
            Long stopped = stoppedNanos;
            return stopped != null
                    && (System.nanoTime() - stopped > LINGER.toNanos()
                            || deployments.stream()
                                    .anyMatch(other -> ((Deployment) other)
                                            .getDeploymentInfo()
                                            .getContextPath()
                                            .equals(contextPath)));
        }

        private boolean isApi(String path) {
            return isBelow(path, contextPath) || (sempAtRoot && isBelow(path, SempRootHandler.PATH));
        }

        private static boolean isBelow(String path, String prefix) {
            return path.startsWith(prefix) && path.startsWith("/", prefix.length());
        }

        /** Called when a request ends without a body. A 404 means that the module stopped after the request had passed the filter. */
        @Override
        public boolean handleDefaultResponse(HttpServerExchange exchange) {
            int status = exchange.getStatusCode();
            boolean refused = !exchange.isResponseStarted()
                    && (status == StatusCodes.SERVICE_UNAVAILABLE
                            || (status == StatusCodes.NOT_FOUND && !deployments.contains(ownDeployment)));
            if (refused) {
                refuse(exchange);
            }
            return refused;
        }

        private void askToRetry(HttpServerExchange exchange) {
            String origin = exchange.getRequestHeaders().getFirst(Headers.ORIGIN);
            if (origin != null && origins.contains(origin)) {
                OriginGuard.allow(exchange, origin);
            }
            exchange.setStatusCode(StatusCodes.OK)
                    .getResponseHeaders()
                    .put(Headers.CONTENT_TYPE, EventStreamRetry.CONTENT_TYPE)
                    .put(Headers.CACHE_CONTROL, "no-store");
            exchange.getResponseSender().send(ByteBuffer.wrap(EventStreamRetry.body(ErrorCode.VPN_DOWN)));
        }

        private void refuse(HttpServerExchange exchange) {
            String path = exchange.getRequestPath();
            HeaderMap request = exchange.getRequestHeaders();
            if (path.equals(contextPath + EventStreamRetry.PATH)
                    && EventStreamRetry.isWanted(request.getFirst("Last-Event-ID"), request.getFirst(Headers.ACCEPT))) {
                askToRetry(exchange);
                return;
            }
            boolean semp = !isBelow(path, contextPath) || ErrorResponses.isSemp(path.substring(contextPath.length()));
            exchange.setStatusCode(StatusCodes.SERVICE_UNAVAILABLE)
                    .getResponseHeaders()
                    .put(Headers.CONTENT_TYPE, semp ? "application/json" : ErrorResponses.PROBLEM_JSON)
                    .put(Headers.CACHE_CONTROL, "no-store")
                    .put(Headers.RETRY_AFTER, ErrorResponses.RETRY_AFTER_SECONDS);
            exchange.getResponseSender()
                    .send(ByteBuffer.wrap(
                            body(semp, exchange.getRequestMethod().toString(), exchange.getRequestURI())));
        }
    }
}
