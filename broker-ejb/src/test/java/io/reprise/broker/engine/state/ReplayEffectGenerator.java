package io.reprise.broker.engine.state;

import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.ReplayEnded;
import io.reprise.broker.engine.log.Effect.ReplayFed;
import io.reprise.broker.engine.log.Effect.ReplayJoined;
import io.reprise.broker.engine.log.Effect.ReplayStarted;
import io.reprise.broker.engine.log.ReplayScope;
import io.reprise.broker.model.replay.ReplayFailure;
import io.reprise.broker.model.replay.ReplayState;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Generates random replay effects (the changes that a commit, or log entry, records) that are valid for the current state of the
 * reference model.
 */
final class ReplayEffectGenerator {
    private final Random random;
    private final ReferenceVpnState vpn;

    ReplayEffectGenerator(Random random, ReferenceVpnState vpn) {
        this.random = random;
        this.vpn = vpn;
    }

    /**
     * Occasionally returns the effects that start a replay, which need an entry of their own. Otherwise returns none.
     */
    List<Effect> start() {
        List<Long> all = new ArrayList<>(vpn.endpoints.keySet());
        if (all.isEmpty() || !chance(0.06)) {
            return List.of();
        }
        long id = all.get(random.nextInt(all.size()));
        ReferenceVpnState.Endpoint endpoint = vpn.endpoint(id);
        List<Effect> effects = new ArrayList<>();
        if (endpoint.isReplaying()) {
            effects.add(new ReplayEnded(id, endpoint.replay.generation(), ReplayFailure.CANCELLED, vpn.lastTimeMillis));
        }
        TreeSet<Integer> emptied = new TreeSet<>(endpoint.generations);
        endpoint.parts().forEach(part -> part.copies.values().forEach(copy -> emptied.remove(copy.generation())));
        if (endpoint.isReplaying()) {
            emptied.remove(endpoint.replay.generation());
        }
        long from = (long) (random.nextDouble() * vpn.lastMsgId);
        long through = chance(0.7) ? vpn.lastMsgId : from + (long) (random.nextDouble() * (vpn.lastMsgId - from));
        effects.add(new ReplayStarted(
                id,
                endpoint.lastGeneration + 1,
                endpoint.lastGeneration + 2,
                vpn.lastMsgId + 1,
                List.copyOf(emptied),
                chance(0.3) ? "request " + random.nextInt(5) : "",
                from,
                through,
                random.nextInt(3),
                List.of("a/>"),
                vpn.lastTimeMillis,
                new ReplayScope(chance(0.2) ? "k = 1" : "", chance(0.4))));
        return effects;
    }

    /**
     * Returns the other replay effects (copying a batch, switching to live messages, and ending), which go at the end of an
     * entry.
     */
    List<Effect> steps() {
        List<Effect> effects = new ArrayList<>();
        vpn.endpoints.forEach((id, endpoint) -> {
            if (endpoint.replay.state().holdsBack() && chance(0.5)) {
                feed(id, endpoint, effects);
            } else if (endpoint.isReplaying() && chance(0.03)) {
                effects.add(new ReplayEnded(
                        id,
                        endpoint.replay.generation(),
                        chance(0.5) ? ReplayFailure.CANCELLED : ReplayFailure.MESSAGE_UNAVAILABLE,
                        vpn.lastTimeMillis));
            } else if (endpoint.replay.state() == ReplayState.PENDING_COMPLETE && isDone(endpoint)) {
                effects.add(new ReplayEnded(id, endpoint.replay.generation(), ReplayFailure.NONE, vpn.lastTimeMillis));
            }
        });
        return effects;
    }

    private static boolean isDone(ReferenceVpnState.Endpoint endpoint) {
        return endpoint.copies.values().stream().noneMatch(copy -> copy.generation() == endpoint.replay.generation());
    }

    private void feed(long id, ReferenceVpnState.Endpoint endpoint, List<Effect> effects) {
        EndpointReplay replay = endpoint.replay;
        long span = replay.throughMsgId() - replay.cursorMsgId();
        long cursor = chance(0.3) ? replay.throughMsgId() : replay.cursorMsgId() + (long) (random.nextDouble() * span);
        TreeMap<Long, Integer> found = new TreeMap<>();
        vpn.replayLog.subMap(replay.cursorMsgId(), false, cursor, true).forEach((msgId, logged) -> {
            if (chance(0.7) && !(replay.scope().keepsBacklog() && endpoint.setAside.copies.containsKey(msgId))) {
                found.put(msgId, logged.sizeBytes());
            }
        });
        boolean expires = chance(0.3);
        boolean sameLane = chance(0.5);
        effects.add(new ReplayFed(
                id,
                replay.generation(),
                cursor,
                found.keySet().stream().mapToLong(Long::longValue).toArray(),
                found.keySet().stream()
                        .mapToInt(msgId -> sameLane ? 4 : (int) (msgId % 3))
                        .toArray(),
                found.keySet().stream()
                        .mapToLong(msgId -> expires ? msgId % 2 * 1_000 : 0)
                        .toArray(),
                found.values().stream().mapToLong(Integer::longValue).sum(),
                vpn.lastTimeMillis));
        if (cursor == replay.throughMsgId()) {
            effects.add(new ReplayJoined(id, replay.generation()));
        }
    }

    private boolean chance(double probability) {
        return random.nextDouble() < probability;
    }
}
