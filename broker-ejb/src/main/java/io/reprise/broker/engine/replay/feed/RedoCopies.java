package io.reprise.broker.engine.replay.feed;

import io.reprise.broker.engine.commit.AdmissionCheck;
import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.PartitionKey;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.EndpointReplay;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Adds copies of messages that a consumer has had before. They do not expire, are not delayed, and no key replaces them [LOG.md L45]. Used
 * only by the committer thread.
 */
record RedoCopies(EndpointConfig endpoint, EndpointReplay replay, Draft draft) {

    void add(ReplayBatch batch, ReplayBatch.Redone redone) {

        List<MessageSlot> copies = new ArrayList<>();
        TreeSet<Long> skipped = new TreeSet<>(redone.lostMsgIds());
        for (MessageSlot message : batch.messages()) {
            if (draft.state().keys().isErased(message.msgId())) {
                skipped.add(message.msgId());
            } else {
                copies.add(message);
            }
        }
        if (!skipped.isEmpty()) {
            draft.addEffect(new Effect.ReplaySkipped(
                    endpoint.id(), replay.generation(), skipped.first(), skipped.last(), skipped.size()));
        }
        draft.addReplayBatch(new Effect.ReplayFed(
                endpoint.id(),
                replay.generation(),
                batch.throughMsgId(),
                copies.stream().mapToLong(MessageSlot::msgId).toArray(),
                copies.stream().mapToInt(this::lane).toArray(),
                new long[copies.size()],
                copies.stream().mapToLong(MessageSlot::sizeBytes).sum(),
                draft.timeMillis()));
        draft.addEffect(new Effect.RedoAdvanced(endpoint.id(), replay.generation(), redone.fedOrder()));
        if (endpoint.ordersGroups() && !replay.scope().isSerial()) {
            copies.stream()
                    .filter(copy -> copy.keys().group() != 0)
                    .forEach(copy -> draft.addEffect(new Effect.Grouped(
                            endpoint.id(),
                            replay.generation(),
                            copy.msgId(),
                            copy.keys().group())));
        }
    }

    private int lane(MessageSlot message) {
        int partition = PartitionKey.on(endpoint, message.keys().groupHashOr((int) message.msgId()), 0);
        return AdmissionCheck.placementUntil(endpoint, partition, message.priority(), 0, draft.nowMillis())
                .lane();
    }
}
