package io.reprise.broker.ra.inbound.ahead;

import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets one of several transacted sessions give up its turn while it waits for the broker's commit.
 *
 * <ol>
 *   <li>JTA asks the broker to commit in one phase. The session asks whether the application {@link #needsTurn}.
 *   <li>If not, it calls {@link #giveUpTurn}. Its prefetched messages return to the endpoint, and another session may call the bean.
 *   <li>The session commits and waits, so JTA's commit returns only after the disk. Until then, the engine keeps the message's group from the other sessions.
 *   <li>If the commit fails, the transaction rolls back, and {@link #beforeFailure} makes the next sessions keep their turns.
 *   <li>After {@link #transactionEnded}, the session needs a turn again; see {@link SessionTurns}.
 * </ol>
 *
 * <p>Used by one thread at a time.
 */
public final class TurnHandover {
    private final CreditReceiver receiver;
    private final SessionTurns.Seat seat;
    private final UnconfirmedLimit limit;
    private final BooleanSupplier applicationNeedsTurn;
    private UnconfirmedLimit.@Nullable Share share;

    public TurnHandover(
            CreditReceiver receiver,
            SessionTurns.Seat seat,
            UnconfirmedLimit limit,
            BooleanSupplier applicationNeedsTurn) {
        this.receiver = receiver;
        this.seat = seat;
        this.limit = limit;
        this.applicationNeedsTurn = applicationNeedsTurn;
    }

    /** Whether the committing transaction still has application code to run, which {@code maxSession} limits too. */
    public boolean needsTurn() {
        return applicationNeedsTurn.getAsBoolean();
    }

    /** Does nothing if the bean may not run ahead of this work, or a bound is reached. */
    public void giveUpTurn(WorkUnit work) {
        if (seat.mayGiveUpTurn() && work.acknowledgements().stream().allMatch(RunAhead::mayPass)) {
            share = limit.tryAcquire(work);
            if (share != null) {
                receiver.releasePrefetched();
                seat.giveUpTurn();
            }
        }
    }

    void beforeFailure() {
        limit.suspend();
    }

    void transactionEnded() {
        if (share != null) {
            limit.release(share);
            share = null;
        }
    }
}
