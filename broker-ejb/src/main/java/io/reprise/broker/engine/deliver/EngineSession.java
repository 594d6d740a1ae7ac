package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.failure.RecentFailures;
import io.reprise.broker.engine.deliver.order.Claimant;
import io.reprise.broker.engine.deliver.order.SelectorScan;
import io.reprise.broker.engine.deliver.read.StoredContent;
import io.reprise.broker.engine.deliver.state.BatchRole;
import io.reprise.broker.engine.deliver.state.ClaimInfo;
import io.reprise.broker.engine.deliver.state.DeliveryState;
import io.reprise.broker.engine.deliver.state.PendingDeliveryMark;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Lanes;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.consumer.ConsumerConnection;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.spi.consumer.DueSends;
import io.reprise.broker.model.spi.consumer.Receive;
import io.reprise.broker.model.spi.consumer.RedoBatch;
import io.reprise.broker.model.work.HandOff;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A serial stream of deliveries from one flow. One thread receives, and any thread may signal, settle or close. Its own
 * state is volatile, and the {@link DispatchMonitor} guards its deliveries in flight.
 */
final class EngineSession implements ConsumerSession, RedoBatch.Source, Claimant {
    private static final System.Logger LOG = SafeLogger.of(EngineSession.class);
    private static final long NOTHING = -1;

    private final EndpointDispatch dispatch;
    private final SessionDispatcher dispatcher;
    private final EngineFlow flow;
    private final WaitingSessions.Place place = new WaitingSessions.Place();
    private final BeanCommit beanCommit;

    /** The sessions through which its {@link RedoBatch}es take from other flows. They never wait, and their flows do not list them. */
    private final Map<EngineFlow, EngineSession> guests = new ConcurrentHashMap<>(0);

