package io.reprise.broker.model.spi.consumer;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * How long a {@link CreditReceiver} looks for a message.
 *
 * @param linger how long it keeps its thread after {@link ConsumerHandler#onIdle}, in case another message arrives
 * @param overdue whether a client's receive has timed out, which interrupts a selector's long search
 * @param receive what the next take is for
 */
public record WaitPolicy(Supplier<Duration> linger, BooleanSupplier overdue, Supplier<Receive> receive) {

    /** Gives up the thread at once, and never interrupts a search. */
    public static final WaitPolicy NONE = new WaitPolicy(() -> Duration.ZERO, () -> false, () -> Receive.PUSH);

    public static WaitPolicy lingering(Supplier<Duration> linger) {
        return new WaitPolicy(linger, NONE.overdue, NONE.receive);
    }

    public static WaitPolicy until(BooleanSupplier overdue, Supplier<Receive> receive) {
        return new WaitPolicy(NONE.linger, overdue, receive);
    }
}
