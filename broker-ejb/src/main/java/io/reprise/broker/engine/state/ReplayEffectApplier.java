package io.reprise.broker.engine.state;

import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.ReplayEnded;
import io.reprise.broker.engine.log.Effect.ReplayFed;
import io.reprise.broker.engine.log.Effect.ReplayJoined;
import io.reprise.broker.engine.log.Effect.ReplaySkipped;
import io.reprise.broker.engine.log.Effect.ReplayStarted;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Applies the steps of replays that the log records to endpoints [LOG.md L21-L23], and changes nothing else. */
final class ReplayEffectApplier {
    private ReplayEffectApplier() {}

    /**
     * @param lastMsgId the last id that was assigned up to this commit
     * @param onCopied receives the id of each message that was copied
     * @param onDropped receives each dropped backlog
     */
    static void apply(
            Effect effect,
            Map<Long, EndpointState> endpoints,
            long lastMsgId,
            long commitNo,
            LongConsumer onCopied,
            Consumer<Backlog> onDropped) {
        if (effect instanceof ReplayStarted started) {
            EndpointState endpoint = endpoints.get(started.endpointId());
            if (endpoint != null) {
                endpoint.startReplay(started, commitNo);
            }
        } else if (effect instanceof ReplayFed fed) {
            EndpointState endpoint = findReplaying(endpoints, fed.endpointId(), fed.generation());
            if (endpoint != null) {
                endpoint.addCopies(fed, commitNo);
                for (long msgId : fed.msgIds()) {
                    onCopied.accept(msgId);
                }
            }
        } else if (effect instanceof Effect.RedoAdvanced advanced) {
            EndpointState endpoint = findReplaying(endpoints, advanced.endpointId(), advanced.generation());
            if (endpoint != null) {
                endpoint.advanceRedo(advanced.fedOrder(), commitNo);
            }
        } else if (effect instanceof ReplaySkipped skipped) {
            EndpointState endpoint = findReplaying(endpoints, skipped.endpointId(), skipped.generation());
            if (endpoint != null) {
                endpoint.addSkipped(skipped.messages(), commitNo);
            }
        } else if (effect instanceof Effect.ReplayUnconsumed counts) {
            EndpointState endpoint = findReplaying(endpoints, counts.endpointId(), counts.generation());
            if (endpoint != null) {
                endpoint.addUnconsumed(counts, commitNo);
            }
        } else if (effect instanceof Effect.ReplayDiscarded discarded) {
            EndpointState endpoint = findReplaying(endpoints, discarded.endpointId(), discarded.generation());
            if (endpoint != null) {
                endpoint.addDiscarded(discarded.messages(), commitNo);
            }
        } else if (effect instanceof ReplayJoined joined) {
            EndpointState endpoint = findReplaying(endpoints, joined.endpointId(), joined.generation());
            if (endpoint != null) {
                endpoint.joinReplay(lastMsgId, commitNo);
            }
        } else if (effect instanceof ReplayEnded ended) {
            EndpointState endpoint = findReplaying(endpoints, ended.endpointId(), ended.generation());
            if (endpoint != null) {
                endpoint.endReplay(ended, lastMsgId, commitNo).forEach(onDropped);
            }
        }
    }

    /** Returns the endpoint if this generation is its latest replay, otherwise null. */
    private static @Nullable EndpointState findReplaying(
            Map<Long, EndpointState> endpoints, long endpointId, int generation) {
        EndpointState endpoint = endpoints.get(endpointId);
        return endpoint != null && endpoint.replay().generation() == generation ? endpoint : null;
    }
}
