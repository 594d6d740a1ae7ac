package io.reprise.broker.ra.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;
import io.netty.handler.codec.http.websocketx.WebSocketFrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocketHandshakeException;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker13;
import io.reprise.broker.model.spi.access.AllowedOrigins;
import io.reprise.broker.model.spi.access.BrowserRequest;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.model.spi.wire.ListenerView;

/**
 * Answers the HTTP request that opens a WebSocket [RFC 6455 §4.2], on any path, and applies the origin rules of the HTTP
 * API. The login follows in the protocol itself, so cookies and HTTP credentials are ignored. Event loop only.
 */
final class WebSocketUpgrade extends SimpleChannelInboundHandler<FullHttpRequest> {
    private static final String VERSION = "13";

    private final WireConnection wire;
    private final ListenerView listener;

    private WebSocketUpgrade(WireConnection wire, ListenerView listener) {
        this.wire = wire;
        this.listener = listener;
    }

    static void install(WireConnection wire, ListenerView listener) {
        // Browsers send all cookies of the host, whatever its port.
        HttpDecoderConfig limits = new HttpDecoderConfig()
                .setMaxHeaderSize(wire.context().settings().maxLoginBytes());
        wire.channel()
                .pipeline()
                .addLast(
                        new HttpServerCodec(limits), new HttpObjectAggregator(0), new WebSocketUpgrade(wire, listener));
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
        String subprotocol = listener.protocol().slug();
        HttpHeaders headers = request.headers();
        String origin = headers.get(HttpHeaderNames.ORIGIN);
        if (!wire.isOpen()) {
            return;
        }
        if (request.decoderResult().isFailure()
                || !VERSION.equals(headers.get(HttpHeaderNames.SEC_WEBSOCKET_VERSION))) {
            refuse(HttpResponseStatus.UPGRADE_REQUIRED, "This port requires a WebSocket of version " + VERSION);
        } else if (origin != null && !isAllowed(origin, headers)) {
            refuse(HttpResponseStatus.FORBIDDEN, AllowedOrigins.refusal(origin));
        } else if (!headers.containsValue(HttpHeaderNames.SEC_WEBSOCKET_PROTOCOL, subprotocol, false)) {
            refuse(HttpResponseStatus.BAD_REQUEST, "The WebSocket must offer the subprotocol " + subprotocol);
        } else {
            // Netty would read only the first of several such headers.
            headers.set(HttpHeaderNames.SEC_WEBSOCKET_PROTOCOL, subprotocol);
            upgrade(context, request, subprotocol);
        }
    }

    private boolean isAllowed(String origin, HttpHeaders headers) {
        return wire.context().settings().allowedOrigins().contains(origin)
                || new BrowserRequest(headers::get, listener.tls()).isSameOrigin(origin);
    }

    private void upgrade(ChannelHandlerContext context, FullHttpRequest request, String subprotocol) {
        WebSocketServerHandshaker handshaker =
                new WebSocketServerHandshaker13(
                        null, subprotocol, WebSocketDecoderConfig.newBuilder().build()) {
                    @Override
                    protected WebSocketFrameDecoder newWebsocketDecoder() {
                        return WebSocketStream.newDecoder(wire);
                    }
                };
        try {
            handshaker.handshake(context.channel(), request);
            context.pipeline().replace(this, null, new WebSocketStream());
        } catch (WebSocketHandshakeException e) {
            refuse(HttpResponseStatus.BAD_REQUEST, String.valueOf(e.getMessage()));
        }
    }

    private void refuse(HttpResponseStatus status, String text) {
        FullHttpResponse response =
                new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, Unpooled.copiedBuffer(text, UTF_8));
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, "text/plain; charset=utf-8")
                .set("X-Content-Type-Options", "nosniff")
                .set(HttpHeaderNames.CONTENT_LENGTH, response.content().readableBytes())
                .set(HttpHeaderNames.CONNECTION, "close")
                .set(HttpHeaderNames.UPGRADE, "websocket")
                .set(HttpHeaderNames.SEC_WEBSOCKET_VERSION, VERSION);
        wire.channel().write(response);
        wire.disconnect(
                status.equals(HttpResponseStatus.FORBIDDEN) ? CloseReason.LOGIN_REFUSED : CloseReason.PROTOCOL_ERROR,
                text);
    }
}
