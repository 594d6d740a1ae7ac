package io.reprise.broker.web.receive;

import io.reprise.broker.model.consumer.Outcome;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.VpnSpi;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Executes one settlement request. The accepted messages are acknowledged first, together and durably. If that fails,
 * no message is settled. Failures and rejections are also stored before the response is sent. Not thread-safe.
 */
final class SettleWork {
    private final VpnSpi vpn;
    private final HttpConsumer consumer;
    private final HeldMessages held;
    private final Map<Settlement, List<Held>> wanted = new EnumMap<>(Settlement.class);

    SettleWork(VpnSpi vpn, HttpConsumer consumer) {
        this.vpn = vpn;
        this.consumer = consumer;
        this.held = consumer.held();
    }

    /**
     * Settles the messages.
     *
     * @return the result for each token
     * @throws BrokerException if the acknowledgement was rejected, in which case all messages remain unsettled;
     *     OUTCOME_UNKNOWN if the result for some messages is unknown
     */
    Map<String, Settlement> run(SettleOrder order) {
        order.wanted()
                .forEach((token, settlement) ->
                        held.begin(token).ifPresent(begun -> wanted(settlement).add(begun)));
        boolean done = false;
        try {
            accept(wanted(Settlement.ACCEPTED));
            done = true;
        } finally {
            if (!done) {
                held.undo(wanted.values().stream().flatMap(List::stream).toList());
            }
        }
        wanted(Settlement.RELEASED).forEach(message -> {
            consumer.settle(message, Outcome.RELEASE);
            held.end(message, Settlement.RELEASED);
        });
        fail();
        Map<String, Settlement> outcomes = new LinkedHashMap<>();
        order.wanted().keySet().forEach(token -> outcomes.put(token, held.outcome(token)));
        return outcomes;
    }

    private List<Held> wanted(Settlement settlement) {
        return wanted.computeIfAbsent(settlement, key -> new ArrayList<>());
    }

    private void accept(List<Held> accepting) {
        if (accepting.isEmpty()) {
            return;
        }
        WorkUnit unit = new WorkUnit();
        accepting.forEach(message -> unit.acknowledge(message.delivery()));
        CommitOutcome outcome = vpn.commit(unit);
        if (outcome instanceof CommitOutcome.Unknown unknown) {
            accepting.forEach(message -> held.end(message, Settlement.UNKNOWN));
            throw new BrokerException(ErrorCode.OUTCOME_UNKNOWN, unknown.text());
        }
        outcome.orThrow();
        accepting.forEach(message -> held.end(message, Settlement.ACCEPTED));
    }

    /**
     * Settles the failed and rejected messages. All are submitted before waiting for the first. Once one is not stored,
     * the rest are reported as unknown without waiting, because the same cause is likely to affect them.
     */
    private void fail() {
        Map<Held, PendingOutcome> pending = new LinkedHashMap<>();
        wanted(Settlement.FAILED).forEach(message -> pending.put(message, consumer.settle(message, Outcome.FAIL)));
        wanted(Settlement.REJECTED).forEach(message -> pending.put(message, consumer.settle(message, Outcome.REJECT)));
        CommitOutcome last = new CommitOutcome.Stored(0, 0);
        for (Map.Entry<Held, PendingOutcome> each : pending.entrySet()) {
            if (last instanceof CommitOutcome.Stored) {
                last = each.getValue().await();
                held.end(each.getKey(), ending(each.getKey(), last));
            } else {
                held.end(each.getKey(), Settlement.UNKNOWN);
            }
        }
        if (pending.keySet().stream().anyMatch(message -> held.outcome(message.token()) == Settlement.UNKNOWN)) {
            throw new BrokerException(
                    ErrorCode.OUTCOME_UNKNOWN, "cannot confirm that the attempts were counted: " + last);
        }
    }

    /**
     * Maps a commit outcome to the reported result. A message whose attempt could not be counted is still redelivered,
     * and is reported as released. A rejected message that was not dead-lettered is reported as failed.
     */
    private Settlement ending(Held message, CommitOutcome outcome) {
        if (outcome instanceof CommitOutcome.Stored stored) {
            boolean died = wanted(Settlement.REJECTED).contains(message) && stored.messages() > 0;
            return died ? Settlement.REJECTED : Settlement.FAILED;
        }
        return outcome instanceof CommitOutcome.Unknown ? Settlement.UNKNOWN : Settlement.RELEASED;
    }
}
