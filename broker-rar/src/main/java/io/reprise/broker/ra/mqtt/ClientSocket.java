package io.reprise.broker.ra.mqtt;

import io.netty.handler.codec.mqtt.MqttConnAckMessage;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.NetworkReceivers;
import io.reprise.broker.model.spi.memory.MemoryAccount;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.ra.wire.WireConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Carries packets from a session's thread to the event loop in batches, and applies back-pressure in both directions.
 * Methods are thread-safe unless marked "event loop only".
 */
final class ClientSocket {
    private static final int MAX_QUEUED_BYTES = 256 * 1024;
    private static final int MAX_UNFINISHED_BYTES = 4 << 20;

    /** The most data that a client may leave unread. It exceeds the largest message that the engine stores. */
    private static final long MAX_UNREAD_BYTES = 32 << 20;

    private final WireConnection wire;
    private final Runnable onWritable;
    private final Runnable wakeLater;
    private final Consumer<MqttException> closer;

    // Guarded by this.
    private List<MqttMessage> queued = new ArrayList<>(0);
    private long queuedBytes;
    private int unfinished;
    private int awaitingCommit;
    private long unfinishedBytes;
    private long finishedBytes;
    private boolean scheduled;
    private boolean closing;

    // Event loop only.
    private boolean accepted;
    private boolean inputEnded;

    ClientSocket(WireConnection wire, Runnable onWritable, Consumer<MqttException> closer) {
        this.wire = wire;
        this.onWritable = onWritable;
        this.wakeLater = () -> wire.execute(onWritable);
        this.closer = closer;
    }

    void send(MqttMessage packet) {
        send(packet, 0);
    }

    synchronized void send(MqttMessage packet, int sizeBytes) {
        if (!closing || packet.fixedHeader().messageType() == MqttMessageType.PUBREL) {
            queued.add(packet);
            queuedBytes += sizeBytes;
            schedule();
        }
    }

    synchronized boolean isWritable() {
        return queuedBytes < MAX_QUEUED_BYTES && wire.isOpen() && wire.channel().isWritable();
    }

    /** Returns the memory account for outgoing data. {@link #send} takes over the bytes reserved for its packet. */
    MemoryAccount memory() {
        return wire.outbound();
    }

    NetworkReceivers openReceivers(VpnSpi vpn, Executor session) {
        return wire.openReceivers(vpn, session);
    }

    /** Returns whether the memory budget allows another message to be fetched. If not, the session is woken later. */
    boolean mayFetch() {
        return memory().hasRoom(wakeLater);
    }

    /** Closes the connection after the packets already sent. */
    synchronized void close(MqttException cause) {
        closing = true;
        wire.execute(() -> {
            closer.accept(cause);
            wire.answered();
        });
    }

    /** Records that a packet was passed to the session. Event loop only. */
    void received(int packetBytes) {
        synchronized (this) {
            unfinished++;
            unfinishedBytes += packetBytes;
        }
        updateReading();
    }

    /** Records that the session has finished with a received packet. */
    synchronized void finished(int packetBytes) {
        unfinished--;
        unfinishedBytes -= packetBytes;
        finishedBytes += packetBytes;
        schedule();
    }

    /** Changes the number of packets that wait for a commit before they are sent. */
    synchronized void addAwaitingCommit(int packets) {
        awaitingCommit += packets;
        if (awaitingCommit == 0) {
            schedule();
        }
    }

    /** Returns whether replies are still to come. A session that has closed its connection finishes no more packets. Event loop only. */
    synchronized boolean owesAnswers() {
        return accepted && (awaitingCommit > 0 || !queued.isEmpty() || (!closing && unfinished > 0));
    }

    /** Stops reading. Event loop only. */
    void endInput() {
        inputEnded = true;
        updateReading();
    }

    /** Returns whether a successful CONNACK was written. Event loop only. */
    boolean isAccepted() {
        return accepted;
    }

    private synchronized boolean hasTooManyUnfinished() {
        return unfinished >= wire.context().settings().maxUnconfirmed() || unfinishedBytes >= MAX_UNFINISHED_BYTES;
    }

    /**
     * Pauses or resumes reading. Reading also pauses from CONNECT to CONNACK, so that the keep-alive time starts at
     * CONNACK. Event loop only.
     */
    void updateReading() {
        wire.pauseReading(!accepted || inputEnded || hasTooManyUnfinished());
    }

    private void schedule() {
        if (!scheduled) {
            scheduled = true;
            wire.execute(this::flush);
        }
    }

    private void flush() {
        List<MqttMessage> packets;
        long written;
        long released;
        synchronized (this) {
            packets = queued;
            queued = new ArrayList<>(0);
            written = queuedBytes;
            released = finishedBytes;
            finishedBytes = 0;
            scheduled = false;
        }
        wire.release(released);
        memory().release(written);
        if (wire.canAnswer() && !packets.isEmpty()) {
            write(packets);
        }
        wire.answered();
        updateReading();
        if (dequeued(written)) {
            onWritable.run();
        }
    }

    /** Subtracts written bytes, and returns whether the queue was full, so that the session may be waiting. */
    private synchronized boolean dequeued(long bytes) {
        boolean wasFull = queuedBytes >= MAX_QUEUED_BYTES;
        queuedBytes -= bytes;
        return wasFull;
    }

    private void write(List<MqttMessage> packets) {
        for (MqttMessage packet : packets) {
            accepted |= packet instanceof MqttConnAckMessage;
            if (packet instanceof OutgoingPublish.Packet) {
                wire.messageSent();
            }
            wire.channel().write(packet, wire.channel().voidPromise());
        }
        wire.channel().flush();
        if (wire.channel().bytesBeforeWritable() > MAX_UNREAD_BYTES) {
            wire.disconnect(CloseReason.LIMIT_EXCEEDED, "The client sends packets but does not read the replies");
        }
    }
}
