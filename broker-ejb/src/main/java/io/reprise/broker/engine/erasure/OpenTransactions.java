package io.reprise.broker.engine.erasure;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.read.StoredContent;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.slot.SlotUnit;
import io.reprise.broker.engine.state.BranchState;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.store.LogEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The prepared XA branches and leased slots at one moment. Their messages are stored, but have no ids yet. */
record OpenTransactions(VpnCore core, List<BranchState> branches, Map<Long, SlotUnit> units) {
    private static final byte[] NO_BODY = {};

    /** A matching message, and the name of the transaction that sends it. */
    record Match(String transaction, int crc32c) {}

    /** Called by the committer thread. */
    static OpenTransactions of(ErasureContext context, VpnState state) {
        return new OpenTransactions(
                context.core(), List.copyOf(state.branches()), context.slots().unresolvedUnits());
    }

    /** Returns the job's messages in the transactions that are older than its request. Blocks on the database. */
    List<Match> matches(JobRecord job) {
        List<Match> found = new ArrayList<>();
        if (job.criteria.hasIds()) {
            return found;
        }
        for (BranchState branch : branches) {
            if (branch.prepareCommitNo() <= job.request.commitNo()
                    && !branch.work().messages().isEmpty()) {
                found.addAll(matches(job, branch));
            }
        }
        units.forEach((slotId, unit) -> found.addAll(matches(
                job, "the shared transaction in slot " + slotId, unit.work().messages(), unit.body())));
        return found;
    }

    private List<Match> matches(JobRecord job, BranchState branch) {
        List<LogEntry> entries =
                core.store().readEntry(branch.prepareCommitNo()).stream().toList();
        byte[] body = entries.stream().findFirst().map(LogEntry::body).orElse(NO_BODY);
        return matches(job, "prepared transaction " + branch.branch(), branch.currentMessages(entries), body);
    }

    private List<Match> matches(JobRecord job, String transaction, List<MessageSlot> messages, byte[] body) {
        return messages.stream()
                .filter(slot -> slot.body().length() > 0 && slot.spooledTimeMillis() <= job.request.timeMillis())
                .filter(slot -> mayMatch(job.criteria, slot, body))
                .map(slot -> new Match(transaction, slot.body().crc32c()))
                .toList();
    }

    /** The content may be gone because the transaction has just ended. The search then tests the committed message. */
    private boolean mayMatch(Criteria criteria, MessageSlot slot, byte[] body) {
        try {
            return criteria.matchesTopic(slot.topic())
                    && criteria.matchesContent(
                            new StoredContent(slot, core.reader().content(body, slot)).forSelector());
        } catch (BrokerException | MalformedWireException unreadable) {
            return true;
        }
    }
}
