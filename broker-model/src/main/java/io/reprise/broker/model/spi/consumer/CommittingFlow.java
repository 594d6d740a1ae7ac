package io.reprise.broker.model.spi.consumer;

/** A flow whose bean can wait for a commit that its database has not finished. Thread-safe. */
public interface CommittingFlow {
    /**
     * Sets the endpoint's condition, unless another node owns the VPN and the format level is below 5. Does not block.
     *
     * @param commit a sentence on the awaited commit; empty when the wait has ended
     */
    void reportUnfinishedCommit(String commit);
}