    private final AtomicReference<@Nullable Runnable> wakeUp = new AtomicReference<>();
    private volatile @Nullable Thread parkedThread;
    private volatile @Nullable Runnable onClosed;
    private volatile boolean signalled;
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
    }

    EndpointDispatch dispatch() {
        return dispatch;
    }

    RecentFailures failures() {
        return dispatch.failures();
    }

    void markRemote(ConsumerConnection remote) {
        connection = remote;
    }

    /** Whether it is certain to take the messages that other sessions leave for it; see {@link SessionTurns}. */
    boolean takesTurns() {
        return takesTurns && !closed;
    }

    void takesTurns(boolean now) {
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

    BeanCommit beanCommit() {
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
            signalled = false;
            if (receive.timedOut().getAsBoolean() || (dispatcher.registerWaiting(this) && !park(deadlineNanos))) {
                dispatcher.stopWaiting(this);
                return null;
            }
        }
    }

    /** Waits for a signal. Returns false on a timeout or an interrupt. */
    private boolean park(long deadlineNanos) {
        parkedThread = Thread.currentThread();
        try {
            while (!signalled) {
                long remainingNanos = deadlineNanos - System.nanoTime();
                if (remainingNanos <= 0 || Thread.currentThread().isInterrupted()) {
                    return false;
                }
                LockSupport.parkNanos(this, remainingNanos);
            }
            return true;
        } finally {
            parkedThread = null;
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
    @Nullable
    EngineDelivery takeFirstOf(List<Long> msgIds) {
        SelectorScan scan = flow.scan();
        for (long msgId : msgIds) {
            if ((scan == null || new SelectiveClaim(dispatch, this, scan).matches(msgId))
                    && dispatcher.claim(this, msgId)) {
                return take(msgId);
            }
        }
        return null;
    }

    @Nullable
    EngineDelivery takeNext(BooleanSupplier timedOut) {
        return takeNext(timedOut, msgId -> false, () -> false);
    }

    /**
     * @param skip gets each claimed message, and returns whether it has given up the claim
     * @param skippedEnough ends the search
     */
    @Nullable
    EngineDelivery takeNext(BooleanSupplier timedOut, LongPredicate skip, BooleanSupplier skippedEnough) {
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
            if (msgId == MessageStateTable.SEARCHING) {
                if (skipped >= SelectiveClaim.MIN_MESSAGES && timedOut.getAsBoolean()) {
                    return null;
                }
                continue;
            }
            EngineDelivery delivery = skip.test(msgId) ? null : take(msgId);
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
    boolean send(EngineDelivery delivery, Runnable onOutcome) {
        return dispatcher.send(delivery, onOutcome);
    }

    /** Signals a session of the endpoint that can take a message. */
    void forwardSignal() {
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
    EngineSession sessionAt(EngineFlow other) {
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

    /** Reads a claimed message and creates its delivery. Returns null if the caller must try the next message. */
    private @Nullable EngineDelivery take(long msgId) {
        boolean done = false;
        try {
            StoredContent stored = read(msgId);
            Message message = stored == null ? null : decode(stored);
            EngineDelivery delivery = stored == null || message == null ? null : take(stored, message);
            done = true;
            return delivery;
        } finally {
            if (!done) {
                dispatcher.release(this, msgId);
            }
        }
    }

    /** Reads a claimed message. Returns null if it is corrupt or was removed meanwhile. */
    private @Nullable StoredContent read(long msgId) {
        try {
            StoredContent stored = dispatcher.read(msgId);
            if (stored == null) {
                hold(msgId, "message " + msgId + " is on " + dispatch.config().label() + " but not in the log", null);
            }
            return stored;
        } catch (StoreUnavailableException e) {
            throw e.readFailure("message " + msgId + " on " + dispatch.config().label());
        } catch (RuntimeException e) {
            hold(msgId, String.valueOf(e.getMessage()), e);
            return null;
        }
    }

    private @Nullable Message decode(StoredContent stored) {
        try {
            return context().reader().decode(stored);
        } catch (RuntimeException e) {
            hold(stored.slot().msgId(), String.valueOf(e.getMessage()), e);
            return null;
        }
    }

    /**
     * Withholds a corrupt message, so that the others are still delivered [LOG.md L11]. A message removed during the
     * read is not an error.
     */
    private void hold(long msgId, String problem, @Nullable Throwable cause) {
        if (dispatcher.hold(this, msgId)) {
            LOG.log(System.Logger.Level.ERROR, "message held: " + problem, cause);
        }
    }

    /** Creates the delivery, or dead-letters a message that has expired or reached its delivery limit. */
    private @Nullable EngineDelivery take(StoredContent stored, Message message) {
        MessageSlot slot = stored.slot();
        Placement placement = dispatch.placement(slot);
        ClaimInfo claimInfo = dispatcher.claimInfo(Lanes.priority(placement.lane()), slot.msgId());
        DeathReason deadLetterReason = deadLetterReason(placement, claimInfo);
        if (deadLetterReason != null) {
            if (dispatch.reservations().reserveClaimed(this, slot.msgId())) {
                if (deadLetterReason == DeathReason.REDELIVERY) {
                    flow.policy().exhaustedWhenClaimed(slot.msgId(), claimInfo.attempts());
                }
                dispatch.context().sink().deadLetter(dispatch, List.of(slot), deadLetterReason);
            }
            return null;
        }
        if (!flow.mayRead(slot.topic())) {
            dispatcher.forbidden().skip(this, slot);
            return null;
        }
        return dispatcher.keyGate().admits(this, slot.msgId(), message)
                ? take(slot, placement, claimInfo, message)
                : null;
    }

    /** Returns why the message must be dead-lettered, or null if it may be delivered. */
    private @Nullable DeathReason deadLetterReason(Placement placement, ClaimInfo claimInfo) {
        if (claimInfo.rejected()) {
            return DeathReason.REJECTED;
        }
        long expirationMillis = placement.expirationMillis();
        if (expirationMillis != 0 && dispatch.context().clock().millis() >= expirationMillis) {
            return DeathReason.TTL;
        }
        return flow.policy().isExhausted(claimInfo.attempts())
                        && !dispatch.redo().isSerial()
                ? DeathReason.REDELIVERY
                : null;
    }

    private @Nullable EngineDelivery take(MessageSlot slot, Placement placement, ClaimInfo claimInfo, Message message) {
        AckRef ref = dispatch.ref(slot.msgId(), slot.sizeBytes());
        int priority = Lanes.priority(placement.lane());
        int attempt = claimInfo.attempts() + 1;
        EngineDelivery delivery = new EngineDelivery(
                this,
                ref,
                slot,
                new ReplicationGroupMsgId(dispatch.context().originBits(), slot.rootMsgId()),
                message,
                slot.spooledTimeMillis(),
                placement.expirationMillis(),
                claimInfo,
                claimInfo.mustMark() ? new PendingDeliveryMark(ref, attempt, priority) : null);
        if (claimInfo.isBeyondHorizon()) {
            context()
                    .sink()
                    .storeMarks(List.of(new PendingDeliveryMark(ref, 0, priority)))
                    .await()
                    .orThrow();
        }
        context().tokens().add(delivery);
        return dispatcher.take(priority, delivery) ? delivery : null;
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
        wakeUp.set(runnable);
        if (dispatcher.registerWaiting(this)) {
            dispatch.wakeReplay();
        } else {
            runWakeUp();
        }
    }

    @Override
    public void cancelWait() {
        dispatcher.stopWaiting(this);
        unpark(); // a blocking receive on this session must register again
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
        unpark();
        runWakeUp();
    }

    private void unpark() {
        signalled = true;
        LockSupport.unpark(parkedThread);
    }

    private void runWakeUp() {
        execute(wakeUp.getAndSet(null));
    }

    void execute(@Nullable Runnable runnable) {
        if (runnable == null) {
            return;
        }
        if (runnable instanceof HandOff) {
            runnable.run();
            return;
        }
        try {
            dispatch.context().wakeUps().execute(runnable);
        } catch (RejectedExecutionException e) {
            // The server is stopping or has no free thread. Pass the signal to another waiting session, which may have
            // a thread.
            LOG.log(System.Logger.Level.DEBUG, "wake-up refused", e);
            dispatcher.stopWaiting(this);
        }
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
    void close(Consumer<EngineDelivery> unsettledHandler) {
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

    DispatchContext context() {
        return dispatch.context();
    }

    boolean isClosed() {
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
