package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.client.ClientTally;
import io.reprise.broker.engine.commit.EncodedMessage;
import io.reprise.broker.engine.commit.SubjectHeads;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.live.LiveStore;
import io.reprise.broker.engine.live.LiveStore.DirectSnapshot;
import io.reprise.broker.engine.live.LiveStore.Ready;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.PromotionPolicy;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.PendingOutcome;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.IntConsumer;

/** Submits the live engine's log operations to the committer. Thread-safe. */
final class LiveOperations implements LiveStore {
    private final VpnCore core;
    private final Acceptance acceptance;
    private final UndecidedSubjects undecided;
    private final SnapshotWriter writer;
    private final DelayedPublisher delayed;

    LiveOperations(VpnCore core, Acceptance acceptance, UndecidedSubjects undecided, Executor background) {
        this.core = core;
        this.acceptance = acceptance;
        this.undecided = undecided;
        this.delayed = new DelayedPublisher(core, background);
        this.writer = new SnapshotWriter(core.intake(), core.store(), background, core.timeoutMillis());
    }

    @Override
    public Ready ready(List<DirectSnapshot> snapshots) {
        return writer.ready(snapshots);
    }

    @Override
    public PendingOutcome delete(String subject) {
        return core.count(
                0,
                draft ->
                        draft.subjects().removeSnapshot(draft.subjects().head(subject), Removal.PURGED, draft) ? 1 : 0);
    }

    @Override
    public PendingOutcome expireSnapshots(Map<String, Long> msgIdsBySubject) {
        return core.count(0, draft -> {
            int removed = 0;
            for (Map.Entry<String, Long> expired : msgIdsBySubject.entrySet()) {
                SubjectHeads.Head head = draft.subjects().head(expired.getKey());
                if (head.snapshotMsgId() == expired.getValue()
                        && draft.subjects().removeSnapshot(head, Removal.EXPIRED, draft)) {
                    removed++;
                }
            }
            return removed;
        });
    }

    @Override
    public void publishDelayed(List<Long> msgIds, IntConsumer done) {
        delayed.publish(msgIds, done);
    }

    @Override
    public void promote(Message direct, ClientTally client) {
        if (!isAttracted(direct)) {
            return;
        }
        boolean waits = core.directory().vpn().settings().promotionPolicy() == PromotionPolicy.BACKPRESSURE;
        if (!waits && !core.intake().mayPromote()) {
            // Discard before encoding, so that a flood of direct messages stays cheap for its publishers.
            core.counters().promotionDiscards.increment();
            client.promotionDiscarded();
            return;
        }
        EncodedMessage encoded = EncodedMessage.of(direct);
        PromoteOperation promote =
                new PromoteOperation(encoded, core.counters(), client, acceptance, core.timeoutMillis());
        long maxMessageBytes = core.store().maxRowBytes() / 2;
        if (encoded.entryBytes() > maxMessageBytes) {
            promote.settle(new Rejected(
                    ErrorCode.MESSAGE_TOO_BIG, encoded.entryBytes() + " B, at most " + maxMessageBytes + " B"));
            return;
        }
        core.intake().offerPromoted(promote, waits ? core.timeoutMillis() : 0);
    }

    @Override
    public boolean follow(Message direct, Runnable then, Runnable lost) {
        String subject = direct.topic().text();
        if (!undecided.contains(subject)) {
            return false;
        }
        undecided.add(subject);
        FollowOperation follow = new FollowOperation(
                direct, () -> inTurn(subject, then), () -> inTurn(subject, lost), acceptance, core.timeoutMillis());
        core.intake().offer(follow, 0);
        return true;
    }

    /** Removes the subject only after the action, so that the next direct message cannot overtake this one. */
    private void inTurn(String subject, Runnable then) {
        try {
            then.run();
        } finally {
            undecided.remove(subject);
        }
    }

    @Override
    public long promotedMsgs() {
        return core.counters().promoted.sum();
    }

    @Override
    public long promotionDiscards() {
        return core.counters().promotionDiscards.sum();
    }

    private boolean isAttracted(Message direct) {
        for (long id : core.routing().match(direct.topic()).toArray()) {
            EndpointConfig endpoint = core.directory().byId(id);
            if (endpoint != null && endpoint.takesDirect()) {
                return true;
            }
        }
        return false;
    }
}
