package io.reprise.broker.web.live;

import io.reprise.broker.model.spi.memory.MemoryAccount;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** The replies that are waiting to be sent to a WebSocket client. Guarded by its connection. */
final class SocketReplies {
    /** A client that keeps sending requests without reading the replies is disconnected at this limit. */
    private static final int MAX_PENDING_REPLIES = 1_000;

    private final Deque<byte[]> waiting = new ArrayDeque<>();
    private final MemoryAccount memory;
    private boolean heartbeatDue;

    SocketReplies(MemoryAccount memory) {
        this.memory = memory;
    }

    /** Queues a reply. Returns false if the queue is full. */
    boolean add(byte[] reply) {
        if (waiting.size() >= MAX_PENDING_REPLIES) {
            return false;
        }
        waiting.addLast(reply);
        memory.add(reply.length);
        return true;
    }

    void scheduleHeartbeat() {
        heartbeatDue = true;
    }

    byte @Nullable [] next() {
        if (heartbeatDue) {
            heartbeatDue = false;
            return ServerFrames.heartbeat();
        }
        byte[] reply = waiting.pollFirst();
        if (reply != null) {
            memory.release(reply.length);
        }
        return reply;
    }
}
