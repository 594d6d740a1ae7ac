package io.reprise.broker.web.live;

import io.reprise.broker.model.spi.memory.MemoryAccount;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.spi.memory.MemoryUse;
import io.reprise.broker.web.undertow.ClientConnection;
import java.util.function.Consumer;

/** Charges the frames that an event stream or a WebSocket has not sent yet to the memory budget. Thread-safe. */
final class StreamMemory {
    private final MemoryAccount account;
    private final Runnable resume;
    private long frameBytes;
    private boolean ended;

    /** What a stream needs to open its account. */
    record Client(MemoryBudget budget, ClientConnection connection) {}

    /**
     * @param close ends the stream; it is called before the connection is dropped
     * @param resume makes the stream look for its next frame
     */
    StreamMemory(Client client, Consumer<String> close, Runnable resume) {
        this.resume = resume;
        this.account = client.budget().open(MemoryUse.OUTBOUND, reason -> {
            close.accept(reason);
            client.connection().drop();
        });
    }

    /** Whether another message may be encoded. If not, the stream is resumed later. */
    boolean hasRoom() {
        return account.hasRoom(resume);
    }

    /** For what waits behind the current frame. */
    MemoryAccount account() {
        return account;
    }

    /** A frame is handed to the connection. The caller must hold no lock. */
    void sending(long bytes) {
        synchronized (this) {
            frameBytes += bytes;
            account.add(bytes);
        }
        account.relieve();
    }

    /** The connection holds no frame any more. */
    synchronized void sent() {
        if (ended) {
            account.close();
        } else if (frameBytes > 0) {
            account.release(frameBytes);
        }
        frameBytes = 0;
    }

    /** The stream has ended. A frame that the connection still holds stays charged until it is {@link #sent} or shed. */
    synchronized void end() {
        ended = true;
        account.set(frameBytes);
        if (frameBytes == 0) {
            account.close();
        }
    }
}
