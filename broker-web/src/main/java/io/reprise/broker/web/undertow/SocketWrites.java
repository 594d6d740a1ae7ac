package io.reprise.broker.web.undertow;

import io.undertow.websockets.core.WebSocketCallback;
import io.undertow.websockets.core.WebSocketChannel;
import io.undertow.websockets.core.WebSockets;
import io.undertow.websockets.jsr.UndertowSession;
import jakarta.websocket.Session;
import java.nio.ByteBuffer;
import java.util.List;
import org.xnio.IoUtils;

/**
 * Writes several frames to a WebSocket with one system call. The standard API would encode each text again, and hand each frame to the
 * I/O thread separately.
 */
public final class SocketWrites {
    private SocketWrites() {}

    /** Sends at least one text frame, given in UTF-8. Does not block. One of the callbacks runs afterwards, on the I/O thread. */
    public static void sendTexts(Session session, List<byte[]> frames, Runnable onSent, Runnable onFailure) {
        WebSocketChannel channel = ((UndertowSession) session).getWebSocketChannel();
        channel.getIoThread().execute(() -> write(channel, frames, new Completion(onSent, onFailure)));
    }

    private static void write(WebSocketChannel channel, List<byte[]> frames, Completion completion) {
        int last = frames.size() - 1;
        try {
            // Undertow closes the channel if a frame without a callback fails, and so the last one fails too.
            channel.setRequireExplicitFlush(true);
            for (byte[] frame : frames.subList(0, last)) {
                WebSockets.sendText(ByteBuffer.wrap(frame), channel, null);
            }
            channel.setRequireExplicitFlush(false);
            WebSockets.sendText(ByteBuffer.wrap(frames.get(last)), channel, completion);
        } catch (RuntimeException | Error e) {
            IoUtils.safeClose(channel);
            completion.onFailure().run();
            throw e;
        }
    }

    private record Completion(Runnable onSent, Runnable onFailure) implements WebSocketCallback<Void> {
        @Override
        public void complete(WebSocketChannel channel, Void context) {
            onSent.run();
        }

        @Override
        public void onError(WebSocketChannel channel, Void context, Throwable failure) {
            onFailure.run();
        }
    }
}
