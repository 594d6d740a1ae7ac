package io.reprise.broker.ra.jms.message;

import jakarta.jms.Message;
import jakarta.jms.StreamMessage;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.UUID;
import org.apache.qpid.jms.message.JmsMessage;
import org.jspecify.annotations.Nullable;

/**
 * Preserves null items when another provider's StreamMessage is sent. The library's conversion treats the first null as
 * the end of the stream, so nulls are replaced with a marker, which {@link StreamBody} converts back.
 */
public final class ForeignStreams {
    private static final String NULL_MARKER = UUID.randomUUID().toString();

    private ForeignStreams() {}

    /** Wraps a foreign StreamMessage so that it returns the marker for null items. Other messages are unchanged. */
    public static Message withNullMarkers(Message message) {
        if (message instanceof JmsMessage || !(message instanceof StreamMessage)) {
            return message;
        }
        return (Message) Proxy.newProxyInstance(
                StreamMessage.class.getClassLoader(),
                new Class<?>[] {StreamMessage.class},
                (proxy, method, arguments) -> {
                    try {
                        Object result = method.invoke(message, arguments);
                        return (result == null && method.getName().equals("readObject")) ? NULL_MARKER : result;
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                });
    }

    static @Nullable Object restoreNull(@Nullable Object item) {
        return NULL_MARKER.equals(item) ? null : item;
    }
}
