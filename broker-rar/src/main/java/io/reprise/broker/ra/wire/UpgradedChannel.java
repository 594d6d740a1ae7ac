package io.reprise.broker.ra.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.AbstractChannel;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.reprise.broker.model.spi.wire.UpgradedSocket;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/** A Netty channel on a socket that the server's HTTP listener has handed over. The socket's events are passed to the event loop. */
final class UpgradedChannel extends AbstractChannel {
    private static final ChannelMetadata METADATA = new ChannelMetadata(false);
    private static final int READ_BYTES = 32 * 1024;

    /** After this many reads, the loop's other connections get a turn. */
    private static final int READS_PER_TURN = 16;

    private final UpgradedSocket socket;
    private final ChannelConfig config = new DefaultChannelConfig(this).setAutoClose(false);
    private volatile boolean closed;
    private boolean awaitingRead;
    private boolean awaitingWrite;

    private UpgradedChannel(UpgradedSocket socket) {
        super(null);
        this.socket = socket;
    }

    /** @param acceptor adds the handlers, on the channel's event loop */
    static void open(UpgradedSocket socket, EventLoopGroup loops, Consumer<Channel> acceptor) {
        UpgradedChannel channel = new UpgradedChannel(socket);
        channel.pipeline().addLast(new ChannelInitializer<Channel>() {
            @Override
            protected void initChannel(Channel registered) {
                acceptor.accept(registered);
                socket.whenClosed(() -> channel.onLoop(channel::close));
            }
        });
        loops.register(channel);
    }

    @Override
    protected void doBeginRead() {
        if (!awaitingRead) {
            awaitingRead = true;
            socket.whenReadable(() -> onLoop(this::readAvailable));
        }
    }

    private void readAvailable() {
        awaitingRead = false;
        int read = 1;
        try {
            for (int turn = 0; read > 0 && turn < READS_PER_TURN && !closed && config.isAutoRead(); turn++) {
                read = readOnce();
            }
        } catch (IOException e) {
            read = -1;
        }
        if (read < 0) {
            unsafe().close(voidPromise());
        } else {
            pipeline().fireChannelReadComplete();
        }
    }

    private int readOnce() throws IOException {
        ByteBuf data = alloc().heapBuffer(READ_BYTES);
        try {
            int read = socket.read(data.nioBuffer(0, READ_BYTES));
            if (read > 0) {
                pipeline().fireChannelRead(data.writerIndex(read).retain());
            }
            return read;
        } finally {
            data.release();
        }
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer unsent) throws IOException {
        boolean blocked = false;
        while (!blocked && unsent.current() != null) {
            ByteBuffer[] buffers = unsent.nioBuffers(256, 256 * 1024);
            int count = unsent.nioBufferCount();
            long written = count == 0 ? 0 : socket.write(buffers, count);
            unsent.removeBytes(written);
            blocked = count > 0 && written == 0;
        }
        if ((blocked || !socket.flush()) && !awaitingWrite) {
            awaitingWrite = true;
            socket.whenWritable(() -> onLoop(this::writeRest));
        }
    }

    private void writeRest() {
        awaitingWrite = false;
        if (!closed) {
            // An empty buffer, because Netty does not flush a channel that has nothing queued, but the socket may have.
            unsafe().write(Unpooled.EMPTY_BUFFER, newPromise());
            unsafe().flush();
        }
    }

    private void onLoop(Runnable task) {
        try {
            eventLoop().execute(task);
        } catch (RejectedExecutionException stopped) {
            socket.close();
        }
    }

    @Override
    protected void doClose() {
        closed = true;
        socket.close();
    }

    @Override
    protected void doDisconnect() {
        doClose();
    }

    @Override
    protected void doBind(SocketAddress address) {
        throw new UnsupportedOperationException("The socket is connected");
    }

    @Override
    protected AbstractUnsafe newUnsafe() {
        return new AbstractUnsafe() {
            @Override
            public void connect(SocketAddress remote, SocketAddress local, ChannelPromise promise) {
                promise.setFailure(new UnsupportedOperationException("The socket is connected"));
            }
        };
    }

    @Override
    protected boolean isCompatible(EventLoop loop) {
        return true;
    }

    @Override
    protected SocketAddress localAddress0() {
        return socket.localAddress();
    }

    @Override
    protected SocketAddress remoteAddress0() {
        return socket.remoteAddress();
    }

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public boolean isOpen() {
        return !closed;
    }

    @Override
    public boolean isActive() {
        return !closed;
    }

    @Override
    public ChannelMetadata metadata() {
        return METADATA;
    }
}
