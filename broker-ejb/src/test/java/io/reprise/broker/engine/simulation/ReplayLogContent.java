package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.replay.ReplayLogStatus;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks that the replay log holds exactly the logged messages, stays within its quota, and is trimmed by the broker
 * only when it is nearly full.
 */
final class ReplayLogContent {
    private ReplayLogContent() {}

    static void reconcile(World world) {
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
            for (ConfirmedMessage oldest : logged.subList(0, trimmed)) {
                if (neededBytes > World.REPLAY_LOG_BYTES) {
                    world.ledger.forceTrimThrough(oldest);
                } else {
                    world.ledger.trimThrough(oldest);
                }
                neededBytes -= Send.totalBytes(Stream.of(oldest.send()));
            }
        }
    }
}
