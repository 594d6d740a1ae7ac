package io.reprise.broker.web.undertow;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.web.error.AnyExceptionMapper;
import io.undertow.server.HttpServerExchange;
import io.undertow.servlet.handlers.ServletRequestContext;
import io.undertow.util.Headers;
import io.undertow.util.SameThreadExecutor;
import jakarta.ws.rs.core.MediaType;
import java.nio.ByteBuffer;
import java.util.function.Function;

/**
 * Answers a servlet's request from the connection's I/O thread when a commit has ended, so that no worker waits for it
 * [WILDFLY.md 50].
 */
public final class DeferredResponse {
    private DeferredResponse() {}

    /**
     * Takes this thread's request from the container. Its body must be closed, and its response unopened.
     *
     * @param json returns the body of a 200 response or throws a {@link BrokerException}; it must not block
     */
    public static void sendAfter(PendingOutcome commit, Function<CommitOutcome, byte[]> json) {
        HttpServerExchange exchange = ServletRequestContext.requireCurrent().getExchange();
        exchange.dispatch(SameThreadExecutor.INSTANCE, () -> {
            exchange.startBlocking(null);
            commit.whenSettled(exchange.getIoThread(), outcome -> send(exchange, outcome, json));
        });
    }

    private static void send(HttpServerExchange exchange, CommitOutcome outcome, Function<CommitOutcome, byte[]> json) {
        byte[] body;
        try {
            body = json.apply(outcome);
        } catch (RuntimeException fault) {
            BrokerException error =
                    AnyExceptionMapper.describe(fault, exchange.getRequestMethod() + " " + exchange.getRequestURI());
            HandlerErrors.send(exchange, error.code(), String.valueOf(error.getMessage()));
            return;
        }
        exchange.getResponseHeaders().put(Headers.CONTENT_TYPE, MediaType.APPLICATION_JSON);
        exchange.getResponseSender().send(ByteBuffer.wrap(body));
    }
}
