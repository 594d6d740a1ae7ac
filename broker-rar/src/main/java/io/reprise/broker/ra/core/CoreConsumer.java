package io.reprise.broker.ra.core;

import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.ra.core.message.CoreEncoder;
import io.reprise.broker.ra.wire.WireConnection;
import java.util.ArrayDeque;
import java.util.List;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.message.impl.CoreMessage;
import org.apache.activemq.artemis.core.protocol.core.Packet;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionReceiveMessage;

/**
 * A consumer or browser. It fetches messages only within the client's window, which counts bytes, and while the socket is writable. The
 * monitor guards the window, so that a worker that fills it and the event loop that asks for more agree.
 */
abstract class CoreConsumer {
    /** Fetching stops when this much is waiting for the event loop. */
    private static final int MAX_QUEUED_BYTES = 256 * 1024;

    private static final SimpleString NO_MESSAGE_MARK = SimpleString.of("_hornetq.forced.delivery.seq");
    private static final int UNLIMITED = -1;
    static final long NONE = -1;

    final CoreSession session;
    final WireConnection wire;
    final long id;
    private final CoreEncoder encoder;
    private final ArrayDeque<Transfer> queue = new ArrayDeque<>(1);
    private long windowBytes;
    private boolean unlimited;
    private long queuedBytes;
    private boolean reading;
    private boolean paused;
    private boolean closed;

    /** The number of the client's latest question whether there is a message now, until the search for it starts. */
    private long question = NONE;

    /** The number of the question to answer with "no more" once the queue is written. */
    private long answer = NONE;

    CoreConsumer(CoreSession session, long id, CoreEncoder encoder) {
        this.session = session;
        this.id = id;
        this.encoder = encoder;
        wire = session.connection.wire;
    }

    /** Asks for more messages if {@link #hasRoom}. Each is passed through {@link #encode} to {@link #send}. */
    abstract void fetch();

    /** Gives up a message that expired or was removed while it waited here, and returns whether it did. */
    boolean releaseIfStale(Transfer transfer) {
        return false;
    }

    /** Called before a message's first packet is written. */
    void sending(long deliveryId, Transfer transfer) {}

    /** Called after a message's last packet has been written. */
    void sent(Transfer transfer) {}

    /** Called if the rest of a message cannot be written, because its stored body is corrupt. */
    void damaged(Transfer transfer) {}

    final void credit(int bytes) {
        synchronized (this) {
            unlimited |= bytes == UNLIMITED;
            windowBytes = bytes == 0 ? 0 : windowBytes + bytes;
        }
        resume();
    }

    /** The client waits until it gets a message, or a mark that there is none. */
    final void force(long sequence) {
        question = sequence;
        resume();
    }

    /** Returns the open question, which the caller must pass to {@link #searched}, or {@link #NONE}. */
    final long takeQuestion() {
        long taken = question;
        question = NONE;
        return taken;
    }

    final void searched(long forQuestion) {
        answer = Math.max(answer, forQuestion);
        resume();
    }

    /** Runs on a worker thread. */
    final Transfer encode(StoredMessage message) {
        Transfer transfer = new Transfer(
                message,
                encoder,
                session.options.getMinLargeMessageSize(),
                wire.context().clock().millis());
        wire.outbound().add(transfer.sizeBytes());
        synchronized (this) {
            queuedBytes += transfer.sizeBytes();
        }
        return transfer;
    }

    /** Returns how many more bytes may be fetched; one message may exceed them. Any thread. */
    final synchronized long roomBytes() {
        return wire.channel().isWritable()
                ? Math.min(MAX_QUEUED_BYTES, unlimited ? Long.MAX_VALUE : windowBytes) - queuedBytes
                : 0;
    }

    /** Any thread. */
    final boolean hasRoom() {
        return roomBytes() > 0;
    }

    final void send(Transfer transfer) {
        queue.add(transfer);
        if (closed) {
            dropQueue();
        } else {
            resume();
            wire.outbound().relieve();
        }
    }

    final void resume() {
        if (!isActive()) {
            return;
        }
        while (!queue.isEmpty() && wire.channel().isWritable() && mayWrite(queue.element())) {
            Transfer next = queue.element();
            if (!next.isStarted() && releaseIfStale(next)) {
                free(queue.remove());
                // It may have been all that the search found.
                question = Math.max(question, answer);
                answer = NONE;
            } else if (next.needsPart()) {
                readPart(next);
                break;
            } else {
                write(next);
            }
        }
        if (paused) {
            answer = Math.max(answer, takeQuestion());
        }
        if (answer != NONE && (queue.isEmpty() || (paused && !queue.element().isStarted()))) {
            session.write(noMessage(answer));
            answer = NONE;
        }
        if (!paused && queue.isEmpty()) {
            fetch();
        }
    }

    /** A large message is finished even during a pause, because the application may be reading it. */
    private synchronized boolean mayWrite(Transfer transfer) {
        return transfer.isStarted() ? unlimited || windowBytes > 0 || isHurried() : !paused;
    }

    /** Whether the rest of a large message is written without regard to the window. */
    boolean isHurried() {
        return false;
    }

    /** Half a message cannot be withdrawn, so a failure ends the connection. */
    private void readPart(Transfer transfer) {
        if (reading) {
            return;
        }
        reading = true;
        wire.runBlocking(
                transfer::readPart,
                part -> {
                    reading = false;
                    transfer.setPart(part);
                    resume();
                },
                cause -> {
                    reading = false;
                    if (queue.contains(transfer)) {
                        if (cause.code() == ErrorCode.CORRUPT_BODY) {
                            damaged(transfer);
                        }
                        session.connection.unavailable(cause);
                    }
                    resume();
                });
    }

    private void write(Transfer transfer) {
        Packet packet;
        if (transfer.isStarted()) {
            packet = transfer.nextChunk(id);
        } else {
            long deliveryId = session.connection.nextDeliveryId();
            sending(deliveryId, transfer);
            packet = transfer.first(id, deliveryId);
        }
        session.write(packet);
        synchronized (this) {
            windowBytes -= packet.getPacketSize();
        }
        wire.outbound().progressed(packet.getPacketSize());
        if (transfer.isComplete()) {
            free(queue.remove());
            wire.messageSent();
            sent(transfer);
        }
    }

    private Packet noMessage(long sequence) {
        CoreMessage mark = new CoreMessage(0, 128);
        mark.putLongProperty(NO_MESSAGE_MARK, sequence);
        return new SessionReceiveMessage(id, mark, 0);
    }

    /** Removes the messages that are not completely written, and returns them. */
    final List<Transfer> dropQueue() {
        List<Transfer> dropped = List.copyOf(queue);
        queue.clear();
        dropped.forEach(this::free);
        return dropped;
    }

    private void free(Transfer transfer) {
        synchronized (this) {
            queuedBytes -= transfer.sizeBytes();
        }
        wire.outbound().release(transfer.sizeBytes());
    }

    void pause() {
        paused = true;
    }

    final void start() {
        paused = false;
        resume();
    }

    final boolean isActive() {
        return !closed && wire.isOpen();
    }

    /** Ends the consumer on the broker's initiative. The client then closes it. */
    final void fail(BrokerException cause) {
        if (CoreErrors.endsConnection(cause.code())) {
            session.connection.unavailable(cause);
        } else if (isActive()) {
            close();
            session.consumers.drop(id, cause);
        }
    }

    void close() {
        closed = true;
        dropQueue();
    }
}
