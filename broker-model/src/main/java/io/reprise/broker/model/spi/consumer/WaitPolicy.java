package io.reprise.broker.model.spi.consumer;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * How long a {@link CreditReceiver} looks for a message.
 *
 * @param linger how long it keeps its thread after {@link ConsumerHandler#onIdle}, in case another message arrives
 * @param overdue whether a client's receive has timed out, which interrupts a selector's long search
 * @param polling whether a client is told at once if there is no message
 * @param receiveStartNanos when the waiting client asked for messages; empty if they are pushed. See {@link Receive}
 */
public record WaitPolicy(
        Supplier<Duration> linger,
        BooleanSupplier overdue,
        BooleanSupplier polling,
        Supplier<OptionalLong> receiveStartNanos) {

    /** Gives up the thread at once, and never interrupts a search. */
    public static final WaitPolicy NONE =
            new WaitPolicy(() -> Duration.ZERO, () -> false, () -> false, OptionalLong::empty);

    public static WaitPolicy lingering(Supplier<Duration> linger) {
        return new WaitPolicy(linger, NONE.overdue, NONE.polling, NONE.receiveStartNanos);
    }

    public static WaitPolicy until(BooleanSupplier overdue, BooleanSupplier polling, LongSupplier receiveStartNanos) {
        return new WaitPolicy(NONE.linger, overdue, polling, () -> OptionalLong.of(receiveStartNanos.getAsLong()));
    }
}
