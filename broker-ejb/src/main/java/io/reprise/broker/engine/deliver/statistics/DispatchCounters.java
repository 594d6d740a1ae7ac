package io.reprise.broker.engine.deliver.statistics;

import io.reprise.broker.engine.log.Effect.Removal;

/** The message counters of an endpoint since the broker started. Guarded by the {@code DispatchMonitor}. */
public final class DispatchCounters {
    public long accepted;
    long acknowledged;
    public long redelivered;
    long expired;
    long undeliverable;
    long consumerRejected;
    long overflowed;
    long retried;
    public long discarded;
    public long rejected;

    public long accepted() {
        return accepted;
    }

    public long acknowledged() {
        return acknowledged;
    }

    public long redelivered() {
        return redelivered;
    }

    public long expired() {
        return expired;
    }

    /** Returns the number of messages removed at the delivery limit. */
    public long undeliverable() {
        return undeliverable;
    }

    /** Returns the number of messages removed because a consumer rejected them. */
    public long consumerRejected() {
        return consumerRejected;
    }

    /** Returns the number of old messages removed to make space. */
    public long overflowed() {
        return overflowed;
    }

    /** Returns the number of dead-lettered messages moved from here back to their source endpoints. */
    public long retried() {
        return retried;
    }

    /** Counts a message that has left the endpoint. */
    public void removed(Removal reason) {
        switch (reason) {
            case ACKNOWLEDGED -> acknowledged++;
            case EXPIRED -> expired++;
            case REDELIVERY_LIMIT -> undeliverable++;
            case REJECTED -> consumerRejected++;
            case OVERFLOW -> overflowed++;
            case RETRIED -> retried++;
            case REPLACED, PURGED -> {}
        }
    }

    /** Returns the number of messages rejected without notifying the publisher. */
    public long discarded() {
        return discarded;
    }

    /** Returns the number of messages whose rejection was reported to the publisher. */
    public long rejected() {
        return rejected;
    }

    public void add(DispatchCounters other) {
        accepted += other.accepted;
        acknowledged += other.acknowledged;
        redelivered += other.redelivered;
        expired += other.expired;
        undeliverable += other.undeliverable;
        consumerRejected += other.consumerRejected;
        overflowed += other.overflowed;
        retried += other.retried;
        discarded += other.discarded;
        rejected += other.rejected;
    }

    public DispatchCounters copy() {
        DispatchCounters copy = new DispatchCounters();
        copy.add(this);
        return copy;
    }
}
