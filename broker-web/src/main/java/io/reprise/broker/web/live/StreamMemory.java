package io.reprise.broker.web.live;

import io.reprise.broker.model.spi.memory.MemoryAccount;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.spi.memory.MemoryUse;
import io.reprise.broker.web.undertow.ClientConnection;
import java.util.function.Consumer;

/** Counts the unsent frames of an event stream or a WebSocket against the memory budget. Thread-safe. */
final class StreamMemory {
    private final MemoryAccount account;
    private final Runnable resume;
    private long frameBytes;
    private boolean ended;

    /** The budget and the client connection with which a stream opens its memory account. */
    record Client(MemoryBudget budget, ClientConnection connection) {}

    /** {@code close} ends the stream before its connection is dropped; {@code resume} wakes the stream. */
    StreamMemory(Client client, Consumer<String> close, Runnable resume) {
        this.resume = resume;
        this.account = client.budget().open(MemoryUse.OUTBOUND, reason -> {
            close.accept(reason);
            client.connection().drop();
        });
    }

    /** Returns whether another message may be encoded. If not, the stream is resumed later. */
    boolean hasRoom() {
        return account.hasRoom(resume);
    }

    /** Returns the memory account for data that is queued behind the current frame. */
    MemoryAccount account() {
        return account;
    }

    /** Reserves memory for a frame that is being passed to the connection. The caller must hold no lock. */
    void sending(long bytes) {
        synchronized (this) {
            frameBytes += bytes;
            account.add(bytes);
        }
        account.relieve();
    }

    /** Releases the memory of the frame that was sent. */
    synchronized void sent() {
        if (ended) {
            account.close();
        } else if (frameBytes > 0) {
            account.release(frameBytes);
        }
        frameBytes = 0;
    }

    /** A frame that the connection still holds stays counted until it is {@link #sent} or the connection dropped. */
    synchronized void end() {
        ended = true;
        account.set(frameBytes);
        if (frameBytes == 0) {
            account.close();
        }
    }
}
