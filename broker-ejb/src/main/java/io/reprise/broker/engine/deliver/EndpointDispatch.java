package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.failure.FailureVerdict;
import io.reprise.broker.engine.deliver.failure.RecentFailures;
import io.reprise.broker.engine.deliver.state.BacklogGenerations;
import io.reprise.broker.engine.deliver.statistics.BacklogSetbacks;
import io.reprise.broker.engine.deliver.statistics.BacklogTrend;
import io.reprise.broker.engine.deliver.statistics.ConsumerOverride;
import io.reprise.broker.engine.deliver.statistics.DispatchMetrics;
import io.reprise.broker.engine.deliver.statistics.MessageStatus;
import io.reprise.broker.engine.deliver.statistics.Refusals;
import io.reprise.broker.engine.deliver.statistics.ReplayRefusals;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.HistoryNote;
import io.reprise.broker.engine.log.Lanes;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.room.ConsumerProgress;
import io.reprise.broker.engine.state.EndpointSummary;
import io.reprise.broker.engine.traffic.Traffic;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.FlowView;
import io.reprise.broker.model.management.Statistic;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.session.SessionChange;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Dispatches the messages of one endpoint. It tracks which messages are ready for delivery or in flight, and which sessions are waiting.
 * None of this is durable; it is rebuilt from the VPN's state.
 *
 * <p>The work is divided by calling thread: {@link CommittedFeed} for the VPN's commit thread, {@link SessionDispatcher} for sessions, and
 * {@link RemovalReservations} for background tasks and administrators. This class manages flows and metrics, for any thread. One
 * {@link DispatchMonitor} guards all parts. It is held briefly and never during I/O, and sessions are signalled outside it.
 */
public final class EndpointDispatch {
    private final DispatchMonitor monitor;
    private final OfferTimer timer;
    private final CommittedFeed feed;
    private final SessionDispatcher sessionDispatcher;
    private final RemovalReservations reservations;
    private final RemoteReturns remoteReturns;
    private final RecentFailures failures = new RecentFailures();
    private final BacklogTrend trend = new BacklogTrend();
    private final BacklogSetbacks setbacks = new BacklogSetbacks();
    private final ReplayRefusals replayRefusals = new ReplayRefusals();
    private volatile boolean receivesDeadLetters;
    private final OverlongDelays overlongDelays = new OverlongDelays(this);
    private volatile Optional<Discard> lastDiscard = Optional.empty();
    private volatile Optional<Discard> lastLoss = Optional.empty();
    private volatile @Nullable Refusals refusals;
    private volatile EndpointSummary storedSummary = EndpointSummary.NONE;
    private volatile boolean canDiscard = true;

    EndpointDispatch(DispatchContext context, EndpointConfig config) {
        this.monitor = new DispatchMonitor(context, config);
        this.timer = new OfferTimer(monitor);
        this.feed = new CommittedFeed(monitor, timer);
        this.sessionDispatcher = new SessionDispatcher(monitor);
        this.remoteReturns = new RemoteReturns(monitor, timer);
        this.reservations = new RemovalReservations(monitor, timer);
    }

    DispatchContext context() {
        return monitor.context();
    }

    public EndpointConfig config() {
        return monitor.config();
    }

    CommittedFeed feed() {
        return feed;
    }

    SessionDispatcher sessionDispatcher() {
        return sessionDispatcher;
    }

    RemoteReturns remoteReturns() {
        return remoteReturns;
    }

    BeanOutages outages() {
        return monitor.outages();
    }

    FailureJudge judge() {
        return new FailureJudge(monitor);
    }

    /** Decides what the rollback of its prepared acknowledgement costs a message. This may pause the bean that has it. */
    public FailureVerdict judgeRollback(AckRef ack) {
        return judge().judgeRollback(ack);
    }

    public RedoOrder redo() {
        return monitor.redo();
    }

    boolean hasCompetingFlows() {
        return monitor.flows().compete(config().settings());
    }

    public RestorePointGate restorePointGate() {
        return monitor.restorePointGate();
    }

    public RecentFailures failures() {
        return failures;
    }

    public RemovalReservations reservations() {
        return reservations;
    }

