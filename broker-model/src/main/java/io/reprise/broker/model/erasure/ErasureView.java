package io.reprise.broker.model.erasure;

import java.util.List;
import java.util.Map;

/**
 * The progress or result of an erasure job. It omits the criteria, because they may contain the erased data.
 *
 * @param percent an estimate of the work done; 100 only when the job is complete
 * @param matchedMsgs the messages that were found, each counted once however many places hold it
 * @param counts what was found in each place; it has every place
 * @param unreadable the damaged messages and log entries that could not be examined
 * @param warning names a message that only a property's type kept from matching; otherwise empty. A restart or failover clears it
 * @param waitingFor the first few deliveries, transactions or faults that hold the job up
 * @param completedMillis in epoch milliseconds, like {@code requestedMillis}; 0 while the job runs
 */
public record ErasureView(
        String id,
        boolean dryRun,
        String requestedBy,
        ErasureState state,
        int percent,
        long matchedMsgs,
        Map<ErasurePlace, Long> counts,
        long unreadable,
        String warning,
        List<String> waitingFor,
        long requestedMillis,
        long completedMillis) {}
