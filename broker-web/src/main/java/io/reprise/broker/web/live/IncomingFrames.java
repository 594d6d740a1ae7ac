package io.reprise.broker.web.live;

import io.reprise.broker.model.spi.memory.MemoryAccount;
import io.reprise.broker.model.spi.memory.MemoryUse;
import io.reprise.broker.web.undertow.SocketBackPressure;
import jakarta.websocket.CloseReason;
import jakarta.websocket.MessageHandler;

/** Assembles a WebSocket client's frames, one part at a time, and counts the parts against the memory budget. */
final class IncomingFrames implements MessageHandler.Partial<String> {
    /** Larger messages are published by {@code POST /rest/produce}. */
    static final int MAX_CHARACTERS = 1 << 20;

    private final SocketConnection connection;
    private final MemoryAccount memory;
    private final SocketBackPressure backPressure;
    private StringBuilder partial = new StringBuilder(0);
    private volatile boolean closed;

    IncomingFrames(SocketConnection connection, StreamMemory.Client client, SocketBackPressure backPressure) {
        this.backPressure = backPressure;
        this.connection = connection;
        this.memory = client.budget().open(MemoryUse.INBOUND, reason -> {
            closed = true;
            client.connection().drop();
            connection.close(reason);
        });
    }

    @Override
    public void onMessage(String part, boolean last) {
        if (closed) {
            return;
        }
        backPressure.pause();
        if (partial.length() + part.length() > MAX_CHARACTERS) {
            close();
            partial = new StringBuilder(0);
            connection.close(CloseReason.CloseCodes.TOO_BIG, "a frame may have at most 1 MiB");
        } else if (!last) {
            partial.append(part);
            memory.set(2L * partial.length());
            memory.relieve();
        } else if (partial.isEmpty()) {
            connection.onFrame(part);
        } else {
            String frame = partial.append(part).toString();
            partial = new StringBuilder(0);
            memory.release(memory.heldBytes());
            connection.onFrame(frame);
        }
    }

    /** Thread-safe. */
    void close() {
        closed = true;
        memory.close();
    }
}
