package io.reprise.broker.ra.wire;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/** The server's side of TLS. It refuses plain text at the first byte, which Netty could mistake for the start of a long SSLv2 record. */
final class TlsHandler extends SslHandler {
    private static final byte HANDSHAKE_RECORD = 22;

    private boolean started;

    TlsHandler(SSLContext context, Executor handshakes) {
        super(context.createSSLEngine(), handshakes);
        engine().setUseClientMode(false);
        setHandshakeTimeoutMillis(0); // The login timeout covers the handshake.
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws SSLException {
        if (!started && in.getByte(in.readerIndex()) != HANDSHAKE_RECORD) {
            in.skipBytes(in.readableBytes());
            throw new NotSslRecordException();
        }
        started = true;
        super.decode(context, in, out);
    }
}
