package io.reprise.broker.engine.simulation;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;

import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.replay.ConsumedPeriod;
import io.reprise.broker.model.replay.ReplayPreview;
import io.reprise.broker.model.replay.ReplayRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A replay of a consumed period selects exactly what the endpoint acknowledged in it, and counts what the log lacks. */
final class ConsumedSelection implements Invariant {
    private static final int EVERY_STEPS = 7;

    /**
     * A committed acknowledgement.
     *
     * @param recoveryTick when the recovery began that replayed the message; 0 for other deliveries
     * @param orderTick when its transaction began to commit
     * @param outputs what its transaction sent, if it was the first acknowledgement in that
     */
    record Ack(
            ConfirmedMessage sent,
            long timeMillis,
            long recoveryTick,
            long tick,
            long orderTick,
            List<Message> outputs) {
        boolean isBetween(long fromMillis, long toMillis) {
            long marginMillis = ConsumedPeriod.MARGIN.toMillis();
            return timeMillis >= fromMillis - marginMillis && timeMillis <= toMillis + marginMillis;
        }

        boolean isLostAfter(long pointTick) {
            return tick > pointTick && recoveryTick < pointTick;
        }
    }

    @Override
    public void checkIdle(World world) {
        int step = world.ledger.step();
        for (EndpointLedger endpoint : world.ledger.endpoints()) {
            if (step % EVERY_STEPS == 0 && !endpoint.acks.isEmpty()) {
                int first = step / EVERY_STEPS % endpoint.acks.size();
                check(
                        world,
                        endpoint,
                        endpoint.acks.get(first / 2).timeMillis(),
                        endpoint.acks.get(first).timeMillis());
            }
        }
    }

    private static void check(World world, EndpointLedger endpoint, long fromMillis, long toMillis) {
        Set<ConfirmedMessage> consumed = endpoint.acks.stream()
                .filter(ack -> ack.isBetween(fromMillis, toMillis))
                .map(Ack::sent)
                .collect(Collectors.toSet());
        List<ConfirmedMessage> logged =
                world.ledger.logged().stream().filter(consumed::contains).toList();
        List<ConfirmedMessage> replayed = new ArrayList<>(logged);
        endpoint.allCopies().stream().filter(copy -> !copy.replayed).forEach(kept -> replayed.remove(kept.sent));
        ConsumedPeriod period = new ConsumedPeriod(
                Optional.of(Instant.ofEpochMilli(fromMillis)), Optional.of(Instant.ofEpochMilli(toMillis)), false);

        ReplayPreview dryRun = world.deployment
                .owner()
                .replay()
                .preview(MANAGEMENT, endpoint.kind(), endpoint.name, ReplayRequest.consumedIn(period));

        boolean hasSameBounds = logged.isEmpty()
                || (dryRun.range().firstMsgId() == logged.get(0).msgId()
                        && dryRun.range().lastMsgId()
                                == logged.get(logged.size() - 1).msgId());
        Violation.check(
                hasSameBounds
                        && dryRun.matchingMsgs() == replayed.size()
                        && dryRun.missingMsgs() == consumed.size() - logged.size()
                        && dryRun.unrecordedBeforeMillis() == 0,
                "consumed messages",
                "%s, but %s acknowledged %s, of which the log has %s",
                dryRun,
                endpoint.name,
                consumed,
                logged);
    }
}
