package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.failure.RecentFailures;
import io.reprise.broker.engine.deliver.order.Claimant;
import io.reprise.broker.engine.deliver.order.SelectorScan;
import io.reprise.broker.engine.deliver.state.BatchRole;
import io.reprise.broker.engine.deliver.state.DeliveryState;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.consumer.ConsumerConnection;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.spi.consumer.DueSends;
import io.reprise.broker.model.spi.consumer.Receive;
import io.reprise.broker.model.spi.consumer.RedoBatch;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A serial stream of deliveries from one flow. One thread receives, and any thread may signal, settle or close. Its own
 * state is volatile, and the {@link DispatchMonitor} guards its deliveries in flight.
 */
public final class EngineSession implements ConsumerSession, RedoBatch.Source, Claimant {
    private static final System.Logger LOG = SafeLogger.of(EngineSession.class);
    private static final long NOTHING = -1;

    private final EndpointDispatch dispatch;
    private final SessionDispatcher dispatcher;
    private final EngineFlow flow;
    private final WaitingSessions.Place place = new WaitingSessions.Place();
    private final BeanCommit beanCommit;
    private final SessionSignal signal;

    /** The sessions through which its {@link RedoBatch}es take from other flows. They never wait, and their flows do not list them. */
    private final Map<EngineFlow, EngineSession> guests = new ConcurrentHashMap<>(0);

    private volatile @Nullable Runnable onClosed;
    private volatile boolean closed;
    private volatile boolean takesTurns;

    private volatile long progressMillis;
    private volatile @Nullable ConsumerConnection connection;

    // Used only by the receiving thread.
    private @Nullable DueSends due;
    private boolean hasTaken;

    /** Whether its next take prefetches nothing. Guarded by the {@link DispatchMonitor}. */
    boolean takesOnlyOne;

    EngineSession(EndpointDispatch dispatch, EngineFlow flow) {
        this(dispatch, flow, new BeanCommit());
    }

    private EngineSession(EndpointDispatch dispatch, EngineFlow flow, BeanCommit beanCommit) {
        this.beanCommit = beanCommit;
        this.dispatch = dispatch;
        this.dispatcher = dispatch.sessionDispatcher();
        this.flow = flow;
        this.signal = new SessionSignal(
                dispatch.context().wakeUps(), () -> dispatch.sessionDispatcher().stopWaiting(this));
    }

    public EndpointDispatch dispatch() {
        return dispatch;
    }

    RecentFailures failures() {
        return dispatch.failures();
    }

    public void markRemote(ConsumerConnection remote) {
        connection = remote;
    }

    /** Whether it is certain to take the messages that other sessions leave for it; see {@link SessionTurns}. */
    boolean takesTurns() {
        return takesTurns && !closed;
    }

    public void takesTurns(boolean now) {
        boolean leaves = takesTurns && !now;
        takesTurns = now;
        if (leaves) {
            dispatcher.leaveTurns(this);
        }
    }

    /** Records that the application has taken or settled a message. */
    void recordProgress() {
        progressMillis = context().clock().millis();
    }

    long progressMillis() {
        return progressMillis;
    }

    boolean isRemote() {
        return connection != null;
    }

    boolean sharesConnection(EngineSession other) {
        return connection != null && connection == other.connection;
    }

    public BeanCommit beanCommit() {
        return beanCommit;
    }

    @Override
    public EngineFlow flow() {
        return flow;
    }

    @Override
    public @Nullable Delivery take(Duration timeout) {
        if (timeout.isZero()) {
            return takeNow(Receive.poll());
        }
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        boolean searches =
                flow.scan() != null || isPartitioned() || dispatch.config().ordersGroups();
        BooleanSupplier timedOut = () -> searches
                && (System.nanoTime() - deadlineNanos >= 0
                        || Thread.currentThread().isInterrupted());
        // A bean only lingers here.
        Receive receive = (beanCommit.isBean() ? Receive.PUSH : Receive.timed()).until(timedOut);
        boolean mayMissSends = !receive.isPush() && context().sends().concernReceives();
        Delivery taken = takeUntil(deadlineNanos, receive.waiting());
        return taken == null && mayMissSends && !Thread.currentThread().isInterrupted() ? takeNow(receive) : taken;
    }

