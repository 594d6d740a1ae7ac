package io.reprise.broker.engine.maintenance;

import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.log.Effect;
import java.util.List;

/** Forgets the least recently used publisher ids of a VPN that has more than its limit. */
public record PublisherEvictor(VpnCore core, long limit) implements BackgroundTask {
    private static final int BATCH = 500;
    private static final int MAX_BATCHES_PER_RUN = 1_000;

    /** A publisher's name has at most 300 characters. */
    private static final int MAX_EFFECT_BYTES = 1_210;

    @Override
    public void runOnce() {
        for (int batches = 0; batches < MAX_BATCHES_PER_RUN; batches++) {
            if (core.writeAndCount(BATCH * MAX_EFFECT_BYTES, this::evict)
                            .await()
                            .orThrow()
                            .messages()
                    == 0) {
                return;
            }
        }
    }

    private int evict(Draft draft) {
        // An id that this same commit uses is no longer among the oldest.
        List<String> idle = draft.state().excessPublishers(limit, BATCH).stream()
                .filter(id -> draft.highestSequence(id) < 0)
                .toList();
        idle.forEach(id -> draft.addEffect(new Effect.PublisherForgotten(id)));
        return idle.size();
    }
}
