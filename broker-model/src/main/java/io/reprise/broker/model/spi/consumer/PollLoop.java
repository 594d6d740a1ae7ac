package io.reprise.broker.model.spi.consumer;

import io.reprise.broker.model.delivery.Delivery;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets a session's {@link Receive}s wait for earlier non-persistent sends, and still lets a loop of them end. A steady sender always has a
 * send on its way to the disk. If each receive waited for it and returned it, a program that receives until it gets null would never finish.
 *
 * <ol>
 *   <li>A loop begins with the first receive that has to wait. It gets everything that was sent before that receive.
 *   <li>A later receive waits too, and gets what was sent before it, unless yet another send begins meanwhile.
 *   <li>In that case it gets null, because the consumer has caught up with a sender that goes on.
 *   <li>The loop ends with a receive that gets nothing.
 * </ol>
 *
 * <p>Used by the session's receiving thread. Times are in {@link System#nanoTime}.
 */
public final class PollLoop {
    private boolean running;
    private long loopStartNanos;

    /** The start of the latest receive that got a message here. A remote client's receive goes on taking until it finds none. */
    private long servedStartNanos;

    /** The sends that concern one session. */
    @FunctionalInterface
    public interface Sends {
        /** Waits briefly for those that began before a moment, and returns whether another has begun since then. */
        boolean awaitBefore(long startNanos);
    }

    /** Call it after a receive's take has found nothing. */
    public <D extends Delivery> @Nullable D takeAfterSends(long startNanos, Sends sends, Supplier<@Nullable D> take) {
        if (!running) {
            running = true;
            loopStartNanos = startNanos;
        }
        sends.awaitBefore(loopStartNanos);
        D taken = take.get();
        if (taken == null && startNanos != loopStartNanos && !sends.awaitBefore(startNanos)) {
            taken = take.get();
        }
        if (taken == null) {
            foundNothing(startNanos);
        } else {
            servedStartNanos = startNanos;
        }
        return taken;
    }

    /** Call it instead if the take has found nothing, and there is no send to wait for. */
    public void foundNothing(long startNanos) {
        running &= startNanos == servedStartNanos;
    }
}
