package io.reprise.broker.ra.wire;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.reprise.broker.model.spi.wire.CloseReason;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Closes a socket without losing answers. It waits for the outcomes that the client is owed, writes the closing packet, gives the client
 * time to read, and closes. Event loop only.
 */
final class ClosingSequence {
    /** Less than {@link WireThreads#STOP_SECONDS}, so that a stopping server does not cut the wait short. */
    private static final Duration ANSWER_WAIT = Duration.ofSeconds(5);

    /**
     * A client can lose an answer that a close or a redirect follows at once. Artemis's replaces it with the failure unless the calling thread has
     * woken, and a write to the closed socket resets the connection.
     */
    private static final Duration READ_GRACE = Duration.ofMillis(250);

    private static final Duration FLUSH_WAIT = Duration.ofSeconds(1);

    private final Channel channel;
    private final LongSupplier nanoTime;
    private @Nullable Waiting waiting;
    private Runnable writeAfterGrace = () -> {};
    private boolean ended;
    private long graceEndNanos;

    private record Waiting(WireHandler handler, Runnable writeClosingPacket) {}

    ClosingSequence(Channel channel, LongSupplier nanoTime) {
        this.channel = channel;
        this.nanoTime = nanoTime;
        this.graceEndNanos = nanoTime.getAsLong();
    }

    void begin(@Nullable WireHandler handler, CloseReason reason, String detail) {
        if (handler == null) {
            end(() -> {});
            return;
        }
        Runnable writeClosingPacket = () -> handler.writeClosingPacket(reason, detail);
        writeAfterGrace = () -> handler.writeAfterReadGrace(reason);
        if (reason == CloseReason.CLIENT_CLOSED || reason == CloseReason.CONNECTION_LOST) {
            graceEndNanos = nanoTime.getAsLong();
            end(writeClosingPacket);
        } else if (handler.owesAnswers()) {
            waiting = new Waiting(handler, writeClosingPacket);
            unlessClosed(ANSWER_WAIT.toNanos(), this::stopWaiting);
        } else {
            end(writeClosingPacket);
        }
    }

    boolean canAnswer() {
        return !ended && channel.isOpen();
    }

    void answered() {
        if (waiting != null && !waiting.handler().owesAnswers()) {
            stopWaiting();
        }
    }

    void allowTimeToRead() {
        graceEndNanos = nanoTime.getAsLong() + READ_GRACE.toNanos();
    }

    private void stopWaiting() {
        Waiting stopped = waiting;
        waiting = null;
        if (stopped != null) {
            end(() -> {
                if (stopped.handler().owesAnswers()) {
                    stopped.handler().giveUpAnswers();
                }
                stopped.writeClosingPacket().run();
                allowTimeToRead();
            });
        }
    }

    private void end(Runnable lastWrites) {
        try {
            lastWrites.run();
        } finally {
            ended = true;
            long graceNanos = graceEndNanos - nanoTime.getAsLong();
            if (graceNanos > 0) {
                channel.flush();
                unlessClosed(graceNanos, this::closeAfterFlush);
            } else {
                closeAfterFlush();
            }
        }
    }

    private void closeAfterFlush() {
        try {
            writeAfterGrace.run();
        } finally {
            channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
            unlessClosed(FLUSH_WAIT.toNanos(), channel::close);
        }
    }

    private void unlessClosed(long delayNanos, Runnable task) {
        Future<?> timer = channel.eventLoop().schedule(task, delayNanos, TimeUnit.NANOSECONDS);
        channel.closeFuture().addListener(closed -> timer.cancel(false));
    }
}
