package io.reprise.broker.engine.cluster.link;

import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.spi.memory.MemoryAccount;
import io.reprise.broker.model.work.SerialWork;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Packs the queued frames of one {@link ClusterLink} into packets, and sends them from a worker. Thread-safe, and never blocks. */
final class Outbox {
    static final int PACKET_BYTES = 256 * 1024;

    private final long linkId;
    private final Consumer<byte[]> sender;
    private final LongSupplier commitNo;
    private final SerialWork work;
    private final MemoryAccount memory;
    private final ArrayDeque<Frame> frames = new ArrayDeque<>();
    private byte @Nullable [] firstPacket;
    private byte @Nullable [] lastPacket;
    private int offset;
    private long sequence;
    private long lastRequestSent;
    private boolean keepAliveDue;
    private boolean closed;

    Outbox(long linkId, Executor workers, MemoryAccount memory, Consumer<byte[]> sender, LongSupplier commitNo) {
        this.linkId = linkId;
        this.memory = memory;
        this.sender = sender;
        this.commitNo = commitNo;
        this.work = new SerialWork(workers, this::sendAll);
    }

    /** Sends the handshake or its answer, ahead of all frames. */
    void open(byte[] packet) {
        synchronized (this) {
            firstPacket = closed ? null : packet;
        }
        flush();
    }

    /** Queues a frame for the next {@link #flush}. */
    synchronized void add(Frame frame) {
        if (!closed) {
            frames.add(frame);
            memory.add(frame.body().length);
        }
    }

    MemoryAccount memory() {
        return memory;
    }

    void flush() {
        work.signal();
    }

    void keepAlive() {
        synchronized (this) {
            keepAliveDue = !closed;
        }
        flush();
    }

    /** Drops the queued frames, and returns the number of the last request that may have reached the other end. */
    synchronized long discard() {
        closed = true;
        frames.clear();
        memory.close();
        return lastRequestSent;
    }

    /** Sends a last packet after the queued frames. */
    void close(byte[] packet) {
        synchronized (this) {
            closed = true;
            lastPacket = packet;
        }
        flush();
    }

    private void sendAll() {
        for (byte[] packet = next(); packet != null; packet = next()) {
            sender.accept(packet);
        }
    }

    private synchronized byte @Nullable [] next() {
        byte[] packet = firstPacket;
        if (packet != null) {
            firstPacket = null;
        } else if (keepAliveDue || !frames.isEmpty()) {
            keepAliveDue = false;
            packet = pack();
        } else {
            packet = lastPacket;
            lastPacket = null;
        }
        return packet;
    }

    private byte[] pack() {
        WireWriter out = PacketType.DATA.begin(linkId).writeVarLong(++sequence).writeVarLong(commitNo.getAsLong());
        while (!frames.isEmpty() && out.size() < PACKET_BYTES) {
            Frame frame = frames.element();
            int length = Math.min(frame.body().length - offset, PACKET_BYTES - out.size());
            frame.writePiece(out, offset, length);
            offset += length;
            if (offset == frame.body().length) {
                offset = 0;
                frames.remove();
                memory.release(frame.body().length);
                lastRequestSent = frame.kind() == Frame.Kind.REQUEST ? frame.request() : lastRequestSent;
            }
        }
        return out.toByteArray();
    }
}
