package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.model.store.LogEntry;
import java.util.List;
import java.util.OptionalLong;

/**
 * Finds the messages that arrived on an endpoint before a time. A dead letter arrives with the commit that moves it. Ids increase with
 * that time, so a page of ids needs only a few reads. Blocks on the database.
 */
public record OldMessages(VpnCore core, long endpointId, long cutoffMillis) {

    private static final int PAGE_SIZE = 1_000;

    public long count() {
        long count = 0;
        for (List<Long> page = after(0); !page.isEmpty(); page = after(page.get(page.size() - 1))) {
            count += page.size();
        }
        return count;
    }

    /** Returns the next page of ids; empty after the last. */
    List<Long> after(long msgId) {
        List<Long> page = core.callOnCommitter(state -> MessagePages.after(state, endpointId, msgId, PAGE_SIZE));
        int old = 0;
        int end = page.size();
        for (int probe = end - 1; old < end; probe = (old + end) >>> 1) {
            if (arrivalMillis(page.get(probe)).orElse(Long.MAX_VALUE) < cutoffMillis) {
                old = probe + 1;
            } else {
                end = probe;
            }
        }
        return page.subList(0, old);
    }

    /** Returns empty if the message is no longer stored. */
    OptionalLong arrivalMillis(long msgId) {
        long commitNo = core.entries().find(msgId).commitNo();
        return core.store().readHeads(commitNo, commitNo).stream()
                .mapToLong(LogEntry::lastTime)
                .findFirst();
    }
}