    private @Nullable Delivery takeUntil(long deadlineNanos, Receive receive) {
        while (true) {
            Delivery delivery = takeNow(receive);
            if (delivery != null || isEnded()) {
                return delivery;
            }
            signal.clear();
            if (receive.timedOut().getAsBoolean()
                    || (dispatcher.registerWaiting(this) && !signal.park(deadlineNanos))) {
                dispatcher.stopWaiting(this);
                return null;
            }
        }
    }

    @Override
    public boolean requestReadAhead() {
        beanCommit.markBean();
        return false;
    }

    @Override
    public @Nullable EngineDelivery takeNow(Receive receive) {
        if (receive.isPush()) {
            // A new listener also begins with the urgent messages and last values of earlier sends.
            return hasTaken || !context().sends().concernReceives()
                    ? takeApplied(receive)
                    : afterSends(DueSends.allBefore(System.nanoTime()), receive);
        }
        due = DueSends.of(receive, due);
        return context().sends().concernReceives() ? afterSends(due, receive) : takeApplied(receive);
    }

    private @Nullable EngineDelivery afterSends(DueSends sends, Receive receive) {
        TakeAfterSends take = new TakeAfterSends(this, sends, () -> takeApplied(receive));
        return receive.kind().mayReturnEmpty() ? take.waitingIfEmpty() : take.inOrder();
    }

    private @Nullable EngineDelivery takeApplied(Receive receive) {
        hasTaken = true;
        beanCommit.taking();
        if (receive.isPoll()) {
            dispatcher.endFailurePause(flow);
        }
        FlowOutage outage = flow.outage();
        EngineDelivery taken = outage != null && outage.isFailing()
                ? outage.take(this, receive.timedOut())
                : takeNext(receive.timedOut());
        if (taken == null) {
            dispatch.redo().wakeNext();
        }
        return taken;
    }

    /** Takes the first of these messages that is still free and matches the selector. None may belong to a group or partition. */
    public @Nullable EngineDelivery takeFirstOf(List<Long> msgIds) {
        SelectorScan scan = flow.scan();
        for (long msgId : msgIds) {
            if ((scan == null || new SelectiveClaim(dispatch, this, scan).matches(msgId))
                    && dispatcher.claim(this, msgId)) {
                return new ClaimReader(this).deliveryOf(msgId);
            }
        }
        return null;
    }

    public @Nullable EngineDelivery takeNext(BooleanSupplier timedOut) {
        return takeNext(timedOut, msgId -> false, () -> false);
    }

    /**
     * @param skip gets each claimed message, and returns whether it has given up the claim
     * @param skippedEnough ends the search
     */
    public @Nullable EngineDelivery takeNext(
            BooleanSupplier timedOut, LongPredicate skip, BooleanSupplier skippedEnough) {
        for (long skipped = 0; !skippedEnough.getAsBoolean(); skipped++) {
            // Many messages may be waiting for an earlier one with their key, so limit the search. The next call
            // continues behind those that this call has skipped.
            if (isEnded() || (skipped >= SelectiveClaim.MIN_MESSAGES && isPartitioned() && timedOut.getAsBoolean())) {
                return null;
            }
            long msgId = claim(timedOut);
            if (msgId == NOTHING) {
                dispatch.wakeReplay();
                return null;
            }
            if (msgId == MessageChooser.SEARCHING) {
                if (skipped >= SelectiveClaim.MIN_MESSAGES && timedOut.getAsBoolean()) {
                    return null;
                }
                continue;
            }
            EngineDelivery delivery = skip.test(msgId) ? null : new ClaimReader(this).deliveryOf(msgId);
            if (delivery != null) {
                return delivery;
            }
        }
        return null;
    }

    @Override
    public boolean present(Delivery taken) {
        EngineDelivery engineDelivery = context().tokens().find(taken.token());
        if (engineDelivery == null) {
            return false;
        }
        if (engineDelivery.requiredMark() != null) {
            mark(List.of(engineDelivery));
        }
        return dispatcher.present(engineDelivery);
    }

