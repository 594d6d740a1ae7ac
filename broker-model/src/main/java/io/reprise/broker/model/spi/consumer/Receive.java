package io.reprise.broker.model.spi.consumer;

import io.reprise.broker.model.publish.SenderId;
import java.util.function.BooleanSupplier;

/**
 * What a take is for. A client's receive may need several takes, which wait briefly for its {@link DueSends}.
 *
 * @param sender whose sends are the receive's own
 * @param startNanos when the client asked, in {@link System#nanoTime}; unused for {@link Kind#PUSH}
 * @param timedOut a selector's search returns null once this is true, and the next take continues it
 */
public record Receive(Kind kind, SenderId sender, long startNanos, BooleanSupplier timedOut) {
    /** Lets a take search the whole backlog. */
    public static final BooleanSupplier NO_TIME_OUT = () -> false;

    /** For a listener or a client's buffer. */
    public static final Receive PUSH = new Receive(Kind.PUSH, SenderId.NONE, 0, NO_TIME_OUT);

    public enum Kind {
        /** No client is in a receive. */
        PUSH,

        /** The client goes on waiting if there is no message. */
        WAITING,

        /** The client's receive has a time-out, and may return if there is no message. */
        TIMED,

        /** The client reads null as an empty endpoint, so the take also ends the pause after a failure. */
        POLL;

        /** Whether a take that finds nothing must wait for the sends that are due. */
        public boolean mayReturnEmpty() {
            return this == TIMED || this == POLL;
        }
    }

    /** Begins the calling thread's {@code receiveNoWait}. */
    public static Receive poll() {
        return begin(Kind.POLL, SenderId.ofCallingThread());
    }

    /** Begins the calling thread's receive with a time-out. */
    public static Receive timed() {
        return begin(Kind.TIMED, SenderId.ofCallingThread());
    }

    public static Receive begin(Kind kind, SenderId sender) {
        return new Receive(kind, sender, System.nanoTime(), NO_TIME_OUT);
    }

    /** Returns this receive for a take after which its client goes on waiting. */
    public Receive waiting() {
        return kind.mayReturnEmpty() ? new Receive(Kind.WAITING, sender, startNanos, timedOut) : this;
    }

    public Receive until(BooleanSupplier limit) {
        return new Receive(kind, sender, startNanos, limit);
    }

    public boolean isPush() {
        return kind == Kind.PUSH;
    }

    public boolean isPoll() {
        return kind == Kind.POLL;
    }
}
