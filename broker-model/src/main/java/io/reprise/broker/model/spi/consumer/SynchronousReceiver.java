package io.reprise.broker.model.spi.consumer;

import io.reprise.broker.model.delivery.Delivery;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Takes messages for application code on the caller's thread. If {@link ConsumerSession#present} refuses one, it is
 * released, and the next one is tried.
 */
public record SynchronousReceiver(ConsumerSession session) {

    /** Returns the next message, or null as {@link ConsumerSession#take} does. */
    public @Nullable Delivery receive(Duration timeout) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        Delivery taken = session.take(timeout);
        while (taken != null && !presentOrRelease(taken)) {
            taken = session.take(timeout.isZero() ? timeout : Duration.ofNanos(deadlineNanos - System.nanoTime()));
        }
        return taken;
    }

    /** Returns the next message, if one is available. */
    public @Nullable Delivery receiveNow() {
        Delivery taken;
        do {
            taken = session.takeNow(Receive.poll());
        } while (taken != null && !presentOrRelease(taken));
        return taken;
    }

    private boolean presentOrRelease(Delivery taken) {
        boolean presented = false;
        try {
            presented = session.present(taken);
            return presented;
        } finally {
            if (!presented) {
                session.apply(taken, DeliveryAction.RELEASE);
            }
        }
    }
}
