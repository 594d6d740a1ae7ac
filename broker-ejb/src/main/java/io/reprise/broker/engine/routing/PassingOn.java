package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.room.Room;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lets a work unit that acknowledges messages add to endpoints that {@link Room} refuses, provided that it adds nothing overall. That is known only
 * after its last message, so the refusals are noted until then. Used only by the committer thread.
 */
final class PassingOn {
    private final Set<Long> targetIds = new HashSet<>(0);
    private boolean needsQuota;
    private boolean needsHeap;

    /** Notes the reasons for which an endpoint would refuse a message. Either may be null. */
    void waive(long endpointId, @Nullable String byReserve, @Nullable String byHeap) {
        if (byReserve != null || byHeap != null) {
            targetIds.add(endpointId);
            needsQuota |= byReserve != null;
            needsHeap |= byHeap != null;
        }
    }

    /** The parameters are the unit's net change to all endpoints. */
    boolean isAllowed(long addedMessages, long addedBytes, Room room) {
        return (!needsQuota || addedBytes <= 0) && (!needsHeap || (addedMessages <= 0 && room.hasHeapForPassingOn()));
    }

    void record(List<AckRef> acknowledged, Room room) {
        for (long targetId : targetIds) {
            acknowledged.stream()
                    .mapToLong(AckRef::endpointId)
                    .distinct()
                    .forEach(sourceId -> room.passedOn(sourceId, targetId));
        }
    }
}
