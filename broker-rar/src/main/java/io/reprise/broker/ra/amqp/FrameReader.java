package io.reprise.broker.ra.amqp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.ra.wire.WireConnection;
import java.util.List;
import java.util.function.Consumer;

/**
 * Passes on protocol headers and frames one at a time, and can stop between any two. That keeps a client's pipelined requests in order
 * while one of them waits for the realm or the database.
 */
final class FrameReader extends ByteToMessageDecoder {
    private static final int HEADER_BYTES = 8;

    private final WireConnection wire;
    private final Consumer<byte[]> headers;
    private final Consumer<byte[]> frames;
    private final Runnable afterRead;
    private boolean headerNext = true;
    private int holds;
    private int reservedBytes;

    FrameReader(WireConnection wire, Consumer<byte[]> headers, Consumer<byte[]> frames, Runnable afterRead) {
        this.wire = wire;
        this.headers = headers;
        this.frames = frames;
        this.afterRead = afterRead;
    }

    void expectHeader() {
        headerNext = true;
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
        if (holds > 0 || !wire.isOpen() || in.readableBytes() < HEADER_BYTES) {
            return;
        }
        long size = headerNext ? HEADER_BYTES : in.getUnsignedInt(in.readerIndex());
        int limit = wire.context().settings().maxFrameBytes();
        if (size < HEADER_BYTES || size > limit) {
            wire.disconnect(CloseReason.PROTOCOL_ERROR, "Frame of " + size + " bytes; allowed: 8 to " + limit);
        } else if (in.readableBytes() >= size) {
            byte[] bytes = new byte[(int) size];
            in.readBytes(bytes);
            Consumer<byte[]> next = headerNext ? headers : frames;
            headerNext = false;
            next.accept(bytes);
        }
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
