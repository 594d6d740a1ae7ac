package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.access.Revocable;
import io.reprise.broker.engine.client.ClientCounters;
import io.reprise.broker.engine.deliver.order.Claimant;
import io.reprise.broker.engine.deliver.order.RetryShare;
import io.reprise.broker.engine.deliver.order.SelectorScan;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.HistoryNote;
import io.reprise.broker.engine.selector.Selector;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ConsumerPause;
import io.reprise.broker.model.management.FlowView;
import io.reprise.broker.model.spi.consumer.CommittingFlow;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.PausePolicy;
import io.reprise.broker.model.spi.consumer.ProbingFlow;
import io.reprise.broker.model.spi.consumer.WebhookFlow;
import io.reprise.broker.model.topic.TopicFilter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A consumer's binding to an endpoint. Thread-safe: the {@link DispatchMonitor} guards its counters, and its closed
 * state is volatile.
 */
public abstract class EngineFlow
        implements ConsumerFlow, CommittingFlow, ProbingFlow, WebhookFlow, Revocable, Claimant.Flow {
    private static final int DEFAULT_MAX_UNACKED =
            EndpointSettings.defaults(EndpointKind.QUEUE).maxDeliveredUnackedMsgsPerFlow();
    private static final long STALL_MILLIS = 10_000;

    private final EndpointDispatch dispatch;
    private final BindRequest request;
    private final ClientCounters client;
    /** Null if the flow takes all messages. Guarded by the dispatch monitor. */
    private volatile @Nullable SelectorScan scan;

    private final List<EngineSession> sessions = new CopyOnWriteArrayList<>();
    private volatile @Nullable CachedPolicy policy;
    private volatile @Nullable FlowOutage outage;
    private volatile boolean closed;
    private volatile Optional<FlowEnd> end = Optional.empty();
    private volatile Optional<String> webhookOutage = Optional.empty();
    private volatile String node = "";
    private volatile String unfinishedCommit = "";
    private final AtomicInteger enlisted = new AtomicInteger();
    private final AtomicBoolean unbindCounted = new AtomicBoolean();
    // The following fields are guarded by the dispatch monitor.
    private final RetryShare retryShare = new RetryShare();
    private int inFlight;
    private long id;
    private Instant boundAt = Instant.EPOCH;
    private long presented;
    private long redelivered;
    private long acknowledged;
    private long acknowledgedAtCheck;
    private long acknowledgedAtFailure;
    private long atLimitSinceMillis = Long.MAX_VALUE;

    protected EngineFlow(EndpointDispatch dispatch, BindRequest request, ClientCounters client) {
        this.client = client;
        this.dispatch = dispatch;
        this.request = request;
        this.scan = request.selector().isBlank() ? null : new SelectorScan(Selector.compile(request.selector()));
    }

    @Override
    public ConsumerSession openSession() {
        if (closed) {
            throw new BrokerException(
                    ErrorCode.NOT_ALLOWED,
                    "flow of '" + request.clientName() + "' on "
                            + dispatch.config().label() + " is closed: "
                            + end.map(FlowEnd::reason).orElse(""));
        }
        EngineSession session = new EngineSession(dispatch, this);
        sessions.add(session);
        return session;
    }

    @Override
    public boolean isActive() {
        return !closed && dispatch.isActive(this);
    }

    @Override
    public Optional<FlowEnd> end() {
        return end;
    }

    @Override
    public void close() {
        unbind(Optional.empty());
    }

    void end(ErrorCode code, String reason) {
        unbind(Optional.of(new FlowEnd(code, reason)));
    }

    private void unbind(Optional<FlowEnd> cause) {
        if (closed) {
            return;
        }
        end = cause;
        closed = true;
        dispatch.unbind(this);
        if (unbindCounted.compareAndSet(false, true)) {
            client.unbound();
        }
        sessions.forEach(EngineSession::signalClosed);
    }

    @Override
    public boolean hasEnded() {
        return closed;
    }

    @Override
    public void revoke(String reason) {
        end(ErrorCode.ACCESS_DENIED, reason);
    }

    public @Nullable SelectorScan scan() {
        return scan;
    }

    /**
     * Makes the flow examine messages one by one, as with a selector, so that it can skip some. Called under the
     * dispatch monitor.
     */
    void beginScanning(MessageStateTable messages) {
        if (scan == null && !closed) {
            SelectorScan all = new SelectorScan(Selector.compile("TRUE"));
            scan = all;
            messages.free().addScan(all);
            messages.buffers().releaseAll();
        }
    }

    public EndpointDispatch dispatch() {
        return dispatch;
    }

    public boolean isClosed() {
        return closed;
    }

    public List<EngineSession> sessions() {
        return sessions;
    }

    void removeSession(EngineSession session) {
        sessions.remove(session);
    }

    /** Returns how many messages a session may have that the application has not seen yet; 0 disables prefetching. */
    int prefetch(EndpointConfig config) {
        return request.prefetch().over(config.settings().prefetch()).ahead(config.kind());
    }

    /** Whether the consumer's access rules let it read a message of this topic from the endpoint. */
    protected abstract boolean mayRead(String topic);

    /** Ends the flow now if its client has lost the right to consume, instead of at the next periodic check. */
    protected abstract void recheckAccess();

    /** Called before a session whose consumer is in another process gets its first message. Throws to refuse it. */
    public abstract void admitRemoteSession();

    /** Whether a message of this topic is kept for the endpoint's owner although no bound consumer may read it. */
    protected abstract boolean isKeptForOwner(String topic);

    /** Creates the consumer's policy for this version of the endpoint's configuration. */
    protected abstract DeliveryPolicy createPolicy(EndpointConfig config);

    /** Returns the consumer's policy for the endpoint's current configuration. */
    public DeliveryPolicy policy() {
        EndpointConfig config = dispatch.config();
        CachedPolicy cached = policy;
        if (cached == null || cached.config() != config) {
            cached = new CachedPolicy(config, createPolicy(config));
            policy = cached;
        }
        return cached.policy();
    }

    HistoryNote.Client consumer() {
        return new HistoryNote.Client(request.clientName(), client.username());
    }

    @Override
    public void reportOutage(String reason) {
        webhookOutage = Optional.of(reason);
    }

    /** Returns the last reported outage; absent if the consumer is not a webhook. */
    Optional<String> webhookOutage() {
        return webhookOutage;
    }

    @Override
    public void enableProbes(PausePolicy pausePolicy, Runnable onChange) {
        dispatch.outages().enable(this, pausePolicy, onChange);
    }

    @Override
    public Optional<ConsumerPause> pause() {
        return Optional.ofNullable(outage).flatMap(FlowOutage::describePause);
    }

    @Override
    public void markOutage(long msgId, String cause) {
        dispatch.judge().markOutage(this, msgId, cause);
    }

    @Override
    public void resume() {
        Optional.ofNullable(outage).ifPresent(FlowOutage::resumeByOperator);
    }

    @Override
    public void reportUnfinishedCommit(String commit) {
        unfinishedCommit = commit;
    }

    Optional<String> describeUnfinishedCommit() {
        return Optional.of(unfinishedCommit)
                .filter(commit -> !commit.isEmpty())
                .map(commit -> "Bean '" + clientName() + "' waits for an earlier commit. " + commit);
    }

    /** Returns null unless the consumer is a bean that can pause. */
    public @Nullable FlowOutage outage() {
        return outage;
    }

    public void attachOutage(FlowOutage attached) {
        outage = attached;
    }

    public boolean isFailing() {
        FlowOutage current = outage;
        return current != null && current.isFailing();
    }

    public boolean isPaused() {
        return pausedUntilMillis() != 0;
    }

    /** See {@link FlowOutage#pausedUntilMillis}. Requires the dispatch monitor. */
    long pausedUntilMillis() {
        FlowOutage current = outage;
        return current == null ? 0 : current.pausedUntilMillis();
    }

    public String clientName() {
        return request.clientName();
    }

    boolean isSerialBean() {
        return request.serialBean();
    }

    public String selector() {
        return request.selector();
    }

    /** The filters that the consumer subscribes to through this flow. */
    List<TopicFilter> topics() {
        return request.topics();
    }

    /** Records that the consumer is attached to another node of the cluster. */
    public void attachedTo(String otherNode) {
        node = otherNode;
    }

    /** Returns the consumer's node; empty if it is this one. */
    String node() {
        return node;
    }

    long acknowledged() {
        return acknowledged;
    }

    /** Returns whether the flow has acknowledged a message since the last call. */
    boolean takeProgress() {
        boolean progressed = acknowledged != acknowledgedAtFailure;
        acknowledgedAtFailure = acknowledged;
        return progressed;
    }

    RedeliveryOverride redeliveryOverride() {
        return request.redelivery();
    }

    /** The redelivery policy derived from one version of the endpoint's settings. */
    private record CachedPolicy(EndpointConfig config, DeliveryPolicy policy) {}

    /** Records that the flow is bound, with its id on the endpoint. */
    void onBound(long flowId, Instant now) {
        id = flowId;
        boundAt = now;
        dispatch.sessionDispatcher().continueRetryShare(this);
        client.bound();
    }

    void countPresented(boolean isRedelivery) {
        presented++;
        redelivered += isRedelivery ? 1 : 0;
        client.presented(isRedelivery);
    }

    void countAcknowledged() {
        acknowledged++;
        client.acknowledged();
    }

    /** Returns the flow's view. {@code buffered} gives the number of messages prefetched for a session. */
    FlowView view(EndpointConfig config, boolean active, ToIntFunction<EngineSession> buffered) {
        int prefetched = 0;
        for (EngineSession session : sessions) {
            prefetched += buffered.applyAsInt(session);
        }
        return new FlowView(
                id,
                request.clientName(),
                client.username(),
                active,
                boundAt,
                request.selector(),
                sessions.size(),
                prefetch(config),
                config.settings().maxDeliveredUnackedMsgsPerFlow(),
                prefetched,
                inFlight,
                presented,
                redelivered,
                acknowledged);
    }

    ClientCounters client() {
        return client;
    }

    BindRequest request() {
        return request;
    }

    public boolean sharesClientSession(EngineFlow other) {
        return !request.clientSession().isEmpty() && request.clientSession().equals(other.request.clientSession());
    }

    @Override
    public boolean isConcurrent() {
        return request.concurrent();
    }

    boolean isOverHttp() {
        return request.overHttp();
    }

    RetryShare retryShare() {
        return retryShare;
    }

    public int inFlight() {
        return inFlight;
    }

    /**
     * The default limit leaves out the messages that a remote client has accepted in its open transaction, or the client could never reach
     * its commit. The listeners charge those to the memory budget.
     */
    boolean hasCapacity(int maxUnacked) {
        return inFlight - (maxUnacked == DEFAULT_MAX_UNACKED ? enlisted.get() : 0) < maxUnacked;
    }

    /** Changes the number of deliveries in a remote client's open transaction. Does not need the dispatch monitor. */
    public void addEnlisted(int deliveries) {
        enlisted.addAndGet(deliveries);
    }

    /** Whether the flow has been at its limit for a while without acknowledging anything. Call it periodically. */
    boolean isStalled(int maxUnacked, long nowMillis) {
        if (hasCapacity(maxUnacked) || acknowledged != acknowledgedAtCheck) {
            acknowledgedAtCheck = acknowledged;
            atLimitSinceMillis = Long.MAX_VALUE;
            return false;
        }
        atLimitSinceMillis = Math.min(atLimitSinceMillis, nowMillis);
        return nowMillis - atLimitSinceMillis >= STALL_MILLIS;
    }

    void incrementInFlight() {
        inFlight++;
    }

    void decrementInFlight() {
        inFlight--;
    }
}
