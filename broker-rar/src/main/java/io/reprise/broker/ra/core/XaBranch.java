package io.reprise.broker.ra.core;

import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.PendingOutcome;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.XAException;
import org.jspecify.annotations.Nullable;

/** An XA branch until it is prepared, committed or rolled back. From its prepare on, only the engine knows it. Thread-safe. */
final class XaBranch {
    private final Key key;
    private final Map<Key, XaBranch> registry;
    private final Transaction transaction = new Transaction();
    private final long startNanos = System.nanoTime();
    private @Nullable Future<?> timeout;
    private int sessions;
    private int rollbackCode;
    private boolean taken;

    /** @param id as {@link OwnedXids} stores it */
    record Key(String vpnName, BranchId id) {}

    XaBranch(Key key, Map<Key, XaBranch> registry) {
        this.key = key;
        this.registry = registry;
    }

    Key key() {
        return key;
    }

    Transaction transaction() {
        return transaction;
    }

    /** Sets or replaces the time limit, which counts from the start of the branch. */
    synchronized void rollBackAfter(int seconds, ScheduledExecutorService timer) {
        cancelTimeout();
        if (!taken && rollbackCode == 0) {
            long leftNanos = TimeUnit.SECONDS.toNanos(seconds) - (System.nanoTime() - startNanos);
            timeout = timer.schedule(() -> rollBack(XAException.XA_RBTIMEOUT), leftNanos, TimeUnit.NANOSECONDS);
        }
    }

    /** Returns false if the branch is being completed. */
    synchronized boolean join() {
        sessions += taken ? 0 : 1;
        return !taken;
    }

    synchronized void leave() {
        sessions--;
    }

    /** Returns the XA code for why the branch has rolled back, or 0 if it has not. */
    synchronized int rollbackCode() {
        return rollbackCode;
    }

    /** Whether it needs no more attention from its connections. */
    synchronized boolean isTaken() {
        return taken;
    }

    /** Takes the branch for its prepare or one-phase commit. Returns false if a session still works in it, or another has taken it. */
    synchronized boolean take() {
        if (taken || (sessions > 0 && rollbackCode == 0)) {
            return false;
        }
        forget();
        return true;
    }

    /** Rolls the work back, unless the branch is being completed. It stays known, so that the transaction manager learns why. */
    synchronized List<PendingOutcome> rollBack(int code) {
        if (taken || rollbackCode != 0) {
            return List.of();
        }
        rollbackCode = code;
        return transaction.rollBack();
    }

    /** Rolls back and forgets the branch. */
    synchronized List<PendingOutcome> abandon() {
        List<PendingOutcome> returns = rollBack(XAException.XA_RBROLLBACK);
        forget();
        return returns;
    }

    private void forget() {
        taken = true;
        registry.remove(key, this);
        cancelTimeout();
    }

    private void cancelTimeout() {
        if (timeout != null) {
            timeout.cancel(false);
        }
    }
}
