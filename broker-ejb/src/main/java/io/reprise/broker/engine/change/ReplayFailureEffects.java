package io.reprise.broker.engine.change;

import io.reprise.broker.engine.commit.LastValues;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.ReplayEnded;
import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.replay.ReplayFailure;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates the log records (effects) that fail the replays which a configuration change invalidates. They are stored in
 * the same commit as the change [LOG.md L6]. Used only by the committer thread.
 */
public final class ReplayFailureEffects {
    private ReplayFailureEffects() {}

    /** Returns the effects that fail the replays which still need messages up to {@code throughMsgId}. */
    public static List<Effect> logModified(
            VpnState state, EndpointDirectory directory, long throughMsgId, long nowMillis) {
        List<Effect> effects = new ArrayList<>();
        for (EndpointState endpoint : state.endpoints()) {
            EndpointReplay replay = endpoint.replay();
            boolean needsTrimmedMessages = replay.cursorMsgId() < Math.min(throughMsgId, replay.throughMsgId());
            if (replay.state().holdsBack() && needsTrimmedMessages) {
                effects.addAll(
                        failReplay(endpoint, directory.byId(endpoint.id()), ReplayFailure.LOG_MODIFIED, nowMillis));
            }
        }
        return effects;
    }

    /**
     * Returns the effect that fails the replay of a topic endpoint whose topic changes; empty if no replay is running.
     */
    public static List<Effect> topicModified(@Nullable EndpointState endpoint, EndpointConfig config, long nowMillis) {
        return endpoint == null || !endpoint.replay().state().isRunning()
                ? List.of()
                : failReplay(endpoint, config, ReplayFailure.TOPIC_MODIFIED, nowMillis);
    }

    private static List<Effect> failReplay(
            EndpointState endpoint, @Nullable EndpointConfig config, ReplayFailure failure, long nowMillis) {
        List<Effect> effects = new ArrayList<>();
        if (config != null && config.settings().isLastValueQueue()) {
            for (AckRef old : LastValues.superseded(endpoint)) {
                effects.add(new Effect.Removed(
                        old.endpointId(),
                        old.generation(),
                        Effect.Removal.REPLACED,
                        new long[] {old.msgId()},
                        old.sizeBytes()));
            }
        }
        effects.add(new ReplayEnded(endpoint.id(), endpoint.replay().generation(), failure, nowMillis));
        return effects;
    }
}
