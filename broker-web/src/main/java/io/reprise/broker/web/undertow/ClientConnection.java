package io.reprise.broker.web.undertow;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.undertow.server.HttpServerExchange;
import io.undertow.server.ServerConnection;
import io.undertow.servlet.handlers.ServletRequestContext;
import org.xnio.IoUtils;

/** The connection of a request, or its stream in HTTP/2. The servlet API cannot end one whose client has stopped reading. */
public final class ClientConnection {
    private final ServerConnection connection;

    private ClientConnection(ServerConnection connection) {
        this.connection = connection;
    }

    /** Returns the connection of the request that this thread is serving. */
    public static ClientConnection current() {
        return new ClientConnection(exchange().getConnection());
    }

    /**
     * Runs an action when the response to this thread's request has been written or has failed. If the server has closed the connection
     * already, for example because it stops, this runs the action now and throws {@code VPN_DOWN}.
     */
    public static void afterResponse(Runnable action) {
        HttpServerExchange exchange = exchange();
        try {
            exchange.addExchangeCompleteListener((same, next) -> {
                try {
                    action.run();
                } finally {
                    next.proceed();
                }
            });
        } catch (IllegalStateException complete) {
            action.run();
            throw new BrokerException(ErrorCode.VPN_DOWN, "The connection was closed", complete);
        }
    }

    /**
     * Raises the listener's {@code max-post-size} for this thread's request, whose body must not have been opened.
     * A larger {@code Content-Length} never gets here, so this serves chunked requests.
     */
    public static void allowRequestBytes(long maxBytes) {
        HttpServerExchange exchange = exchange();
        if (exchange.getMaxEntitySize() > 0 && exchange.getMaxEntitySize() < maxBytes) {
            exchange.setMaxEntitySize(maxBytes);
        }
    }

    /** Closes the connection of this thread's request at once, so that the client sees its response as incomplete. */
    public static void abortResponse() {
        IoUtils.safeClose(exchange().getConnection());
    }

    private static HttpServerExchange exchange() {
        return ServletRequestContext.requireCurrent().getExchange();
    }

    /** Closes the connection and discards unsent data. Thread-safe; does not block. */
    public void drop() {
        connection.getIoThread().execute(() -> IoUtils.safeClose(connection));
    }
}
