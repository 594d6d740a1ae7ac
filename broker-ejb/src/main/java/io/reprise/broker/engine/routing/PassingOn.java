package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.AdmissionCheck.Rejection;
import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.room.Room;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lets a work unit that acknowledges messages add to endpoints that {@link Room} refuses, provided that it adds little overall. That is known only
 * after its last message, so the refusals are noted until then. Used only by the committer thread.
 */
final class PassingOn {
    private final List<AckRef> acknowledged;
    private final Set<Long> targetIds = new HashSet<>(0);
    private boolean needsQuota;
    private boolean needsHeap;

    PassingOn(List<AckRef> acknowledged) {
        this.acknowledged = acknowledged;
    }

    /** Notes the reasons for which an endpoint would refuse a message. Either may be null. */
    void waive(long endpointId, @Nullable Rejection byReserve, @Nullable Rejection byHeap) {
        if (byReserve != null || byHeap != null) {
            targetIds.add(endpointId);
            needsQuota |= byReserve != null;
            needsHeap |= byHeap != null;
        }
    }

    /** The counts are the unit's net change to all endpoints. */
    boolean isAllowed(long addedMessages, long addedBytes, Draft draft, Room room) {
        return (!needsQuota || addedBytes <= 0 || mayGrowBy(addedBytes, draft, room))
                && (!needsHeap || (addedMessages <= 0 && room.hasHeapForPassingOn()));
    }

    /** A consumer that forwards a message usually adds something, such as a property. One that doubles its input is a sender like any other. */
    private boolean mayGrowBy(long addedBytes, Draft draft, Room room) {
        return addedBytes < acknowledged.stream().mapToLong(AckRef::sizeBytes).sum()
                && room.leavesLastTenth(draft.addedBytes() + addedBytes);
    }

    void record(Room room) {
        for (long targetId : targetIds) {
            acknowledged.stream()
                    .mapToLong(AckRef::endpointId)
                    .distinct()
                    .forEach(sourceId -> room.passedOn(sourceId, targetId));
        }
    }
}
