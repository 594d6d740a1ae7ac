package io.reprise.broker.engine.replay.recovery;

import io.reprise.broker.engine.commit.BacklogScan;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Alias;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.redelivery.RemoveOperation;
import io.reprise.broker.engine.replay.point.ConsumedMessages;
import io.reprise.broker.engine.replay.point.StoredPoint;
import io.reprise.broker.engine.state.EndpointState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.longlong.LongIterator;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Deletes the dead letters that an earlier attempt has left of an endpoint's consumed messages, also if they have been retried. The
 * recovery redoes those messages, or the backup has their work, so they would be processed twice. Blocks on the database.
 */
record EarlierAttempts(VpnCore core, StoredPoint point, long endpointId, ConsumedMessages consumed) {

    private static final int MESSAGES_PER_COMMIT = 1_000;

    void delete() {
        List<Long> holderIds = core.callOnCommitter(state -> state.endpoints().stream()
                .filter(holder -> holder.publishedMessages() > 0)
                .map(EndpointState::id)
                .toList());
        holderIds.forEach(holderId -> {
            Roaring64Bitmap msgIds = new Roaring64Bitmap();
            new BacklogScan(core, holderId).forEachAlias((msgId, root) -> {
                if (isCandidate(msgId, root)) {
                    msgIds.addLong(msgId);
                }
            });
            EndpointDispatch holder = core.dispatch().endpoint(holderId);
            for (LongIterator ids = msgIds.getLongIterator(); holder != null && ids.hasNext(); ) {
                remove(holder, nextPage(holder, ids));
            }
        });
    }

    /** If the log lacks a consumed message, its dead letter is the only way to redo it. */
    private boolean isCandidate(long msgId, long rootMsgId) {
        return consumed.logged().contains(rootMsgId)
                || (msgId > point.lastMsgId()
                        && rootMsgId <= point.lastMsgId()
                        && consumed.unrecordedBeforeMillis() == 0
                        && !consumed.all().contains(rootMsgId));
    }

    private List<AckRef> nextPage(EndpointDispatch holder, LongIterator ids) {
        List<AckRef> page = new ArrayList<>();
        while (ids.hasNext() && page.size() < MESSAGES_PER_COMMIT) {
            MessageSlot slot = core.reader().slot(ids.next());
            if (slot != null && repeatsWork(slot.alias())) {
                page.add(holder.ref(slot.msgId(), slot.sizeBytes()));
            }
        }
        return page;
    }

    private boolean repeatsWork(@Nullable Alias alias) {
        return alias != null
                && alias.firstDeath() != null
                && (alias.sourceId() == endpointId || alias.earlierSourceIds().contains(endpointId))
                && (consumed.logged().contains(alias.rootMsgId()) || alias.recoveryCommitNo() > point.commitNo());
    }

    private void remove(EndpointDispatch holder, List<AckRef> refs) {
        core.awaitLoaded(holder.config().id());
        List<AckRef> reserved =
                refs.stream().filter(holder.reservations()::reserveIfCurrent).toList();
        core.offer(new RemoveOperation(holder, reserved, Effect.Removal.PURGED, core.timeoutMillis()))
                .await()
                .orThrow();
    }
}
