package io.reprise.broker.web.undertow;

import io.reprise.broker.model.spi.wire.UpgradedSocket;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.RejectedExecutionException;
import org.xnio.ChannelListeners;
import org.xnio.IoUtils;
import org.xnio.StreamConnection;

/** An upgraded connection of Undertow. Readiness is watched on the connection's I/O thread, so that no event is lost to a race. */
record XnioSocket(StreamConnection connection) implements UpgradedSocket {
    @Override
    public InetSocketAddress localAddress() {
        return connection.getLocalAddress(InetSocketAddress.class);
    }

    @Override
    public InetSocketAddress remoteAddress() {
        return connection.getPeerAddress(InetSocketAddress.class);
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        return connection.getSourceChannel().read(into);
    }

    @Override
    public long write(ByteBuffer[] buffers, int count) throws IOException {
        return connection.getSinkChannel().write(buffers, 0, count);
    }

    @Override
    public boolean flush() throws IOException {
        return connection.getSinkChannel().flush();
    }

    @Override
    public void whenReadable(Runnable callback) {
        onIoThread(() -> {
            connection.getSourceChannel().setReadListener(source -> {
                source.suspendReads();
                callback.run();
            });
            connection.getSourceChannel().resumeReads();
        });
    }

    @Override
    public void whenWritable(Runnable callback) {
        onIoThread(() -> {
            connection.getSinkChannel().setWriteListener(sink -> {
                sink.suspendWrites();
                callback.run();
            });
            connection.getSinkChannel().resumeWrites();
        });
    }

    /** Undertow has a listener of its own, which must still run. */
    @Override
    public void whenClosed(Runnable callback) {
        onIoThread(() -> {
            var earlier = connection.getCloseListener();
            connection.setCloseListener(closed -> {
                ChannelListeners.invokeChannelListener(closed, earlier);
                callback.run();
            });
            if (!connection.isOpen()) {
                callback.run();
            }
        });
    }

    @Override
    public void close() {
        onIoThread(() -> IoUtils.safeClose(connection));
    }

    private void onIoThread(Runnable task) {
        try {
            connection.getIoThread().execute(task);
        } catch (RejectedExecutionException stopped) {
            IoUtils.safeClose(connection);
        }
    }
}
