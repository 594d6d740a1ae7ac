package io.reprise.broker.engine.deliver;

import io.reprise.broker.model.management.MessageState;
import java.util.List;
import java.util.Optional;

/**
 * The evidence that an endpoint's consumers are failing, at one moment.
 *
 * @param suspect a message that keeps failing
 * @param failuresInARow the failures since the last acknowledgement, if they involve several messages; otherwise 0
 * @param lastFailureMillis when the last of them happened
 * @param crashingMsgId a message with which many connections were lost; 0 if there is none
 * @param onlyWebhooks whether there are consumers, and all are webhooks
 * @param webhookOutage why no consumer can post messages; empty unless all are webhooks that are down
 */
public record ConsumerTrouble(
        Optional<Suspect> suspect,
        long failuresInARow,
        long lastFailureMillis,
        long crashingMsgId,
        boolean onlyWebhooks,
        String webhookOutage) {
    /** Fewer failures in a row are ordinary retries. */
    public static final int MIN_FAILURES = 3;

    /**
     * @param failsAlone whether its latest attempts were the only ones that ended
     * @param holdsUpKey whether a message with the same group or partition key waits for it
     */
    public record Suspect(long msgId, int attempts, MessageState state, boolean failsAlone, boolean holdsUpKey) {}

    /** Requires the monitor. */
    static ConsumerTrouble of(DispatchMonitor monitor) {
        FailureStreak streak = monitor.streak();
        List<EngineFlow> flows = monitor.flows().all();
        List<String> outages =
                flows.stream().flatMap(flow -> flow.webhookOutage().stream()).toList();
        boolean onlyWebhooks = !flows.isEmpty() && outages.size() == flows.size();
        return new ConsumerTrouble(
                suspect(monitor.messages(), streak),
                streak.failuresOfSeveral(),
                streak.lastMillis(),
                monitor.messages().remoteHistory().oldestOverAlarmThreshold().orElse(0L),
                onlyWebhooks,
                onlyWebhooks && !outages.contains("") ? outages.get(0) : "");
    }

    private static Optional<Suspect> suspect(MessageStateTable messages, FailureStreak streak) {
        long last = streak.lastMsgId();
        boolean repeats = streak.failuresOf(last) >= MIN_FAILURES && messages.attempts(last) > 0;
        return (repeats ? Optional.of(last) : messages.oldestOftenFailed())
                .map(msgId -> new Suspect(
                        msgId,
                        messages.attempts(msgId),
                        messages.status(msgId).state(),
                        repeats,
                        messages.groups().holdsUpOthers(msgId)
                                || messages.blockedKeys().holdsUpOthers(msgId)))
                .filter(suspect -> suspect.state() != MessageState.HELD);
    }
}
