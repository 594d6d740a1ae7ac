package io.reprise.broker.web.receive;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.Outcome;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Executes one settlement request. The accepted messages are acknowledged first, together and durably. If that fails,
 * no message is settled. Failures and rejections are also stored before the response is sent. Not thread-safe.
 */
final class SettleOperation {
    private final VpnSpi vpn;
    private final HttpConsumer consumer;
    private final UnsettledMessages unsettled;
    private final Map<Settlement, List<UnsettledMessage>> messagesBySettlement = new EnumMap<>(Settlement.class);

    SettleOperation(VpnSpi vpn, HttpConsumer consumer) {
        this.vpn = vpn;
        this.consumer = consumer;
        this.unsettled = consumer.unsettled();
    }

    /**
     * Returns the result for each token. Throws if the acknowledgement was rejected, in which case all messages remain
     * unsettled, and OUTCOME_UNKNOWN if the result for some is unknown.
     */
    Map<String, Settlement> run(SettleRequest request) {
        request.settlements()
                .forEach((token, settlement) -> unsettled
                        .beginSettling(token)
                        .ifPresent(message -> messagesFor(settlement).add(message)));
        boolean done = false;
        try {
            accept(messagesFor(Settlement.ACCEPTED));
            done = true;
        } finally {
            if (!done) {
                unsettled.cancelSettling(messagesBySettlement.values().stream()
                        .flatMap(List::stream)
                        .toList());
            }
        }
        messagesFor(Settlement.RELEASED).forEach(message -> {
            consumer.settle(message, Outcome.RELEASE);
            unsettled.finishSettling(message, Settlement.RELEASED);
        });
        settleFailedAndRejected();
        Map<String, Settlement> outcomes = new LinkedHashMap<>();
        request.settlements().keySet().forEach(token -> outcomes.put(token, unsettled.outcome(token)));
        return outcomes;
    }

    private List<UnsettledMessage> messagesFor(Settlement settlement) {
        return messagesBySettlement.computeIfAbsent(settlement, key -> new ArrayList<>());
    }

    private void accept(List<UnsettledMessage> messages) {
        if (messages.isEmpty()) {
            return;
        }
        WorkUnit unit = new WorkUnit();
        messages.forEach(message -> unit.acknowledge(message.delivery()));
        CommitOutcome outcome = vpn.commit(unit);
        if (outcome instanceof CommitOutcome.Unknown unknown) {
            messages.forEach(message -> unsettled.finishSettling(message, Settlement.UNKNOWN));
            throw new BrokerException(ErrorCode.OUTCOME_UNKNOWN, unknown.text());
        }
        outcome.orThrow();
        messages.forEach(message -> unsettled.finishSettling(message, Settlement.ACCEPTED));
    }

    /**
     * Settles the failed and rejected messages. All are submitted before waiting for the first. Once one is not stored,
     * the rest are reported as unknown without waiting, because the same cause is likely to affect them.
     */
    private void settleFailedAndRejected() {
        Map<UnsettledMessage, PendingOutcome> pending = new LinkedHashMap<>();
        messagesFor(Settlement.FAILED).forEach(message -> pending.put(message, consumer.settle(message, Outcome.FAIL)));
        messagesFor(Settlement.REJECTED)
                .forEach(message -> pending.put(message, consumer.settle(message, Outcome.REJECT)));
        CommitOutcome last = new CommitOutcome.Stored(0, 0);
        for (Map.Entry<UnsettledMessage, PendingOutcome> entry : pending.entrySet()) {
            if (last instanceof CommitOutcome.Stored) {
                last = entry.getValue().await();
                unsettled.finishSettling(entry.getKey(), toSettlement(entry.getKey(), last));
            } else {
                unsettled.finishSettling(entry.getKey(), Settlement.UNKNOWN);
            }
        }
        if (pending.keySet().stream().anyMatch(message -> unsettled.outcome(message.token()) == Settlement.UNKNOWN)) {
            throw new BrokerException(
                    ErrorCode.OUTCOME_UNKNOWN, "cannot confirm that the attempts were counted: " + last);
        }
    }

    /**
     * Maps a commit outcome to the reported result. A message whose attempt could not be counted is still redelivered,
     * and is reported as released. A rejected message that was not dead-lettered is reported as failed.
     */
    private Settlement toSettlement(UnsettledMessage message, CommitOutcome outcome) {
        if (outcome instanceof CommitOutcome.Stored stored) {
            boolean deadLettered = messagesFor(Settlement.REJECTED).contains(message) && stored.messages() > 0;
            return deadLettered ? Settlement.REJECTED : Settlement.FAILED;
        }
        return outcome instanceof CommitOutcome.Unknown ? Settlement.UNKNOWN : Settlement.RELEASED;
    }
}
