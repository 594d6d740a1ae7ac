package io.reprise.broker.ra.amqp;

import io.netty.buffer.ByteBuf;
import io.reprise.broker.ra.wire.WireConnection;
import org.apache.qpid.protonj2.buffer.ProtonBuffer;
import org.apache.qpid.protonj2.buffer.impl.ProtonByteArrayBuffer;
import org.apache.qpid.protonj2.codec.CodecFactory;
import org.apache.qpid.protonj2.codec.Encoder;
import org.apache.qpid.protonj2.types.transport.Performative;
import org.jspecify.annotations.Nullable;

/** Gathers outgoing frames into few socket writes. */
final class FrameWriter {
    private static final int BATCH_BYTES = 32 * 1024;

    /** Data offset 2, type AMQP, channel 0 [AMQP 1.0 §2.3.1]. */
    private static final int CONNECTION_FRAME = 0x0200_0000;

    private final WireConnection wire;
    private @Nullable ByteBuf batch;

    FrameWriter(WireConnection wire) {
        this.wire = wire;
    }

    void write(ProtonBuffer frame) {
        int size = frame.getReadableBytes();
        if (batch == null) {
            batch = wire.channel().alloc().heapBuffer(Math.max(size, 4096));
            wire.execute(this::flush);
        }
        batch.ensureWritable(size);
        frame.copyInto(frame.getReadOffset(), batch.array(), batch.arrayOffset() + batch.writerIndex(), size);
        if (batch.writerIndex(batch.writerIndex() + size).readableBytes() >= BATCH_BYTES) {
            flush();
        }
    }

    /** Writes a frame past protonj2, which writes nothing once it has failed. Null gives a heartbeat. */
    void writeDirectly(@Nullable Performative performative) {
        ProtonBuffer frame = new ProtonByteArrayBuffer().writeInt(0).writeInt(CONNECTION_FRAME);
        if (performative != null) {
            Encoder encoder = CodecFactory.getDefaultEncoder();
            encoder.writeObject(frame, encoder.newEncoderState(), performative);
        }
        write(frame.setInt(0, frame.getWriteOffset()));
    }

    void flush() {
        ByteBuf full = batch;
        batch = null;
        if (full != null) {
            wire.channel().writeAndFlush(full);
        }
    }
}
