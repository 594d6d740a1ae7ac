package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.maintenance.BackgroundTask;
import io.reprise.broker.engine.room.DeadLetterSources;
import io.reprise.broker.engine.room.Reserve;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;

/**
 * Reads where the dead letters came from that were stored before the VPN opened, for the {@link DeadLetterSources}. It waits until half of some
 * room is used, so most VPNs never pay for it. The endpoints take turns, a page each. One run at a time.
 */
final class DeadLetterCensus implements BackgroundTask {
    private static final int START_PERCENT = 50;
    private static final int PAGE_SIZE = 1_000;
    private static final int PAGES_PER_RUN = 20;

    private final VpnCore core;
    private final long lastMsgId;

    private final DeadLetterSources sources;
    private final Queue<Cursor> cursors = new ArrayDeque<>();

    private record Cursor(long endpointId, long msgId) {}

    private record Page(List<Long> movedMsgIds, long nextMsgId) {}

    DeadLetterCensus(VpnCore core) {
        this.core = core;
        this.lastMsgId = core.summary().lastMsgId();
        this.sources = core.room().usage().deadLetters();
        sources.uncounted().forEach(endpointId -> cursors.add(new Cursor(endpointId, 0)));
    }

    @Override
    public void runOnce() {
        if (core.room().isFullerThan(START_PERCENT) || cursors.stream().anyMatch(this::nearsReserve)) {
            for (int pages = 0; pages < PAGES_PER_RUN && !cursors.isEmpty(); pages++) {
                Cursor next = count(cursors.element());
                cursors.remove();
                if (next.msgId() <= lastMsgId) {
                    cursors.add(next);
                } else {
                    sources.counted(next.endpointId());
                }
            }
        }
    }

    private boolean nearsReserve(Cursor cursor) {
        EndpointDispatch queue = core.dispatch().endpoint(cursor.endpointId());
        if (queue == null) {
            return false;
        }
        Reserve reserve = core.room().reserveOf(queue.config());
        return reserve.exists() && queue.storedSummary().usedBytes() * 100 > reserve.unreservedBytes() * START_PERCENT;
    }

    private Cursor count(Cursor cursor) {
        Page page = core.callOnCommitter(state -> pageAt(cursor, state));
        List<MessageSlot> slots = page.movedMsgIds().stream()
                .map(core.reader()::slot)
                .filter(Objects::nonNull)
                .toList();
        core.callOnCommitter(state -> {
            EndpointState queue = state.endpoint(cursor.endpointId());
            if (queue != null) {
                slots.forEach(slot -> sources.add(queue, slot));
            }
            return true;
        });
        return new Cursor(cursor.endpointId(), page.nextMsgId());
    }

    private Page pageAt(Cursor cursor, VpnState state) {
        EndpointState queue = state.endpoint(cursor.endpointId());
        if (queue == null) {
            return new Page(List.of(), Long.MAX_VALUE);
        }
        List<Long> msgIds = new ArrayList<>();
        long next = cursor.msgId();
        while (next <= lastMsgId && msgIds.size() < PAGE_SIZE) {
            next = queue.forEachPublished(next, next + PAGE_SIZE - 1, msgIds::add);
        }
        return new Page(
                msgIds.stream()
                        .filter(msgId -> queue.note(msgId).rootMsgId() != 0)
                        .sorted()
                        .toList(),
                next);
    }
}
