package io.reprise.broker.ra.wire;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameDecoder;
import io.netty.util.ReferenceCountUtil;
import java.util.List;

/**
 * Presents the binary frames of a WebSocket as a stream of bytes. A frame may hold any part of it, and need not end with
 * a packet [MQTT-6.0.0-2]. Event loop only.
 */
final class WebSocketStream extends ChannelDuplexHandler {
    /** A frame may hold this much beyond the largest message, because clients send several packets in one. */
    private static final int FRAME_MARGIN_BYTES = 1 << 20;

    private boolean closeReceived;
    private boolean closeSent;

    /** Returns the decoder of frames, which counts an incomplete one against the buffer budget. */
    static WebSocketFrameDecoder newDecoder(WireConnection wire) {
        WebSocketDecoderConfig config = WebSocketDecoderConfig.newBuilder()
                .maxFramePayloadLength(wire.context().settings().maxMessageBytes() + FRAME_MARGIN_BYTES)
                .closeOnProtocolViolation(false)
                .build();
        return new WebSocket13FrameDecoder(config) {
            private int reservedBytes;

            @Override
            protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws Exception {
                super.decode(context, in, out);
                wire.release(reservedBytes);
                reservedBytes = in.readableBytes();
                if (reservedBytes > 0 && !wire.reserve(reservedBytes)) {
                    wire.disconnectOverBudget();
                }
            }
        };
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object frame) {
        if (frame instanceof BinaryWebSocketFrame || frame instanceof ContinuationWebSocketFrame) {
            context.fireChannelRead(((WebSocketFrame) frame).content());
            return;
        }
        try {
            if (frame instanceof TextWebSocketFrame) {
                throw new DecoderException("WebSocket frames must be binary, not text");
            } else if (frame instanceof PingWebSocketFrame ping
                    && context.channel().isWritable()) {
                // Only the latest ping needs an answer [RFC 6455 §5.5.3], so none is queued for a client that does not
                // read.
                context.writeAndFlush(new PongWebSocketFrame(ping.content().retain()));
            } else if (frame instanceof CloseWebSocketFrame) {
                closeReceived = true;
                closeIfReading(context);
            }
        } finally {
            ReferenceCountUtil.release(frame);
        }
    }

    @Override
    public void read(ChannelHandlerContext context) {
        context.read();
        closeIfReading(context);
    }

    /** Like the end of a TCP stream, the client's close takes effect only when the protocol reads on. */
    private void closeIfReading(ChannelHandlerContext context) {
        if (closeReceived && !closeSent && context.channel().config().isAutoRead()) {
            close(context, context.newPromise());
        }
    }

    @Override
    public void write(ChannelHandlerContext context, Object data, ChannelPromise promise) {
        context.write(
                data instanceof ByteBuf bytes && bytes.isReadable() ? new BinaryWebSocketFrame(bytes) : data, promise);
    }

    @Override
    public void close(ChannelHandlerContext context, ChannelPromise promise) {
        if (closeSent || !context.channel().isActive()) {
            context.close(promise);
            return;
        }
        closeSent = true;
        context.writeAndFlush(new CloseWebSocketFrame(WebSocketCloseStatus.NORMAL_CLOSURE, ""));
        // This may run within a flush, which writes the frame only after it has returned.
        context.executor().execute(() -> context.close(promise));
    }
}
