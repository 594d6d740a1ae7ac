package io.reprise.broker.web.request;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.undertow.server.HttpServerExchange;
import io.undertow.servlet.handlers.ServletRequestContext;
import io.undertow.util.Headers;
import io.undertow.util.Protocols;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/**
 * Reads the body of this thread's request. When the server closes a connection, for example because it stops, Undertow discards the rest of the
 * body on another thread. A client of HTTP/2 can end its stream before the declared length. A reader then sees an ordinary end of the
 * stream, and must not take what it has for the whole body.
 */
public final class RequestBodies {
    private RequestBodies() {}

    /** Like {@link InputStream#readNBytes(int)}, but throws if the body was cut off. */
    static byte[] read(InputStream body, int maxBytes) throws IOException {
        byte[] bytes;
        try {
            bytes = body.readNBytes(maxBytes);
        } catch (RuntimeException e) {
            // That thread also takes the stream's buffer away.
            if (!(e instanceof BrokerException) && isClosedEarly()) {
                throw new IOException("The connection was closed", e);
            }
            throw e;
        }
        if (bytes.length < maxBytes && !isWhole(bytes.length)) {
            throw new EOFException("The body is incomplete");
        }
        return bytes;
    }

    /** Throws {@code PARSE_ERROR} unless the body, which has ended after these bytes, is the one that the client declared. */
    public static void requireWhole(long readBytes) {
        if (!isWhole(readBytes)) {
            throw incomplete();
        }
    }

    public static BrokerException incomplete() {
        return BrokerException.refused(
                ErrorCode.PARSE_ERROR, "the request's body", "it is incomplete", "a body that matches Content-Length");
    }

    private static boolean isClosedEarly() {
        ServletRequestContext request = ServletRequestContext.current();
        return request != null && !request.getExchange().getConnection().isOpen() && !isWhole(0);
    }

    private static boolean isWhole(long readBytes) {
        ServletRequestContext request = ServletRequestContext.current();
        if (request == null) {
            return true;
        }
        HttpServerExchange exchange = request.getExchange();
        long declaredBytes = exchange.getRequestContentLength();
        if (declaredBytes >= 0) {
            return readBytes == declaredBytes;
        }
        boolean streamed = exchange.getRequestHeaders().contains(Headers.TRANSFER_ENCODING)
                || exchange.getProtocol().equals(Protocols.HTTP_2_0);
        return !streamed || exchange.getConnection().isOpen();
    }
}
