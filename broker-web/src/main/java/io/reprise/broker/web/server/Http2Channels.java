package io.reprise.broker.web.server;

import io.undertow.protocols.http2.Http2Channel;
import io.undertow.server.HttpServerExchange;
import io.undertow.server.protocol.http2.Http2ServerConnection;
import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;

/** Finds the connection of an HTTP/2 request, for which Undertow has no accessor. Stateless. */
public final class Http2Channels {
    private static final @Nullable Field CHANNEL = fieldOrNull();

    private Http2Channels() {}

    /** Returns null for another protocol, and if Undertow does not reveal the connection. */
    public static @Nullable Http2Channel of(HttpServerExchange exchange) throws IllegalAccessException {
        return CHANNEL != null && exchange.getConnection() instanceof Http2ServerConnection stream
                ? (Http2Channel) CHANNEL.get(stream)
                : null;
    }

    static Field field() throws NoSuchFieldException {
        Field field = Http2ServerConnection.class.getDeclaredField("channel");
        field.setAccessible(true);
        return field;
    }

    private static @Nullable Field fieldOrNull() {
        try {
            return field();
        } catch (NoSuchFieldException | RuntimeException reportedByWebHooks) {
            return null;
        }
    }
}