    @Override
    public List<Delivery> presentAll(List<Delivery> taken) {
        mark(taken.stream()
                .flatMap(each -> Stream.ofNullable(find(each.token())))
                .filter(each -> each.requiredMark() != null)
                .toList());
        return taken.stream()
                .filter(each -> {
                    EngineDelivery own = find(each.token());
                    return own != null && dispatcher.present(own);
                })
                .toList();
    }

    /** As {@link #present}, for a remote consumer: nothing is recorded in the log. */
    public boolean send(EngineDelivery delivery, Runnable onOutcome) {
        return dispatcher.send(delivery, onOutcome);
    }

    /** Signals a session of the endpoint that can take a message. */
    public void forwardSignal() {
        dispatcher.forwardSignal();
    }

    @Override
    public boolean beginBatch(Delivery taken) {
        EngineDelivery engineDelivery = find(taken.token());
        if (engineDelivery == null) {
            return false;
        }
        engineDelivery.batchRole(engineDelivery.mustRunAlone() ? BatchRole.RETRY : BatchRole.FIRST);
        return present(engineDelivery);
    }

    @Override
    public @Nullable Delivery extendBatch(Delivery previous) {
        EngineDelivery last = find(previous.token());
        // The consumer's transaction is open and must not be kept waiting, so a selector tests only a few messages.
        EngineDelivery next =
                last != null && last.batchRole().isShareable() ? takeNow(Receive.PUSH.until(() -> true)) : null;
        if (next == null || joinBatch(next, previous)) {
            return next;
        }
        next.release();
        return null;
    }

    @Override
    public boolean joinBatch(Delivery taken, Delivery previous) {
        EngineDelivery next = find(taken.token());
        EngineDelivery last = find(previous.token());
        return next != null && last != null && !next.mustRunAlone() && next.joinBatch(last);
    }

    @Override
    public @Nullable RedoBatch redoBatch(Delivery first) {
        if (!guests.isEmpty()) {
            guests.values().stream().filter(EngineSession::isEnded).forEach(EngineSession::close);
            guests.values().removeIf(EngineSession::isClosed);
        }
        EngineDelivery own = find(first.token());
        return own == null ? null : dispatch.redo().batchFrom(own);
    }

    /** Returns this session, or its guest at another flow. */
    public EngineSession sessionAt(EngineFlow other) {
        return other == flow
                ? this
                : guests.computeIfAbsent(other, key -> new EngineSession(key.dispatch(), key, beanCommit));
    }

    private boolean isPartitioned() {
        return dispatch.config().settings().partitionCount() > 0;
    }

    private long claim(BooleanSupplier timedOut) {
        dispatch.offerDue(); // a delayed message that is due goes first, even if its timer is late
        SelectorScan scan = flow.scan();
        return scan == null ? dispatcher.claim(this) : new SelectiveClaim(dispatch, this, scan).claim(timedOut);
    }

    /**
     * Stores the delivery attempts in one commit before the application gets the messages, and waits for the outcome [LOG.md L24].
     *
     * @throws BrokerException if the write is rejected or its outcome is unknown; in the latter case the record may have to be withdrawn
     */
    private void mark(List<EngineDelivery> deliveries) {
        if (deliveries.isEmpty()) {
            return;
        }
        deliveries.forEach(EngineDelivery::setMarked);
        CommitOutcome outcome = context()
                .sink()
                .storeMarks(deliveries.stream()
                        .map(each -> Objects.requireNonNull(each.requiredMark()))
                        .toList())
                .await();
        if (outcome instanceof CommitOutcome.Rejected) {
            deliveries.forEach(EngineDelivery::clearMarked);
        }
        outcome.orThrow();
    }

    @Override
    public void whenAvailable(Runnable runnable) {
        signal.callAtNext(runnable);
        if (dispatcher.registerWaiting(this)) {
            dispatch.wakeReplay();
        } else {
            signal.runWakeUp();
        }
    }