    /** Returns which backlog holds each of the endpoint's message ids. The commit thread updates it. */
    BacklogGenerations backlogs() {
        return monitor.backlogs();
    }

    /** Offers the delayed messages that are due, including those that became due through a clock jump. */
    public void offerDue() {
        timer.offerDue();
    }

    // ---- Flows ----

    /** Binds a consumer; see {@link io.reprise.broker.model.spi.RedeliverySpi#bindFlow}. */
    public ConsumerFlow bind(EngineFlow flow) {
        // A bean that waits for a delayed message goes on when it gets a competitor.
        monitor.changeAndWakeAll(() -> {
            checkSelectorAllowed(flow);
            monitor.flows().add(flow, config(), context().clock().instant());
            monitor.assignConsumers();
            if (flow.scan() != null) {
                monitor.messages().free().addScan(flow.scan());
                monitor.messages().buffers().releaseAll();
            }
        });
        wakeReplay();
        return flow;
    }

    private void checkSelectorAllowed(EngineFlow flow) {
        if (monitor.partitions().areUsed() && flow.scan() != null) {
            throw BrokerException.refused(
                    ErrorCode.NOT_SUPPORTED,
                    "bind to " + config().label() + " with partitionCount="
                            + config().settings().partitionCount(),
                    "a selector",
                    "no selector, because a skipped message would block its partition");
        }
    }

    /** Whether a session could take a message and none is available to it. */
    public boolean hasStarvedConsumer() {
        synchronized (monitor) {
            return monitor.messages().free().hiddenCopies().size() == 0
                    && monitor.flows().all().stream()
                            .flatMap(flow -> flow.sessions().stream())
                            .anyMatch(session -> monitor.rules().mayTake(session)
                                    && !monitor.messages().chooser().hasAnyFor(session));
        }
    }

    public ConsumerProgress progress() {
        synchronized (monitor) {
            WaitingSessions waiting = monitor.waiting();
            // A session that has been waiting since before the last expiry does not ask again.
            waiting.caughtUp = waiting.caughtUp || (!waiting.isEmpty() && hasStarvedConsumer());
            return monitor.messages().undeliverable().progress(waiting.caughtUp);
        }
    }

    /** Wakes a running replay, because a consumer may have capacity and no message to take. */
    void wakeReplay() {
        if (backlogs().postpones() && !redo().isStocked()) {
            context().replays().demand(config().id());
        }
    }

    void unbind(EngineFlow flow) {
        monitor.changeAndWakeAll(() -> {
            monitor.flows().remove(flow);
            monitor.outages().unbound(flow);
            monitor.assignConsumers();
            if (flow.scan() != null) {
                monitor.messages().free().removeScan(flow.scan());
            }
            monitor.waiting().removeAll(flow);
            monitor.messages().buffers().releaseAll(flow);
        });
    }

    boolean isActive(EngineFlow flow) {
        synchronized (monitor) {
            return monitor.rules().isActive(flow);
        }
    }

    /** Returns the flows in bind order. */
    public List<FlowView> flows() {
        synchronized (monitor) {
            return monitor.flows().all().stream()
                    .map(flow -> flow.view(
                            config(),
                            monitor.rules().isActive(flow),
                            monitor.messages().buffers()::sizeOf))
                    .sorted(Comparator.comparingLong(FlowView::id))
                    .toList();
        }
    }

    /** Ends all flows and refuses later binds with this error, when the endpoint is deleted or the broker stops. */
    void end(ErrorCode code, String reason) {
        List<EngineFlow> ending;
        synchronized (monitor) {
            ending = monitor.flows().end(code, reason);
            monitor.removalRequests().cancelAll(reason);
        }
        ending.forEach(flow -> flow.end(code, reason));
    }

    /** Returns whether every delivery in flight is one of these. */
    boolean hasInFlightOnly(Set<AckRef> deliveries) {
        synchronized (monitor) {
            return monitor.messages().claims().areAllAmong(deliveries);
        }
    }

    /** See {@link DispatchMonitor#awaitSettled}. */
    boolean awaitSettled(long deadlineNanos) {
        return monitor.awaitSettled(deadlineNanos);
    }

    // ---- Message state ----

    /** Whether a replay has just returned more messages than one commit could load. Some of them cannot be reserved yet [LOG.md L56]. */
    public boolean isLoading() {
        synchronized (monitor) {
            return monitor.loader().isLoading();
        }
    }

