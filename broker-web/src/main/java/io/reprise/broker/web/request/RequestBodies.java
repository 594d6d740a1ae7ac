package io.reprise.broker.web.request;

import io.reprise.broker.model.error.BrokerException;
import io.undertow.server.HttpServerExchange;
import io.undertow.servlet.handlers.ServletRequestContext;
import io.undertow.util.Headers;
import io.undertow.util.Protocols;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/**
 * Reads the body of this thread's request. When the server closes a connection, for example because it stops, Undertow discards the rest of the
 * body on another thread. A reader may then see an ordinary end of the stream, and must not take what it has for the whole body.
 */
final class RequestBodies {
    private RequestBodies() {}

    /** Like {@link InputStream#readNBytes(int)}, but throws if the body was cut off. */
    static byte[] read(InputStream body, int maxBytes) throws IOException {
        byte[] bytes;
        try {
            bytes = body.readNBytes(maxBytes);
        } catch (RuntimeException e) {
            // That thread also takes the stream's buffer away.
            if (!(e instanceof BrokerException) && mayBeCutOff(0)) {
                throw new IOException("The connection was closed", e);
            }
            throw e;
        }
        if (bytes.length < maxBytes && mayBeCutOff(bytes.length)) {
            throw new EOFException("The connection was closed");
        }
        return bytes;
    }

    private static boolean mayBeCutOff(long readBytes) {
        ServletRequestContext request = ServletRequestContext.current();
        if (request == null || request.getExchange().getConnection().isOpen()) {
            return false;
        }
        HttpServerExchange exchange = request.getExchange();
        long declaredBytes = exchange.getRequestContentLength();
        return declaredBytes >= 0
                ? readBytes != declaredBytes
                : exchange.getRequestHeaders().contains(Headers.TRANSFER_ENCODING)
                        || exchange.getProtocol().equals(Protocols.HTTP_2_0);
    }
}
