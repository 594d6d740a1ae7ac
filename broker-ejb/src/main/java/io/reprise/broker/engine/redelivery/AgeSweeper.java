package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.maintenance.BackgroundTask;
import io.reprise.broker.engine.state.EndpointState;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Deletes the messages that have been on a queue for longer than its {@code maxMsgAge} [LOG.md L19]. It leaves a queue alone during a
 * replay, whose copies have old ids. Used by one thread at a time.
 */
final class AgeSweeper implements BackgroundTask {

    private final VpnCore core;
    private final EndpointTurns turns;

    /** For each queue with a limit, a time before which none of its messages arrived. It spares a waiting queue all reads. */
    private final Map<Long, Long> earliestArrivalMillis = new HashMap<>();

    AgeSweeper(VpnCore core) {
        this.core = core;
        this.turns = new EndpointTurns(core.clock());
    }

    @Override
    public void runOnce() {
        turns.run(this::findDue);
    }

    @Override
    public boolean hasMore() {
        return turns.hasMore();
    }

    private void findDue() {
        earliestArrivalMillis.keySet().removeIf(id -> core.directory().byId(id) == null);
        for (EndpointConfig queue : core.directory().all()) {
            Duration limit = queue.settings().maxMsgAge();
            EndpointDispatch dispatch = limit.isZero() ? null : core.dispatch().endpoint(queue.id());
            if (dispatch != null && dispatch.storedSummary().messages() > 0 && !turns.has(queue.id())) {
                OldMessages old = new OldMessages(core, queue.id(), core.clock().millis() - limit.toMillis());
                turns.add(queue.id(), new QueueSweep(dispatch, old, limit));
            }
        }
    }

    private boolean hasAny(OldMessages old) {
        if (earliestArrivalMillis.getOrDefault(old.endpointId(), 0L) >= old.cutoffMillis()) {
            return false;
        }
        long firstMsgId = core.callOnCommitter(state -> {
            EndpointState queue = state.endpoint(old.endpointId());
            return queue == null || queue.replay().state().isRunning() ? 0 : queue.firstMsgId();
        });
        if (firstMsgId == 0) {
            return false;
        }
        long arrivalMillis = old.arrivalMillis(firstMsgId).orElse(0);
        earliestArrivalMillis.put(old.endpointId(), arrivalMillis);
        return arrivalMillis < old.cutoffMillis();
    }

    private final class QueueSweep implements EndpointTurns.Sweep {
        private final EndpointDispatch queue;
        private final OldMessages old;
        private final Duration limit;
        private List<Long> page = List.of();

        QueueSweep(EndpointDispatch queue, OldMessages old, Duration limit) {
            this.queue = queue;
            this.old = old;
            this.limit = limit;
        }

        @Override
        public int nextPage() {
            if (!page.isEmpty()) {
                page = old.after(page.get(page.size() - 1));
            } else if (hasAny(old)) {
                page = old.after(0);
            }
            deletePage();
            return page.size();
        }

        @Override
        public boolean isDone() {
            return page.isEmpty();
        }

        private void deletePage() {
            // Read the whole page first, because a failed read would leave messages reserved.
            List<AckRef> refs = page.stream()
                    .flatMap(msgId -> Stream.ofNullable(core.reader().slot(msgId)))
                    .map(slot -> queue.ref(slot.msgId(), slot.sizeBytes()))
                    .toList();
            List<AckRef> reserved =
                    refs.stream().filter(queue.reservations()::reserveIfCurrent).toList();
            if (!reserved.isEmpty()) {
                core.offer(new AgeRemoval(queue, reserved, limit, core.timeoutMillis()))
                        .await()
                        .orThrow();
            }
        }
    }
}
