package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.failure.FailureStreak;
import io.reprise.broker.engine.deliver.failure.RecentFailures;
import io.reprise.broker.engine.deliver.order.FreeMessages;
import io.reprise.broker.engine.deliver.order.SelectorScan;
import io.reprise.broker.model.management.ConsumerPause;
import io.reprise.broker.model.management.MessageState;
import io.reprise.broker.model.management.WaitReason;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The evidence that an endpoint's consumers are failing, at one moment.
 *
 * @param suspect a message that keeps failing
 * @param failuresInARow the failures since the last acknowledgement, if they involve several messages; otherwise 0
 * @param lastFailureMillis when the last of them happened
 * @param crashingMsgId a message with which many connections were lost; 0 if there is none
 * @param onlyWebhooks whether there are consumers, and all are webhooks
 * @param webhookOutage why no consumer can post messages; empty unless all are webhooks that are down
 * @param lastHttpStatus a webhook's answer in the last failure; 0 if there was none
 * @param longestIdle the unsettled delivery whose consumer has gone longest without progress
 * @param selectsNothing whether messages are ready, and the selector of every active consumer has passed over all of them
 * @param waitReasons see {@link TakeRules#waitReasons}
 * @param pause the longest pause of a bean
 * @param lastFailedMsgId the message that failed last since an acknowledgement; 0 if there is none
 * @param namedFilters the subscriptions that the consumers asked for
 * @param hasBean whether one of the consumers is a bean
 * @param unfinishedCommit a sentence on the commit for which a bean waits; empty if there is none
 */
public record ConsumerTrouble(
        Optional<Suspect> suspect,
        long failuresInARow,
        long lastFailureMillis,
        long crashingMsgId,
        boolean onlyWebhooks,
        String webhookOutage,
        int lastHttpStatus,
        Optional<IdleDelivery> longestIdle,
        boolean selectsNothing,
        Set<WaitReason> waitReasons,
        Optional<ConsumerPause> pause,
        long lastFailedMsgId,
        Set<TopicFilter> namedFilters,
        boolean hasBean,
        String unfinishedCommit) {
    /** Fewer failures in a row are ordinary retries. */
    public static final int MIN_FAILURES = 3;

    /**
     * @param failsAlone whether its latest attempts were the only ones that ended
     * @param holdsUpKey whether a message with the same group or partition key waits for it
     * @param keepsPlace whether the consumer waits for its redelivery delay
     */
    public record Suspect(
            long msgId, int attempts, MessageState state, boolean failsAlone, boolean holdsUpKey, boolean keepsPlace) {
        static Suspect of(MessageStateTable messages, long msgId, int attempts, boolean failsAlone) {
            return new Suspect(
                    msgId, attempts, messages.status(msgId).state(), failsAlone, messages.holdsUpKey(msgId), false);
        }
    }

    /**
     * @param node the consumer's node; empty if it is the VPN's owner
     * @param remote whether it was sent over a network, so that it may only be in the client's buffer
     */
    public record IdleDelivery(long msgId, String clientName, String node, boolean remote, long sinceMillis) {
        public static IdleDelivery of(EngineDelivery delivery) {
            EngineFlow flow = delivery.session().flow();
            return new IdleDelivery(
                    delivery.msgId(), flow.clientName(), flow.node(), delivery.wasSent(), delivery.idleSinceMillis());
        }
    }

    /** Requires the monitor. */
    static ConsumerTrouble of(DispatchMonitor monitor, RecentFailures failures) {
        FailureStreak streak = monitor.streak();
        List<EngineFlow> flows = monitor.flows().all();
        List<String> outages =
                flows.stream().flatMap(flow -> flow.webhookOutage().stream()).toList();
        boolean onlyWebhooks = !flows.isEmpty() && outages.size() == flows.size();
        return new ConsumerTrouble(
                awaited(monitor).or(() -> suspect(monitor.messages(), streak)).or(monitor.outages()::suspect),
                streak.failuresOfSeveral(),
                streak.lastMillis(),
                monitor.messages().remoteHistory().oldestOverAlarmThreshold().orElse(0L),
                onlyWebhooks,
                onlyWebhooks && !outages.contains("") ? outages.get(0) : "",
                failures.httpStatus(streak.lastMsgId()),
                monitor.messages().claims().longestIdle().map(IdleDelivery::of),
                selectsNothing(monitor),
                monitor.rules().waitReasons(),
                monitor.outages().longest(),
                streak.lastMsgId(),
                flows.stream().flatMap(flow -> flow.topics().stream()).collect(Collectors.toSet()),
                flows.stream()
                        .flatMap(flow -> flow.sessions().stream())
                        .anyMatch(session -> session.beanCommit().isBean()),
                monitor.flows().describeUnfinishedCommit().orElse(""));
    }

    private static boolean selectsNothing(DispatchMonitor monitor) {
        FreeMessages free = monitor.messages().free();
        return free.hasScans()
                && free.size() > 0
                && monitor.flows().all().stream()
                        .filter(monitor.rules()::isActive)
                        .allMatch(flow -> {
                            SelectorScan scan = flow.scan();
                            return scan != null && !flow.selector().isBlank() && !scan.hasNext(free);
                        });
    }

    private static Optional<Suspect> awaited(DispatchMonitor monitor) {
        MessageStateTable messages = monitor.messages();
        boolean waits = monitor.flows().all().stream()
                .anyMatch(flow ->
                        monitor.rules().awaitsRetry(flow) && monitor.rules().isActive(flow));
        return messages.retries()
                .oldest()
                .filter(msgId -> waits && messages.attempts(msgId) >= MIN_FAILURES)
                .map(msgId -> new Suspect(msgId, messages.attempts(msgId), MessageState.DELAYED, true, false, true));
    }

    private static Optional<Suspect> suspect(MessageStateTable messages, FailureStreak streak) {
        long last = streak.lastMsgId();
        boolean repeats = streak.failuresOf(last) >= MIN_FAILURES && messages.attempts(last) > 0;
        return (repeats ? Optional.of(last) : messages.counts().oldestOftenFailed())
                .map(msgId -> Suspect.of(messages, msgId, messages.attempts(msgId), repeats))
                .filter(suspect -> suspect.state() != MessageState.HELD);
    }
}
