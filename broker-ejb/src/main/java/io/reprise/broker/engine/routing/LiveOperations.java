package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.client.ClientCounters;
import io.reprise.broker.engine.commit.EncodedMessage;
import io.reprise.broker.engine.commit.SubjectHeads;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.live.LiveStore;
import io.reprise.broker.engine.live.LiveStore.DirectSnapshot;
import io.reprise.broker.engine.live.LiveStore.PreparedSnapshots;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.PromotionPolicy;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.ArrivedMessage;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.IntConsumer;

/** Submits the database writes for direct and retained messages to the VPN's commit thread. Thread-safe. */
final class LiveOperations implements LiveStore {
    private final VpnCore core;
    private final PublishAcceptor acceptor;
    private final UndecidedSubjects undecided;
    private final SnapshotWriter writer;
    private final DelayedPublisher delayed;

    LiveOperations(VpnCore core, PublishAcceptor acceptor, UndecidedSubjects undecided, Executor background) {
        this.core = core;
        this.acceptor = acceptor;
        this.undecided = undecided;
        this.delayed = new DelayedPublisher(core, background);
        this.writer = new SnapshotWriter(core, background);
    }

    @Override
    public PreparedSnapshots prepare(List<DirectSnapshot> snapshots) {
        return writer.prepare(snapshots);
    }

    @Override
    public PendingOutcome delete(String subject) {
        return core.writeAndCount(
                0,
                draft ->
                        draft.subjects().removeSnapshot(draft.subjects().head(subject), Removal.PURGED, draft) ? 1 : 0);
    }

    @Override
    public PendingOutcome expireSnapshots(Map<String, Long> msgIdsBySubject) {
        return core.writeAndCount(0, draft -> {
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
    public void promote(Message direct, ClientCounters client) {
        if (!matchesAnyEndpoint(direct)) {
            return;
        }
        boolean mayBlock = core.directory().vpn().settings().promotionPolicy() == PromotionPolicy.BACKPRESSURE;
        if (!mayBlock && !core.intake().mayPromote()) {
            // Discard before encoding, so that a flood of direct messages stays cheap for its publishers.
            core.counters().promotionDiscards.increment();
            client.promotionDiscarded();
            return;
        }
        EncodedMessage encoded = EncodedMessage.of(direct);
        PromoteOperation promote =
                new PromoteOperation(encoded, core.counters(), client, acceptor, core.timeoutMillis());
        long maxMessageBytes = core.store().maxRowBytes() / 2;
        if (encoded.entryBytes() > maxMessageBytes) {
            promote.settle(new Rejected(
                    ErrorCode.MESSAGE_TOO_BIG, encoded.entryBytes() + " B, at most " + maxMessageBytes + " B"));
            return;
        }
        core.intake().offerPromoted(promote, mayBlock ? core.timeoutMillis() : 0);
    }

    @Override
    public boolean deferBehindGuaranteed(Message direct, Runnable onReady, Runnable onLost) {
        String subject = direct.topic().text();
        if (!undecided.contains(subject)) {
            return false;
        }
        undecided.add(subject);
        DirectOrderingOperation ordering = new DirectOrderingOperation(
                direct,
                () -> runInOrder(subject, onReady),
                () -> runInOrder(subject, onLost),
                acceptor,
                core.timeoutMillis());
        core.intake().offer(ordering, 0);
        return true;
    }

    /** Marks the topic as clear only after the action, so that the next direct message cannot overtake this one. */
    private void runInOrder(String subject, Runnable action) {
        try {
            action.run();
        } finally {
            undecided.remove(subject);
        }
    }

    @Override
    public long storedSnapshotBytes() {
        return core.summary().snapshotBytes();
    }

    @Override
    public long promotedMsgs() {
        return core.counters().promoted.sum();
    }

    @Override
    public long promotionDiscards() {
        return core.counters().promotionDiscards.sum();
    }

    private boolean matchesAnyEndpoint(Message direct) {
        long[] routed =
                core.directory().route(new ArrivedMessage(direct, core.clock().millis()), core.routing());
        for (long id : routed == null ? core.routing().match(direct.topic()).toArray() : routed) {
            EndpointConfig endpoint = core.directory().byId(id);
            if (endpoint != null && endpoint.acceptsDirect()) {
                return true;
            }
        }
        return false;
    }
}