    /** Whether a message is one of those, so that no consumer can have it. */
    public boolean awaitsLoading(long msgId) {
        synchronized (monitor) {
            return monitor.loader().isPending(msgId);
        }
    }

    /** Returns the reference that identifies a message on this endpoint. */
    public AckRef ref(long msgId, int sizeBytes) {
        return monitor.ref(msgId, sizeBytes);
    }

    /** Returns a message's counted attempts, including those that could not be stored. */
    public int attempts(long msgId) {
        synchronized (monitor) {
            return monitor.messages().attempts(msgId);
        }
    }

    /** Returns a message's priority, partition and expiry on this endpoint: as stored, or derived for a replayed copy. */
    public Placement placement(MessageSlot slot) {
        Placement stored = storedPlacement(slot);
        long expirationMillis = stored.expirationMillis() != 0 && isExpiryHeld(slot)
                ? 0
                : config().expirationMillis(stored.expirationMillis());
        return expirationMillis == stored.expirationMillis()
                ? stored
                : new Placement(stored.endpointId(), stored.lane(), expirationMillis);
    }

    /** Whether an MQTT session has begun to send the message at QoS 2, after which it must not expire [MQTT-4.3.3-7]. */
    private boolean isExpiryHeld(MessageSlot slot) {
        String name = config().name();
        return EndpointName.isMqtt(name)
                && context().hasSessionRecord().test(SessionChange.expiryHoldKey(name, slot.msgId()));
    }

    private Placement storedPlacement(MessageSlot slot) {
        synchronized (monitor) {
            if (!backlogs().isCopy(slot.msgId())) {
                for (Placement placement : slot.placements()) {
                    if (placement.endpointId() == config().id()) {
                        return placement;
                    }
                }
            }
            int priority = config().settings().respectMsgPriorityEnabled() ? slot.priority() : Message.DEFAULT_PRIORITY;
            return new Placement(
                    config().id(),
                    Lanes.backlog(priority, 0),
                    monitor.messages().expirationMillis(slot.msgId()));
        }
    }

    /** Starts a browser's search for messages that have one of these ids as their correlation id or message id. */
    public IdSearch search(Set<String> ids) {
        synchronized (monitor) {
            return new IdSearch(monitor, ids);
        }
    }

    /** Returns the status of a message that is on this endpoint. */
    public MessageStatus status(long msgId) {
        synchronized (monitor) {
            return monitor.messages().status(msgId);
        }
    }

    /** Returns the ids of up to {@code max} delayed messages after one, in ascending order. */
    public List<Long> delayedAfter(long msgId, int max) {
        synchronized (monitor) {
            return monitor.messages().delays().idsAfter(msgId, max);
        }
    }

    // ---- Metrics ----

    public Traffic traffic() {
        return monitor.traffic();
    }

    public DispatchMetrics metrics() {
        synchronized (monitor) {
            MessageStateTable messages = monitor.messages();
            return new DispatchMetrics(
                    messages.buffers().size(),
                    messages.claims().size(),
                    messages.undeliverable().inDoubtCount(),
                    messages.undeliverable().heldCount(),
                    messages.delays().size(),
                    monitor.flows().size(),
                    monitor.partitions().areUsed()
                            ? monitor.partitions().flowCount()
                            : monitor.flows().activeCount(config().settings()),
                    monitor.counters().copy());
        }
    }

    /** Returns the id of the oldest message that keeps failing. */
    public Optional<Long> oldestOftenFailed() {
        synchronized (monitor) {
            return monitor.messages().counts().oldestOftenFailed();
        }
    }

    /** Describes the oldest message that was unsettled on enough lost connections to raise an alarm. */
    public Optional<String> describeStrikeAlarm() {
        synchronized (monitor) {
            return monitor.messages().remoteHistory().describeStrikeAlarm();
        }
    }

    public List<DeliveryPolicy> policies() {
        synchronized (monitor) {
            return monitor.flows().all().stream().map(EngineFlow::policy).toList();
        }
    }

