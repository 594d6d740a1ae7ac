package io.reprise.broker.model.erasure;

import static io.reprise.broker.model.forwarding.Forwarded.Kind.CHANGE;
import static io.reprise.broker.model.forwarding.Forwarded.Kind.QUERY;

import io.reprise.broker.model.forwarding.Forwarded;
import java.util.List;
import java.util.Optional;

/** The erasure jobs of one VPN. Thread-safe. */
public interface Erasures {
    /**
     * Starts a background job for the matching messages that were committed or prepared before this call. The job survives restarts
     * and failovers, and cannot be cancelled.
     *
     * @param dryRun only counts the messages. Such a job is not stored, and is lost when the VPN's owner changes
     * @param requestedBy the name to record with the job
     * @throws io.reprise.broker.model.error.BrokerException {@code INVALID_PARAMETER} if the criteria name nothing or an id is
     *     invalid; {@code INVALID_SELECTOR}; {@code NOT_ALLOWED} during an upgrade, or if 16 jobs are running
     */
    @Forwarded(CHANGE)
    ErasureView start(ErasureCriteria criteria, boolean dryRun, String requestedBy);

    @Forwarded(QUERY)
    Optional<ErasureView> find(String id);

    /** Returns the running jobs, the last 100 finished erasures and the last 100 dry runs, newest first. */
    @Forwarded(QUERY)
    List<ErasureView> list();
}
