package io.reprise.broker.engine.deliver.order;

/**
 * Divides one flow's deliveries between untried messages and due retries [ADR 53]. Retries are older, so by position a large failing backlog
 * would get every delivery. After each retry, the others therefore yield to three untried messages.
 *
 * <p>A remote client takes thousands ahead, and may return all but the first when it rolls back or closes. The count then goes back to the
 * deliveries that it has processed, or the first could be a retry every time. Guarded by the {@code DispatchMonitor}.
 */
public final class RetryShare {
    private static final int UNTRIED_PER_RETRY = 3;

    private int owedAfterTaken;
    private int owedAfterProcessed;
    private boolean rewound;

    public RetryTurn turn() {
        return untriedOwed() > 0 ? RetryTurn.YIELD : RetryTurn.BY_POSITION;
    }

    private int untriedOwed() {
        return rewound ? owedAfterProcessed : owedAfterTaken;
    }

    public void retryTaken() {
        owedAfterTaken = UNTRIED_PER_RETRY;
        rewound = false;
    }

    public void untriedTaken() {
        owedAfterTaken = Math.max(0, untriedOwed() - 1);
        rewound = false;
    }

    public void retryProcessed() {
        owedAfterProcessed = UNTRIED_PER_RETRY;
    }

    public void untriedProcessed() {
        owedAfterProcessed = Math.max(0, owedAfterProcessed - 1);
    }

    /** Lets the next take continue from the processed deliveries. */
    public void rewind() {
        rewound = true;
    }

    public void continueFrom(RetryShare previous) {
        owedAfterProcessed = previous.owedAfterProcessed;
        rewind();
    }
}
