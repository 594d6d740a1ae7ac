package io.reprise.broker.ra.jms.session;

import jakarta.jms.JMSException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Blocks receive calls while their connection is stopped. A receive waits for the connection to start, up to its
 * timeout [JMS 3.1 §6.1.5]. The client library in pull mode would return null immediately instead. Thread-safe.
 */
public final class StartGate {
    public interface Receive<T> {
        /** Does not wait if the timeout is 0, and waits indefinitely if it is negative. */
        @Nullable
        T receive(long timeoutMillis) throws JMSException;
    }

    public interface Check {
        void run() throws JMSException;
    }

    /** Passes one consumer's receive calls through the gate. */
    public final class Receiver {
        private final Check usableCheck;
        private final BooleanSupplier consumerClosed;

        private Receiver(Check usableCheck, BooleanSupplier consumerClosed) {
            this.usableCheck = usableCheck;
            this.consumerClosed = consumerClosed;
        }

        /** Waits indefinitely if the timeout is 0 or negative. */
        public <T> @Nullable T receive(long timeoutMillis, Receive<T> receive) throws JMSException {
            usableCheck.run();
            return StartGate.this.receive(timeoutMillis == 0 ? -1 : timeoutMillis, consumerClosed, receive);
        }

        /** As in the library's {@code receiveBody}, a timeout of 0 does not wait and a negative one has no limit. */
        public <T> @Nullable T receiveBody(long timeoutMillis, Receive<T> receive) throws JMSException {
            usableCheck.run();
            return timeoutMillis == 0
                    ? receive.receive(0)
                    : StartGate.this.receive(timeoutMillis, consumerClosed, receive);
        }

        /** Wakes waiting calls, so that they notice if the consumer was closed. */
        public void wake() {
            StartGate.this.wake();
        }
    }

    private static final long ABORTED = -1;

    private boolean open;
    /** If this changes during a receive, a null result may be due to the stop, so the receive is repeated. */
    private long closeCount;

    /** Creates the receiver for one consumer. {@code usableCheck} throws if it is closed or has a listener. */
    public Receiver receiver(Check usableCheck, BooleanSupplier consumerClosed) {
        return new Receiver(usableCheck, consumerClosed);
    }

    public synchronized void setOpen(boolean started) {
        closeCount += open && !started ? 1 : 0;
        open = started;
        notifyAll();
    }

    private synchronized void wake() {
        notifyAll();
    }

    /** Returns null after the timeout (negative for none), a close of the consumer or an interrupt. */
    private <T> @Nullable T receive(long timeoutMillis, BooleanSupplier consumerClosed, Receive<T> receive)
            throws JMSException {
        long startNanos = System.nanoTime();
        while (true) {
            long leftMillis = remainingMillis(timeoutMillis, startNanos);
            long closeCountAtOpen = leftMillis == 0 ? ABORTED : await(leftMillis, consumerClosed);
            if (closeCountAtOpen == ABORTED) {
                return null;
            }
            leftMillis = remainingMillis(timeoutMillis, startNanos);
            T result = leftMillis == 0 ? null : receive.receive(leftMillis);
            if (result != null || closeCount() == closeCountAtOpen || consumerClosed.getAsBoolean()) {
                return result;
            }
        }
    }

    /** Returns the remaining time: 0 if the timeout has passed, or a negative number if there is no timeout. */
    private static long remainingMillis(long timeoutMillis, long startNanos) {
        return timeoutMillis < 0
                ? timeoutMillis
                : Math.max(0, timeoutMillis - (System.nanoTime() - startNanos) / 1_000_000);
    }

    private synchronized long closeCount() {
        return closeCount;
    }

    /** Waits for the gate to open. Returns {@link #ABORTED} after a timeout, a close or an interrupt. */
    private synchronized long await(long timeoutMillis, BooleanSupplier consumerClosed) {
        long startNanos = System.nanoTime();
        while (!open) {
            long leftMillis = remainingMillis(timeoutMillis, startNanos);
            if (leftMillis == 0 || consumerClosed.getAsBoolean()) {
                return ABORTED;
            }
            try {
                wait(Math.max(0, leftMillis));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return ABORTED;
            }
        }
        return closeCount;
    }
}
