package io.reprise.broker.ra.server;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.BranchId;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * Notes of the branches that need nothing more, although Narayana has a heuristic record of them [WILDFLY.md 49]. They are kept beside the records
 * in its object store, so that they survive a restart too. Thread-safe.
 */
public record FinishedBranches(NarayanaLog log) {
    private static final System.Logger LOG = SafeLogger.of(FinishedBranches.class);

    /** Narayana's recovery and WildFly's {@code log-store} ignore a type that they do not know. */
    private static final String NOTE_TYPE = "/Reprise/FinishedBranch";

    public void add(BranchId branch) throws Exception {
        Object id = log.load("common.Uid").type().getConstructor().newInstance();
        Object note =
                log.load("state.OutputObjectState").type().getConstructor().newInstance();
        new ServerObject(note).call("packString", branch.toString());
        if (!log.store().call("write_committed", id, NOTE_TYPE, note).isTrue()) {
            throw new IOException("Cannot write to the transaction log");
        }
    }

    /** Returns the branches by the ids of their notes, without those that are damaged or just being written. */
    public Map<String, BranchId> read() throws Exception {
        Map<String, BranchId> branches = new HashMap<>();
        for (String id : log.idsOf(NOTE_TYPE)) {
            try {
                ServerObject note = log.store().call("read_committed", log.uid(id), NOTE_TYPE);
                branches.put(id, BranchId.parse(note.call("unpackString").text()));
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.DEBUG, "Cannot read the note " + id + " of a finished branch", e);
            }
        }
        return branches;
    }

    public void delete(String id) throws Exception {
        log.store().call("remove_committed", log.uid(id), NOTE_TYPE);
    }
}
