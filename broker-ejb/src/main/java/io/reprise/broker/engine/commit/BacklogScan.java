package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.state.EndpointState;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Visits the messages that were published or moved to an endpoint, whatever their role in a replay. The visitor runs on the commit thread, in
 * slices between commits [LOG.md L56], so it may or may not see a message that comes or goes meanwhile. Blocks.
 */
public record BacklogScan(VpnCore core, long endpointId) {
    private static final int IDS_PER_SLICE = 1 << 14;

    /** Visits an inclusive range of ids, and returns the next id, or {@link Long#MAX_VALUE}. */
    private interface Slice {
        long visit(EndpointState endpoint, long fromMsgId, long throughMsgId);
    }

    public void forEachId(LongConsumer visitor) {
        scan((endpoint, from, through) -> endpoint.forEachPublished(from, through, visitor));
    }

    /** Visits the id and the original's id of each message that was retried, moved or copied here. */
    public void forEachAlias(BiConsumer<Long, Long> visitor) {
        scan((endpoint, from, through) -> endpoint.forEachAlias(from, through, visitor));
    }

    /** Returns the ids of the originals of those messages that a replay has set aside. */
    public Roaring64Bitmap setAsideRoots(LongPredicate chosen) {
        Roaring64Bitmap roots = new Roaring64Bitmap();
        scan((endpoint, from, through) -> endpoint.forEachAlias(from, through, (msgId, root) -> {
            if (endpoint.isSetAside(endpoint.generationOf(msgId)) && chosen.test(msgId)) {
                roots.addLong(root);
            }
        }));
        return roots;
    }

    private void scan(Slice slice) {
        long lastMsgId = core.summary().lastMsgId();
        for (long next = 0; next <= lastMsgId; ) {
            long from = next;
            next = core.callOnCommitter(state -> {
                EndpointState endpoint = state.endpoint(endpointId);
                return endpoint == null ? Long.MAX_VALUE : slice.visit(endpoint, from, from + IDS_PER_SLICE - 1);
            });
        }
    }
}