    @Override
    public void cancelWait() {
        dispatcher.stopWaiting(this);
        signal.unpark(); // a blocking receive on this session must register again
    }

    @Override
    public void releasePrefetched() {
        dispatcher.releasePrefetched(this);
    }

    @Override
    public void whenClosed(Runnable callback) {
        onClosed = callback;
        if (isEnded()) {
            signalClosed();
        }
    }

    void signalClosed() {
        execute(onClosed);
        signal();
    }

    /** Wakes the session for a message or its flow's end. Any thread may call it, outside the dispatch monitor. */
    void signal() {
        signal.unpark();
        signal.runWakeUp();
    }

    /** Runs a consumer's callback, on another thread unless it only hands work over. */
    public void execute(@Nullable Runnable callback) {
        signal.execute(callback);
    }

    @Override
    public void apply(Delivery delivery, DeliveryAction action) {
        EngineDelivery engineDelivery = context().tokens().find(delivery.token());
        if (engineDelivery == null) {
            return;
        }
        switch (action) {
            case RELEASE -> engineDelivery.release();
            case FAIL -> engineDelivery.fail();
            case RELEASE_WITH_BACKOFF -> dispatch.remoteReturns().releaseWithBackoff(engineDelivery);
            case WITHHOLD -> dispatch.remoteReturns().withhold(engineDelivery);
            case SUSPECT -> dispatch.remoteReturns().markSuspect(engineDelivery);
            case ENLIST, EXEMPT -> throw new IllegalArgumentException(action + " needs a remote session");
        }
    }

    @Override
    public @Nullable EngineDelivery find(long token) {
        EngineDelivery found = context().tokens().find(token);
        return found != null && (found.session() == this || guests.containsValue(found.session())) ? found : null;
    }

    void markFailed(EngineDelivery delivery) {
        dispatcher.beginReturn(delivery, DeliveryState.FAILED);
        dispatch.judge().judge(delivery);
    }

    boolean wasClaimedAgain(EngineDelivery delivery) {
        return dispatcher.wasClaimedAgain(delivery);
    }

    PendingOutcome storeFailedAttempt(EngineDelivery delivery) {
        return dispatch.context().sink().fail(delivery);
    }

    /** Stores a failed attempt from another thread, because the commit thread must never add to its own queue [LOG.md L5]. */
    void storeFailedAttemptAsync(EngineDelivery delivery) {
        try {
            dispatch.context().wakeUps().execute(() -> storeFailedAttempt(delivery));
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.WARNING, "the server is stopping; not counted: " + delivery, e);
            requeueAfterFailedWrite(delivery, true);
        }
    }

    /** The application still has the delivery, so the log must record it: a crash then counts it. A remote client that has left fails it. */
    void acknowledgementRejected(EngineDelivery delivery) {
        if (!delivery.wasSent()) {
            dispatch.context().sink().presented(delivery);
        } else if (closed) {
            execute(delivery::fail);
        }
    }

    void requeueAfterFailedWrite(EngineDelivery delivery, boolean counts) {
        if (counts) {
            dispatch.feed().attemptNotStored(delivery);
        } else {
            dispatcher.releaseUnmarked(delivery);
        }
    }

    @Override
    public void close() {
        close(EngineDelivery::fail);
    }

    /** Closes the session and passes its unsettled deliveries to {@code unsettledHandler}. */
    public void close(Consumer<EngineDelivery> unsettledHandler) {
        if (closed) {
            return;
        }
        closed = true;
        flow.removeSession(this);
        dispatcher.sessionClosed(this);
        dispatcher.presentedTo(this).forEach(unsettledHandler);
        guests.values().forEach(guest -> guest.close(unsettledHandler));
        signalClosed();
    }

    public DispatchContext context() {
        return dispatch.context();
    }

    public boolean isClosed() {
        return closed;
    }

    /** Returns whether the session or its flow is closed. */
    @Override
    public boolean isEnded() {
        return closed || flow.isClosed();
    }

    WaitingSessions.Place place() {
        return place;
    }
}
