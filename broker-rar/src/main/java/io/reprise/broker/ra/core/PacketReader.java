package io.reprise.broker.ra.core;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.reprise.broker.model.selector.SelectorParser;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.ra.wire.WireConnection;
import java.util.List;
import java.util.function.Consumer;
import org.apache.activemq.artemis.core.protocol.core.Packet;
import org.apache.activemq.artemis.core.protocol.core.impl.PacketImpl;

/** Passes on packets one at a time, and can stop between any two. That keeps a client's requests in order while one of them waits. */
final class PacketReader extends ByteToMessageDecoder {
    /** A client may send this first, to tell a port that serves several protocols which one it speaks. */
    private static final ByteBuf GREETING = Unpooled.wrappedBuffer("ARTEMIS".getBytes(US_ASCII));

    private static final int MIN_FRAME_BYTES = PacketImpl.PACKET_HEADERS_SIZE;

    /** Room for a packet's own fields, and for one chunk if the limit is small. A session keeps such fields outside the budget. */
    private static final int OVERHEAD_BYTES = 128 * 1024;

    /** Room for twice the longest selector in UTF-16, so that one that is too long gets its own error. */
    private static final int FILTER_BYTES = 2 * Character.BYTES * SelectorParser.MAX_LENGTH;

    private final WireConnection wire;
    private final Consumer<Packet> packets;
    private final Runnable afterRead;
    private boolean greeted;
    private int holds;
    private int reservedBytes;

    PacketReader(WireConnection wire, Consumer<Packet> packets, Runnable afterRead) {
        this.wire = wire;
        this.packets = packets;
        this.afterRead = afterRead;
    }

    /** Stops reading until the matching {@link #resume}. */
    void hold() {
        holds++;
        wire.pauseReading(true);
    }

    void resume() {
        wire.execute(() -> {
            if (--holds == 0 && wire.isOpen()) {
                wire.pauseReading(false);
                wire.channel().pipeline().fireChannelRead(Unpooled.EMPTY_BUFFER).fireChannelReadComplete();
            }
        });
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) throws Exception {
        try {
            super.channelRead(context, bytes);
        } finally {
            afterRead.run();
        }
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> unused) {
        if (holds > 0 || !wire.isOpen() || in.readableBytes() < GREETING.capacity()) {
            return;
        }
        if (!greeted) {
            greeted = true;
            if (ByteBufUtil.equals(in, in.readerIndex(), GREETING, 0, GREETING.capacity())) {
                in.skipBytes(GREETING.capacity());
                return;
            }
        }
        long size = in.getUnsignedInt(in.readerIndex()) + Integer.BYTES;
        byte type = in.getByte(in.readerIndex() + Integer.BYTES);
        boolean message = type == PacketImpl.SESS_SEND
                || type == PacketImpl.SESS_SEND_LARGE
                || type == PacketImpl.SESS_SEND_CONTINUATION;
        long limit =
                (long) OVERHEAD_BYTES + (message ? wire.context().settings().maxMessageBytes() : filterBytes(type));
        if (message && size > limit) {
            wire.disconnect(CloseReason.LIMIT_EXCEEDED, "A message of " + size + " bytes; allowed: " + limit);
        } else if (size < MIN_FRAME_BYTES || size > limit) {
            wire.disconnect(
                    CloseReason.PROTOCOL_ERROR,
                    "Not the core protocol, or a packet of " + size + " bytes; allowed: " + MIN_FRAME_BYTES + " to "
                            + limit);
        } else if (in.readableBytes() >= size) {
            byte[] frame = new byte[(int) size];
            in.readBytes(frame);
            pass(frame);
        }
    }

    private static int filterBytes(byte type) {
        boolean hasFilter = type == PacketImpl.SESS_CREATECONSUMER
                || type == PacketImpl.CREATE_QUEUE_V2
                || type == PacketImpl.CREATE_SHARED_QUEUE_V2;
        return hasFilter ? FILTER_BYTES : 0;
    }

    private void pass(byte[] frame) {
        Packet packet;
        try {
            packet = Packets.decode(frame);
        } catch (RuntimeException e) {
            wire.disconnect(CloseReason.PROTOCOL_ERROR, "Invalid packet: " + e.getMessage());
            return;
        }
        packets.accept(packet);
    }

    /** Unlike the superclass, never asks for more data while reading is paused. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        discardSomeReadBytes();
        if (actualReadableBytes() != reservedBytes) {
            wire.release(reservedBytes);
            reservedBytes = actualReadableBytes();
            if (!wire.reserve(reservedBytes)) {
                wire.disconnectOverBudget();
            }
        }
    }
}
