package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.order.FreeMessages;
import io.reprise.broker.engine.deliver.order.IdIndex;
import io.reprise.broker.engine.log.Lanes;
import io.reprise.broker.model.message.Message;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** One browser's use of the {@link IdIndex}. A browser also sees messages in flight or delayed. Thread-safe. */
public final class IdSearch {
    private final DispatchMonitor monitor;
    private final long[] hashes;

    /** The index when the search began. If a replay replaces it, this browser has not seen the new index's first messages. */
    private final IdIndex original;

    private boolean indexedAll = true;

    IdSearch(DispatchMonitor monitor, Set<String> ids) {
        this.monitor = monitor;
        this.hashes = IdIndex.hashes(ids);
        this.original = monitor.messages().free().index();
    }

    /** Returns the message up to which {@link #hits} is complete for a priority. */
    public long indexedTo(int priority) {
        synchronized (monitor) {
            return index().allIndexedTo(priority);
        }
    }

    /** Returns the first indexed messages in a range that may match. */
    public List<Long> hits(int priority, long afterMsgId, long lastMsgId, int max) {
        synchronized (monitor) {
            return LongStream.iterate(
                            index().nextHit(hashes, priority, afterMsgId),
                            msgId -> msgId != FreeMessages.NONE && msgId <= lastMsgId,
                            msgId -> index().nextHit(hashes, priority, msgId))
                    .limit(max)
                    .boxed()
                    .toList();
        }
    }

    /** Whether the message is known not to match. */
    public boolean excludes(long msgId) {
        synchronized (monitor) {
            return index().excludes(hashes, msgId);
        }
    }

    /** Must be called for each message that the browser visits, in order. The message is null if excluded or unreadable. */
    public void visited(int lane, long msgId, @Nullable Message message) {
        synchronized (monitor) {
            indexedAll = indexedAll
                    && index() == original
                    && !monitor.loader().isLoading()
                    && (message == null || monitor.messages().index(lane, msgId, message));
            if (indexedAll) {
                original.markAllIndexedTo(Lanes.priority(lane), msgId);
            }
        }
    }

    private IdIndex index() {
        return monitor.messages().free().index();
    }
}
