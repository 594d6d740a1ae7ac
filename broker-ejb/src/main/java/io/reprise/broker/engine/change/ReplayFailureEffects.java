package io.reprise.broker.engine.change;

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
    public static List<Effect> logModified(VpnState state, long throughMsgId, long nowMillis) {
        List<Effect> effects = new ArrayList<>();
        for (EndpointState endpoint : state.endpoints()) {
            EndpointReplay replay = endpoint.replay();
            boolean needsTrimmedMessages = replay.cursorMsgId() < Math.min(throughMsgId, replay.throughMsgId());
            if (replay.state().holdsBack() && needsTrimmedMessages) {
                effects.add(failReplay(endpoint, ReplayFailure.LOG_MODIFIED, nowMillis));
            }
        }
        return effects;
    }

    /**
     * Returns the effect that fails the replay of a topic endpoint whose topic changes; empty if no replay is running.
     */
    public static List<Effect> topicModified(@Nullable EndpointState endpoint, long nowMillis) {
        return endpoint == null || !endpoint.replay().state().isRunning()
                ? List.of()
                : List.of(failReplay(endpoint, ReplayFailure.TOPIC_MODIFIED, nowMillis));
    }

    private static Effect failReplay(EndpointState endpoint, ReplayFailure failure, long nowMillis) {
        return new ReplayEnded(endpoint.id(), endpoint.replay().generation(), failure, nowMillis);
    }
}