    /** Returns the overrides of the flows that receive messages, in bind order. */
    public List<ConsumerOverride> activeOverrides() {
        synchronized (monitor) {
            return monitor.flows().all().stream()
                    .filter(monitor.rules()::isActive)
                    .map(flow -> new ConsumerOverride(flow.clientName(), flow.redeliveryOverride()))
                    .toList();
        }
    }

    public ConsumerTrouble trouble() {
        synchronized (monitor) {
            return ConsumerTrouble.of(monitor, failures);
        }
    }

    /** Updates what the endpoint's condition needs from a periodic check. */
    public void observe(long nowMillis, boolean isDeadMessageQueue) {
        receivesDeadLetters = isDeadMessageQueue;
        if (trend.isDue(nowMillis)) {
            DispatchMetrics metrics = metrics();
            trend.add(
                    nowMillis,
                    metrics.waiting(storedSummary.messages()),
                    metrics.counters().acknowledged());
            DueMessages due = due();
            setbacks.add(new BacklogSetbacks.Sample(
                    nowMillis,
                    due.count(),
                    due.firstMsgId(),
                    storedSummary.newestMsgId(),
                    metrics.counters().expired() + metrics.counters().overflowed()));
        }
    }

    public DueMessages due() {
        synchronized (monitor) {
            return DueMessages.of(monitor.messages(), storedSummary);
        }
    }

    public BacklogSetbacks setbacks() {
        return setbacks;
    }

    public ReplayRefusals replayRefusals() {
        return replayRefusals;
    }

    public BacklogTrend trend() {
        return trend;
    }

    /** Whether another endpoint named this one as its dead message queue or expiry queue at the last {@link #observe}. */
    public boolean receivesDeadLetters() {
        return receivesDeadLetters;
    }

    public int held() {
        synchronized (monitor) {
            return monitor.messages().undeliverable().heldCount();
        }
    }

    /** Counts a message that this endpoint rejected with an error to its sender. */
    public void countRefusal(ErrorCode cause, int messageBytes, HistoryNote.Client sender) {
        traffic().refused(cause);
        synchronized (monitor) {
            monitor.counters().rejected++;
            refusals = Refusals.add(refusals, cause, sender, moment(messageBytes));
        }
    }

    /** Counts a message that this endpoint dropped without telling its sender. */
    public void countDiscard(ErrorCode cause, int messageBytes, boolean guaranteed) {
        traffic().refused(cause);
        synchronized (monitor) {
            monitor.counters().discarded++;
            lastDiscard = Optional.of(new Discard(cause, moment(messageBytes)));
            if (guaranteed && Discard.LIMITS.contains(cause)) {
                lastLoss = lastDiscard;
            }
        }
    }

    private Refusals.Moment moment(int messageBytes) {
        return new Refusals.Moment(
                context().clock().millis(), messageBytes, monitor.counters().accepted, config().settings());
    }

    public OverlongDelays overlongDelays() {
        return overlongDelays;
    }

    public Optional<Refusals> refusals() {
        return Optional.ofNullable(refusals);
    }

    /** A published message that the endpoint dropped without telling its sender. */
    public record Discard(ErrorCode cause, Refusals.Moment moment) {
        private static final Set<ErrorCode> LIMITS =
                Set.of(ErrorCode.MESSAGE_TOO_BIG, ErrorCode.QUEUE_QUOTA_EXCEEDED, ErrorCode.VPN_QUOTA_EXCEEDED);
    }

    /** Returns the last discard of a guaranteed message because of its size or a quota. */
    public Optional<Discard> lastLoss() {
        return lastLoss;
    }

    public Optional<Discard> lastDiscard() {
        return lastDiscard;
    }

    /** Returns a summary of the stored backlog as of the last commit. Never blocks. */
    public EndpointSummary storedSummary() {
        return storedSummary;
    }

    /** Updates the summary after a commit has changed the backlog. */
    void storedSummary(EndpointSummary summary) {
        storedSummary = summary;
        traffic().raise(Statistic.MSG_SPOOL_PEAK_USAGE, summary.sizeBytes());
    }

    /** Returns whether the oldest messages can currently be discarded to make space. Thread-safe. */
    public boolean canDiscard() {
        return canDiscard;
    }

    /** Records whether the overflow task was able to discard the oldest messages. */
    public void canDiscard(boolean possible) {
        canDiscard = possible;
    }
}
