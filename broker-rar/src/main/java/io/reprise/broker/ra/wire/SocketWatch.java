package io.reprise.broker.ra.wire;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import io.reprise.broker.model.spi.memory.MemoryAccount;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.model.spi.wire.Traffic;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Counts a connection's bytes, and disconnects a peer that does not log in, stays idle or stops reading. */
final class SocketWatch extends ChannelDuplexHandler {
    /** Smaller writes are counted against the budget together, once the channel is at its high-water mark. */
    private static final int SMALL_WRITE_BYTES = 16 * 1024;

    private static final int WRITE_OVERHEAD_BYTES = 128;
    private static final int SLICE_BYTES = 128 * 1024;

    private static final Duration BLOCK_CHECK = Duration.ofMillis(50);

    private final WireConnection connection;
    private final WireSettings settings;
    private @Nullable Future<?> loginTimer;
    private @Nullable Future<?> idleTimer;
    private @Nullable Future<?> stallTimer;
    private @Nullable Future<?> blockTimer;
    private volatile boolean blocked;
    private long lastReadNanos;
    private long anonymousBytes;
    private long writtenBytes;
    private long stalledBytes;
    private long smallWritesBytes;

    SocketWatch(WireConnection connection, WireSettings settings) {
        this.connection = connection;
        this.settings = settings;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        restartHandshake();
    }

    /** Gives the client the whole time and size limit of a login. */
    void restartHandshake() {
        cancel(loginTimer);
        anonymousBytes = 0;
        loginTimer = schedule(settings.loginTimeout(), this::loginTimedOut);
    }

    private void loginTimedOut() {
        if (connection.isLoggingIn()) {
            // The client has done its part. The broker may be waiting for the VPN's next owner.
            loginTimer = schedule(settings.loginTimeout(), this::loginTimedOut);
        } else {
            connection.disconnect(
                    CloseReason.TIMEOUT,
                    "No login within " + settings.loginTimeout().toMillis() + " ms");
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        cancel(loginTimer);
        cancel(idleTimer);
        cancel(stallTimer);
        cancel(blockTimer);
    }

    void handshakeCompleted() {
        cancel(loginTimer);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object data) {
        int bytes = ((ByteBuf) data).readableBytes();
        resetIdleTime();
        connection.count(Traffic::receivedBytes, bytes);
        if (!connection.isLoggedIn()) {
            anonymousBytes += bytes;
            if (anonymousBytes > settings.maxLoginBytes()) {
                connection.disconnect(
                        CloseReason.LIMIT_EXCEEDED, "More than " + settings.maxLoginBytes() + " bytes before login");
            }
        }
        if (connection.isOpen()) {
            context.fireChannelRead(data);
        } else {
            ReferenceCountUtil.release(data);
        }
    }

    @Override
    public void write(ChannelHandlerContext context, Object data, ChannelPromise promise) {
        int bytes = ((ByteBuf) data).readableBytes();
        writtenBytes += bytes;
        connection.count(Traffic::sentBytes, bytes);
        if (bytes < SMALL_WRITE_BYTES && context.channel().isWritable()) {
            context.write(data, promise);
        } else {
            writeCharged(context, (ByteBuf) data, promise);
        }
    }

    /** A large packet is written in slices, so that a client that is reading it does not look stalled. */
    private void writeCharged(ChannelHandlerContext context, ByteBuf data, ChannelPromise promise) {
        MemoryAccount account = connection.outbound();
        long chargedBytes = (long) data.readableBytes() + WRITE_OVERHEAD_BYTES;
        account.add(chargedBytes);
        while (data.readableBytes() > SLICE_BYTES) {
            context.write(data.readRetainedSlice(SLICE_BYTES)).addListener(done -> account.progressed(SLICE_BYTES));
        }
        context.write(data, promise.unvoid()).addListener(done -> account.release(chargedBytes));
        account.relieve();
    }

    void resetIdleTime() {
        lastReadNanos = System.nanoTime();
    }

    void idleTimeout(Duration limit) {
        cancel(idleTimer);
        if (!limit.isZero() && connection.isOpen()) {
            resetIdleTime();
            idleTimer = schedule(limit, () -> checkIdle(limit));
        }
    }

    private void checkIdle(Duration limit) {
        Duration left = connection.channel().config().isAutoRead()
                ? limit.minusNanos(System.nanoTime() - lastReadNanos)
                : limit;
        if (left.isNegative()) {
            connection.disconnect(CloseReason.TIMEOUT, "Nothing received for " + limit.toMillis() + " ms");
        } else {
            idleTimer = schedule(left, () -> checkIdle(limit));
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        cancel(stallTimer);
        chargeStalled(0);
        cancel(blockTimer);
        blocked = false;
        connection.outbound().release(smallWritesBytes);
        smallWritesBytes = 0;
        if (!context.channel().isWritable()) {
            smallWritesBytes = context.channel().config().getWriteBufferHighWaterMark();
            connection.outbound().add(smallWritesBytes);
            watchBlock();
            watchStall(Duration.ZERO);
        }
        context.fireChannelWritabilityChanged();
    }

    /** Returns whether the socket accepts no more data, as opposed to the event loop being busy. Thread-safe. */
    boolean isBlocked() {
        return blocked;
    }

    /** Schedules the check for a blocked socket. It is queued behind the flush, so a busy event loop delays both. */
    private void watchBlock() {
        long flushedBefore = writtenBytes - unsentBytes();
        blockTimer = schedule(blocked ? BLOCK_CHECK.multipliedBy(20) : BLOCK_CHECK, () -> {
            blocked = writtenBytes - unsentBytes() <= flushedBefore;
            watchBlock();
        });
    }

    /** Disconnects a peer that stops reading. Unsent data counts towards the budget: all during a stall, else what exceeds one message. */
    private void watchStall(Duration stalled) {
        Duration interval =
                Duration.ofMillis(Math.min(1000, settings.idleTimeout().toMillis()));
        long flushedBefore = writtenBytes - unsentBytes();
        stallTimer = schedule(interval, () -> {
            Duration total = stalled.plus(interval);
            if (writtenBytes - unsentBytes() > flushedBefore) {
                watchStall(Duration.ZERO);
                chargeStalled(Math.max(0, unsentBytes() - settings.maxMessageBytes()));
            } else if (total.compareTo(settings.idleTimeout()) >= 0) {
                connection.disconnect(
                        CloseReason.TIMEOUT, "The client has read nothing for " + total.toMillis() + " ms");
            } else {
                watchStall(total);
                chargeStalled(unsentBytes());
            }
        });
    }

    private void chargeStalled(long bytes) {
        connection.releaseUnread(stalledBytes);
        stalledBytes = bytes;
        if (bytes > 0 && !connection.reserveUnread(bytes)) {
            connection.disconnectOverBudget();
        }
    }

    private long unsentBytes() {
        ChannelOutboundBuffer unsent = connection.channel().unsafe().outboundBuffer();
        return unsent == null ? 0 : unsent.totalPendingWriteBytes() - unsent.currentProgress();
    }

    private Future<?> schedule(Duration delay, Runnable task) {
        return connection.channel().eventLoop().schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    private static void cancel(@Nullable Future<?> timer) {
        if (timer != null) {
            timer.cancel(false);
        }
    }
}
