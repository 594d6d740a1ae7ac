package io.reprise.broker.engine.deliver.redo;

import io.reprise.broker.engine.deliver.state.Submission;
import java.time.Duration;
import java.util.Optional;

/** Keeps moving averages of how long an endpoint's consumers work and commit, from which a recovery's plan estimates its duration. Thread-safe. */
public final class TransactionTimes {

    /** An average mostly reflects this many transactions. */
    private static final int WINDOW = 128;

    private int samples;
    private double workNanos;
    private double commitNanos;
    private double messages;

    synchronized void committed(Submission transaction, long nowNanos) {
        samples = Math.min(WINDOW, samples + 1);
        workNanos += ((double) (transaction.submittedNanos() - transaction.presentedNanos()) - workNanos) / samples;
        commitNanos += ((double) (nowNanos - transaction.submittedNanos()) - commitNanos) / samples;
        messages += (transaction.messages() - messages) / samples;
    }

    /**
     * Returns one session's time for a message; empty until a transaction has been timed.
     *
     * @param batchSize how many messages share a commit; 0 for as many as so far
     */
    public synchronized Optional<Duration> perMessage(int batchSize) {
        return samples == 0
                ? Optional.empty()
                : Optional.of(Duration.ofNanos(
                        Math.round(workNanos / messages + commitNanos / (batchSize == 0 ? messages : batchSize))));
    }
}
