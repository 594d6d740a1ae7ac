package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.model.replay.ReplayLogStatus;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Checks that the replay log holds exactly the logged messages, stays within its quota, and is trimmed by the broker
 * only when it is nearly full.
 */
final class ReplayLogContent {
    /** The id of the first logged message of each commit. The quota trims whole commits [LOG.md L17]. */
    private final Set<Long> commitStarts = ConcurrentHashMap.newKeySet();

    void watch(InMemoryVpnStore store) {
        store.onAppend(entry -> EntryCodec.decode(entry.head()).messages().stream()
                .filter(MessageSlot::logged)
                .findFirst()
                .ifPresent(first -> commitStarts.add(first.msgId())));
    }

    void reconcile(World world) {
        ReplayLogStatus status = world.monitor().replayLog().status();
        List<ConfirmedMessage> logged = world.ledger.logged();
        int trimmed = logged.size() - (int) status.messages();
        Violation.check(
                trimmed >= 0 && status.usageBytes() <= World.REPLAY_LOG_BYTES,
                "replay log",
                "%s instead of %s",
                status,
                logged);
        if (trimmed > 0) {
            long neededBytes = Send.totalBytes(logged.stream().map(ConfirmedMessage::send)) + world.preparedBytes();
            Violation.check(
                    neededBytes > World.REPLAY_LOG_BYTES * 0.9, "replay log", "trimmed at %d bytes", neededBytes);
            boolean forced = neededBytes > World.REPLAY_LOG_BYTES;
            for (ConfirmedMessage oldest : logged.subList(0, trimmed)) {
                if (commitStarts.contains(oldest.msgId())) {
                    forced = neededBytes > World.REPLAY_LOG_BYTES;
                }
                if (forced) {
                    world.ledger.forceTrimThrough(oldest);
                } else {
                    world.ledger.trimThrough(oldest);
                }
                neededBytes -= Send.totalBytes(Stream.of(oldest.send()));
            }
        }
    }
}
