package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.redo.EndpointRedo;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Keeps a redo from sending again what its consumers sent the first time. Thread-safe. */
record RepeatedSends(VpnCore core) {

    WorkUnit removeFrom(WorkUnit unit) {
        if (unit.publishes().isEmpty() || unit.acknowledgements().isEmpty()) {
            return unit;
        }
        List<Message> kept = new ArrayList<>();
        for (ConsumerTransaction transaction : ConsumerTransaction.allIn(core, unit)) {
            if (transaction.dropsSends()) {
                transaction.unit().discardUploads();
            } else {
                kept.addAll(transaction.unit().publishes());
            }
        }
        return kept.size() == unit.publishes().size() ? unit : unit.withPublishes(kept);
    }

    /**
     * Returns whether a send to this missing destination is redone work, which succeeded once and must not fail now: a reply whose
     * requester is long gone, or a send that will be dropped.
     *
     * @param replayedMsgId the replayed message that the sender's transaction is processing, or 0
     */
    boolean isRepeated(TopicName missing, long replayedMsgId) {
        return replayedMsgId != 0
                && core.directory().all().stream()
                        .flatMap(endpoint -> Stream.ofNullable(core.dispatch().endpoint(endpoint.id())))
                        .flatMap(endpoint -> EndpointRedo.of(endpoint).recoveryOf(replayedMsgId).stream())
                        .anyMatch(redo -> redo.dropsSends() || missing.isTemporaryDestination());
    }
}
