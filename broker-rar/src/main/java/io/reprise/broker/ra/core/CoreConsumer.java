package io.reprise.broker.ra.core;

import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.ra.core.message.CoreEncoder;
import io.reprise.broker.ra.wire.WireConnection;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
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

    private static final SimpleString FORCED_DELIVERY_MESSAGE = SimpleString.of("_hornetq.forced.delivery.seq");
    private static final int UNLIMITED = -1;
    static final long NONE = -1;

    final CoreSession session;
    final WireConnection wire;
    final long id;
    private final CoreEncoder encoder;
    private final ArrayDeque<OutgoingMessage> queue = new ArrayDeque<>(1);
    private long availableCredits;
    private boolean unlimited;
    private long queuedBytes;
    private boolean reading;
    private boolean paused;
    private boolean closed;

    /** The sequence of the client's latest forced delivery, which asks whether there is a message now, until the search starts. */
    private long forcedDelivery = NONE;

    /** The sequence of the forced delivery that has found no more messages. The client is told once the queue is written. */
    private long completedForcedDelivery = NONE;

    CoreConsumer(CoreSession session, long id, CoreEncoder encoder) {
        this.session = session;
        this.id = id;
        this.encoder = encoder;
        wire = session.connection.wire;
    }

    /** Asks for more messages if {@link #hasRoom}. Each is passed through {@link #encode} to {@link #send}. */
    abstract void fetch();

    /** Gives up a message that expired or was removed while it waited here, and returns whether it did. */
    boolean releaseIfStale(OutgoingMessage outgoing) {
        return false;
    }

    /** Called before a message's first packet is written. */
    void sending(long deliveryId, OutgoingMessage outgoing) {}

    /** Called after a message's last packet has been written. */
    void sent(OutgoingMessage outgoing) {}

    /** Called if a message cannot be written, because its stored body is gone or corrupt. */
    abstract void unreadable(OutgoingMessage outgoing, BrokerException cause);

    final void receiveCredits(int bytes) {
        synchronized (this) {
            unlimited |= bytes == UNLIMITED;
            availableCredits = bytes == 0 ? 0 : availableCredits + bytes;
        }
        resume();
    }

    /** The client waits until it gets a message, or a mark that there is none. */
    final void forceDelivery(long sequence) {
        forcedDelivery = sequence;
        resume();
    }

    /** Returns the pending forced delivery, which the caller must pass to {@link #completeForcedDelivery}, or {@link #NONE}. */
    final long takeForcedDelivery() {
        long taken = forcedDelivery;
        forcedDelivery = NONE;
        return taken;
    }

    final void completeForcedDelivery(long sequence) {
        completedForcedDelivery = Math.max(completedForcedDelivery, sequence);
        resume();
    }

    /** Runs on a worker thread. */
    final OutgoingMessage encode(StoredMessage message) {
        OutgoingMessage outgoing = new OutgoingMessage(
                message,
                encoder,
                session.options.getMinLargeMessageSize(),
                wire.context().clock().millis(),
                session.connection.protocol.copiedChunks);
        wire.outbound().add(outgoing.sizeBytes());
        synchronized (this) {
            queuedBytes += outgoing.sizeBytes();
        }
        return outgoing;
    }

    /** Returns how many more bytes may be fetched; one message may exceed them. Any thread. */
    final synchronized long roomBytes() {
        return wire.channel().isWritable()
                ? Math.min(MAX_QUEUED_BYTES, unlimited ? Long.MAX_VALUE : availableCredits) - queuedBytes
                : 0;
    }

    /** Any thread. */
    final boolean hasRoom() {
        return roomBytes() > 0;
    }

    final void send(OutgoingMessage outgoing) {
        queue.add(outgoing);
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
            OutgoingMessage next = queue.element();
            if (!next.isStarted() && releaseIfStale(next)) {
                skipNext();
            } else if (next.needsCopy()) {
                read(next, next.streamedBody()::copyChunk, next::setCopied);
                break;
            } else if (next.needsPart()) {
                read(next, next.streamedBody()::readPart, next::setPart);
                break;
            } else {
                write(next);
            }
        }
        if (paused) {
            completedForcedDelivery = Math.max(completedForcedDelivery, takeForcedDelivery());
        }
        if (completedForcedDelivery != NONE
                && (queue.isEmpty() || (paused && !queue.element().isStarted()))) {
            session.write(forcedDeliveryMessage(completedForcedDelivery));
            completedForcedDelivery = NONE;
        }
        if (!paused && queue.isEmpty()) {
            fetch();
        }
    }

    /** A large message is finished even during a pause, because the application may be reading it. */
    private synchronized boolean mayWrite(OutgoingMessage outgoing) {
        return outgoing.isStarted() ? unlimited || availableCredits > 0 || ignoresCredits() : !paused;
    }

    /** Whether the rest of a large message is written without regard to the window. */
    boolean ignoresCredits() {
        return false;
    }

    private void skipNext() {
        free(queue.remove());
        // It may have been all that the search found.
        forcedDelivery = Math.max(forcedDelivery, completedForcedDelivery);
        completedForcedDelivery = NONE;
    }

    private <T> void read(OutgoingMessage outgoing, Supplier<T> work, Consumer<T> onResult) {
        if (reading) {
            return;
        }
        reading = true;
        wire.runBlocking(
                work,
                result -> {
                    reading = false;
                    onResult.accept(result);
                    resume();
                },
                cause -> {
                    reading = false;
                    if (queue.contains(outgoing)) {
                        readFailed(outgoing, cause);
                    }
                    resume();
                });
    }

    /** Half a message cannot be withdrawn, so a failure after its first packet ends the connection. */
    private void readFailed(OutgoingMessage outgoing, BrokerException cause) {
        boolean lasting = cause.code() == ErrorCode.NOT_FOUND || cause.code() == ErrorCode.CORRUPT_BODY;
        if (lasting) {
            unreadable(outgoing, cause);
        }
        if (lasting && !outgoing.isStarted()) {
            skipNext();
        } else {
            session.connection.unavailable(cause);
        }
    }

    private void write(OutgoingMessage outgoing) {
        Packet packet;
        if (outgoing.isStarted()) {
            packet = outgoing.nextChunk(id);
        } else {
            long deliveryId = session.connection.nextDeliveryId();
            sending(deliveryId, outgoing);
            packet = outgoing.first(id, deliveryId);
        }
        session.write(packet);
        synchronized (this) {
            availableCredits -= packet.getPacketSize();
        }
        wire.outbound().progressed(packet.getPacketSize());
        if (outgoing.isComplete()) {
            free(queue.remove());
            wire.messageSent();
            sent(outgoing);
        }
    }

    private Packet forcedDeliveryMessage(long sequence) {
        CoreMessage mark = new CoreMessage(0, 128);
        mark.putLongProperty(FORCED_DELIVERY_MESSAGE, sequence);
        return new SessionReceiveMessage(id, mark, 0);
    }

    /** Removes the messages that are not completely written, and returns them. */
    final List<OutgoingMessage> dropQueue() {
        List<OutgoingMessage> dropped = List.copyOf(queue);
        queue.clear();
        dropped.forEach(this::free);
        return dropped;
    }

    private void free(OutgoingMessage outgoing) {
        synchronized (this) {
            queuedBytes -= outgoing.sizeBytes();
        }
        wire.outbound().release(outgoing.sizeBytes());
        if (outgoing.isStreamed()) {
            wire.runBlocking(outgoing.streamedBody()::close);
        }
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
