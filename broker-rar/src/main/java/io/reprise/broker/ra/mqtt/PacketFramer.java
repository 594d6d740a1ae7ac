package io.reprise.broker.ra.mqtt;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.reprise.broker.ra.wire.WireConnection;
import java.util.List;
import java.util.function.Consumer;

/** Passes only complete, checked packets to Netty's decoder, and counts their bytes as buffered. Event loop only. */
final class PacketFramer extends ByteToMessageDecoder {
    private static final int MAX_LENGTH_BYTES = 4;

    private final WireConnection wire;
    private final PacketSyntax syntax = new PacketSyntax();
    private final Consumer<MqttException> onInvalidInput;
    private int packetBytes;
    private boolean stopped;

    PacketFramer(WireConnection wire, Consumer<MqttException> onInvalidInput) {
        this.wire = wire;
        this.onInvalidInput = onInvalidInput;
    }

    /** Returns the size of the packet that is being passed on. The next handler releases that much of the budget. */
    int packetBytes() {
        return packetBytes;
    }

    boolean isVersion5() {
        return syntax.isVersion5();
    }

    boolean isBridge() {
        return syntax.isBridge();
    }

    void stop() {
        stopped = true;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) throws Exception {
        if (!wire.reserve(((ByteBuf) bytes).readableBytes())) {
            wire.disconnectOverBudget();
        }
        super.channelRead(context, bytes);
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (stopped || !wire.isOpen()) {
            in.skipBytes(in.readableBytes());
            return;
        }
        try {
            frame(in, out);
        } catch (MqttException e) {
            onInvalidInput.accept(e);
        }
    }

    private void frame(ByteBuf in, List<Object> out) {
        int first = in.getUnsignedByte(in.readerIndex());
        syntax.checkType(first);
        if (!hasLength(in)) {
            return;
        }
        ByteBuf rest = in.slice().skipBytes(1);
        int length = PacketSyntax.variableInteger(rest);
        int total = rest.readerIndex() + length;
        int limit = wire.context().settings().maxMessageBytes();
        if (total > limit) {
            throw new MqttException(
                    Reason.PACKET_TOO_LARGE, "The packet has " + total + " bytes; the limit is " + limit);
        }
        if (rest.isReadable(length)) {
            syntax.check(first, rest.readSlice(length));
            packetBytes = total;
            out.add(in.readRetainedSlice(total));
        }
    }

    private static boolean hasLength(ByteBuf in) {
        for (int i = 1; i < in.readableBytes(); i++) {
            if (i == MAX_LENGTH_BYTES || in.getByte(in.readerIndex() + i) >= 0) {
                return true;
            }
        }
        return false;
    }
}
