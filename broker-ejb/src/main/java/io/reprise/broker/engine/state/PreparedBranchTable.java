package io.reprise.broker.engine.state;

import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Effect.PreparedWork;
import io.reprise.broker.engine.log.Effect.PublisherAccepted;
import io.reprise.broker.engine.log.KeyDigest;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.model.publish.BranchId;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The prepared XA branches and their reservations: quota on endpoints and in the replay log, publisher sequences, duplicate ids and
 * in-doubt acknowledgements [LOG.md L26]. Used only by the committer thread.
 */
final class PreparedBranchTable {
    private final Map<Long, EndpointState> endpoints;
    private final Map<BranchId, BranchState> branches = new LinkedHashMap<>();

    /** How many of the branches each entry prepared. */
    private final TreeMap<Long, Integer> countsByCommitNo = new TreeMap<>();

    private final Set<PublisherAccepted> publishers = new HashSet<>();
    private final Set<KeyDigest> duplicateIds = new HashSet<>();
    private final Set<AckRef> inDoubt = new HashSet<>();
    private long reservedLogBytes;

    PreparedBranchTable(Map<Long, EndpointState> endpoints) {
        this.endpoints = endpoints;
    }

    @Nullable
    BranchState get(BranchId branch) {
        return branches.get(branch);
    }

    Collection<BranchState> all() {
        return Collections.unmodifiableCollection(branches.values());
    }

    void put(BranchState branch) {
        uncount(branches.put(branch.branch(), branch));
        countsByCommitNo.merge(branch.prepareCommitNo(), 1, Integer::sum);
    }

    void remove(BranchState branch) {
        uncount(branches.remove(branch.branch()));
    }

    private void uncount(@Nullable BranchState removed) {
        if (removed != null) {
            countsByCommitNo.computeIfPresent(
                    removed.prepareCommitNo(), (commitNo, count) -> count == 1 ? null : count - 1);
        }
    }

    /** Returns the entry that prepared the oldest branch, or 0. */
    long oldestCommitNo() {
        return countsByCommitNo.isEmpty() ? 0 : countsByCommitNo.firstKey();
    }

    void hold(PreparedWork work) {
        publishers.addAll(work.publishers());
        inDoubt.addAll(work.acknowledgements());
        reserve(work, 1);
    }

    void release(PreparedWork work) {
        work.publishers().forEach(publishers::remove);
        work.acknowledgements().forEach(inDoubt::remove);
        reserve(work, -1);
    }

    boolean holds(PublisherAccepted sequence) {
        return publishers.contains(sequence);
    }

    boolean holds(KeyDigest duplicateId) {
        return duplicateIds.contains(duplicateId);
    }

    boolean isInDoubt(AckRef ack) {
        return inDoubt.contains(ack);
    }

    /** Returns the bytes that prepared XA branches will add to the replay log. */
    long reservedLogBytes() {
        return reservedLogBytes;
    }

    private void reserve(PreparedWork work, int sign) {
        for (MessageSlot slot : work.messages()) {
            KeyDigest duplicateId = slot.keys().duplicateId();
            if (duplicateId != null && sign > 0) {
                duplicateIds.add(duplicateId);
            } else if (duplicateId != null) {
                duplicateIds.remove(duplicateId);
            }
            reservedLogBytes += slot.logged() ? (long) sign * slot.sizeBytes() : 0;
            for (Placement placement : slot.placements()) {
                EndpointState endpoint = endpoints.get(placement.endpointId());
                if (endpoint != null) {
                    endpoint.reserve(sign, (long) sign * slot.sizeBytes());
                }
            }
        }
    }
}
