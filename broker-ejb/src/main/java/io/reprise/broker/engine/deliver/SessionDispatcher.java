package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.order.FreeMessages;
import io.reprise.broker.engine.deliver.order.SelectorRouter;
import io.reprise.broker.engine.deliver.order.SelectorScan;
import io.reprise.broker.engine.deliver.read.MessageReader;
import io.reprise.broker.engine.deliver.read.ScatteredReader;
import io.reprise.broker.engine.deliver.read.StoredContent;
import io.reprise.broker.engine.deliver.state.ClaimInfo;
import io.reprise.broker.engine.deliver.state.DeliveryState;
import io.reprise.broker.engine.deliver.state.PendingDeliveryMark;
import io.reprise.broker.model.message.Message;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of an endpoint's dispatch that sessions call on their own threads, to take (claim) messages that are ready (free), read them,
 * pass them to the application and return them. Guarded by the {@link DispatchMonitor}. Signals and log access happen outside the monitor.
 */
final class SessionDispatcher {
    private final DispatchMonitor monitor;
    private final KeyOrderCheck keyGate;

    SessionDispatcher(DispatchMonitor monitor) {
        this.monitor = monitor;
        this.keyGate = new KeyOrderCheck(monitor);
    }

    // ---- Claiming and waiting ----

    /** Some clients bind a new flow for each message. Starting afresh, each of those would get a retry. Requires the monitor. */
    void continueRetryShare(EngineFlow bound) {
        bound.retryShare().continueFrom(monitor.messages().latestShare());
    }

    void endFailurePause(EngineFlow flow) {
        synchronized (monitor) {
            monitor.pauses().end(flow);
        }
    }

    /**
     * Claims a session's next message and prefetches more. Returns {@link FreeMessages#NONE} if none is available,
     * or {@link MessageChooser#SEARCHING}.
     * Other sessions can steal prefetched messages, so waiting ones are signalled.
     */
    long claim(EngineSession session) {
        long msgId;
        List<EngineSession> toWake;
        synchronized (monitor) {
            monitor.waiting().clearSignal(session);
            if (session.takesTurns()) {
                monitor.turns().join(session);
            }
            boolean mayTake = monitor.rules().mayTake(session) && session.flow().scan() == null;
            msgId = mayTake
                    ? monitor.messages()
                            .chooser()
                            .claimNext(
                                    session,
                                    monitor.rules().retryTurn(session.flow()),
                                    prefetch(session),
                                    monitor.waiting().idleCount())
                    : FreeMessages.NONE;
            monitor.waiting().caughtUp |= mayTake && msgId == FreeMessages.NONE;
            if (msgId != FreeMessages.NONE && msgId != MessageChooser.SEARCHING) {
                session.takesOnlyOne = false;
                monitor.waiting().served(session);
                if (!monitor.turns().isEmpty()) {
                    monitor.turns().taken(session, !monitor.messages().chooser().hasAny());
                }
            }
            boolean affectsOthers = monitor.redo().isActive()
                    || monitor.turns().isContested()
                    || !monitor.messages().buffers().isEmpty(session)
                    || monitor.messages().groups().isUsed();
            toWake = affectsOthers ? monitor.sessionsToWake() : List.of();
        }
        toWake.forEach(EngineSession::signal);
        return msgId;
    }

    /** Claims a message out of turn. Returns false if it is no longer free, or the session may not take one now. */
    boolean claim(EngineSession session, long msgId) {
        return monitor.tryChange(() ->
                monitor.rules().mayTake(session) && monitor.messages().chooser().claimFree(session, msgId));
    }

    /** Prefetching is off while any flow has a selector, because selectors see only free messages, while sessions take turns, for a failing bean and in a redo. */
    private int prefetch(EngineSession session) {
        return session.takesOnlyOne
                        || monitor.messages().free().hasScans()
                        || monitor.turns().isContested()
                        || session.flow().isFailing()
                        || monitor.redo().beansTakeTurns()
                        || monitor.redo().isActive()
                ? 0
                : session.flow().prefetch(monitor.config());
    }

    /** Returns the next free message that a session's selector has not examined, or null. The message stays free. */
    SelectorScan.@Nullable Step peek(EngineSession session, SelectorScan scan) {
        synchronized (monitor) {
            monitor.waiting().clearSignal(session);
            if (!monitor.rules().mayTake(session)) {
                return null;
            }
            SelectorScan.Step step = monitor.messages()
                    .chooser()
                    .peek(session, scan, monitor.rules().retryTurn(session.flow()));
            monitor.waiting().caughtUp |= step == null;
            return step;
        }
    }

    /** The inputs that determine the result of matching a message against all selectors. */
    record MatchInputs(SelectorRouter.Selectors selectors, int attempts) {}

    MatchInputs matchInputs(long msgId) {
        synchronized (monitor) {
            return new MatchInputs(
                    monitor.messages().free().router().selectors(),
                    monitor.messages().attempts(msgId));
        }
    }

    /** Gives a message to the scans that it matches, and wakes one of their sessions. An outdated result is ignored. */
    void route(EngineSession session, SelectorScan.Step step, MatchInputs inputs, Collection<SelectorScan> matching) {
        EngineSession toWake = null;
        synchronized (monitor) {
            boolean routed = inputs.equals(matchInputs(step.msgId()))
                    && monitor.messages().free().router().route(step.lane(), step.msgId(), matching);
            if (routed
                    && !matching.isEmpty()
                    && !matching.contains(session.flow().scan())) {
                toWake = monitor.waiting()
                        .signalFirst(other -> other.flow().scan() != null
                                && matching.contains(other.flow().scan())
                                && monitor.rules().mayTake(other));
            }
        }
        if (toWake != null) {
            toWake.signal();
        }
    }

    /** Claims a matching message. Returns false if it is no longer free, or the session may not take one now. */
    boolean claimMatching(EngineSession session, SelectorScan scan, long msgId) {
        return monitor.tryChange(() -> {
            if (!monitor.rules().mayTake(session)) {
                scan.rescan(monitor.messages().free(), msgId);
                return false;
            }
            if (monitor.messages().remoteHistory().isWithheld(session, msgId)) {
                monitor.messages().chooser().passOver(session, scan, msgId);
                return false;
            }
            return monitor.messages().chooser().claimFree(session, msgId);
        });
    }

    /** Records that a peeked message does not match a session's selector, and signals a session that it may match. */
    void passOver(EngineSession session, SelectorScan scan, long msgId) {
        monitor.change(() -> monitor.messages().chooser().passOver(session, scan, msgId));
    }

    /** Adds a peeked message to the {@code IdIndex}. */
    void index(long msgId, Message message) {
        synchronized (monitor) {
            monitor.messages().index(monitor.messages().free().lane(msgId), msgId, message);
        }
    }

    /** Signals a session that can take a message, as when this one was woken for a message that it does not match. */
    void forwardSignal() {
        monitor.change(() -> {});
    }

    /** Schedules a peeked message that could not be read to be examined again by the flow's next session. */
    void rescan(SelectorScan scan, long msgId) {
        monitor.change(() -> scan.rescan(monitor.messages().free(), msgId));
    }

    /**
     * Registers a session as waiting. Only registered sessions are signalled, so that no signal goes to a session that
     * is not receiving.
     *
     * @return false if the session need not wait, because a message is available or the session has ended
     */
    boolean registerWaiting(EngineSession session) {
        synchronized (monitor) {
            if (session.isEnded()
                    || monitor.rules().mayTake(session)
                            && monitor.messages().chooser().hasAnyFor(session)) {
                return false;
            }
            monitor.waiting().add(session);
            return true;
        }
    }

    /** Unregisters a waiting session, and passes any signal that it had on to the next. */
    void stopWaiting(EngineSession session) {
        monitor.change(() -> {
            monitor.waiting().remove(session);
            monitor.turns().leave(session);
        });
    }

    /** Gives a remote session's share of the messages to the others. */
    void leaveTurns(EngineSession session) {
        monitor.change(() -> monitor.turns().leave(session));
    }

    /** Returns a session's prefetched messages uncounted, and signals the sessions that can take them. */
    void releasePrefetched(EngineSession session) {
        monitor.change(() -> {
            monitor.messages().buffers().release(session);
            session.takesOnlyOne = true;
        });
    }

    /** Unregisters a closed session, and returns its prefetched messages uncounted. */
    void sessionClosed(EngineSession session) {
        monitor.changeAndWakeAll(() -> {
            monitor.turns().leave(session);
            monitor.waiting().remove(session);
            monitor.messages().sessionClosed(session);
        });
        monitor.redo().wakeNext();
    }

    // ---- Delivering ----

    /** Reads a message for delivery; see {@link MessageReader#read(long)}. */
    @Nullable
    StoredContent read(long msgId) {
        MessageReader reader = monitor.context().reader();
        StoredContent stored = monitor.hasPriorities() || monitor.redo().isActive()
                ? reader.scattered().read(monitor.config().id(), msgId, () -> upcoming(msgId))
                : null;
        return stored == null ? reader.read(msgId) : stored;
    }

    /** Returns the messages likely to be read next: those taken or prefetched, and then those that follow this one. */
    private List<Long> upcoming(long msgId) {
        synchronized (monitor) {
            MessageStateTable messages = monitor.messages();
            return Stream.of(
                            messages.claims().unread(),
                            messages.buffers().ids(),
                            messages.free().hiddenCopies().ids(),
                            messages.free().following(msgId, ScatteredReader.MAX_MESSAGES))
                    .flatMap(ids -> ids)
                    .limit(ScatteredReader.MAX_MESSAGES)
                    .toList();
        }
    }

    /** See {@link DispatchMonitor#hasPriorities}. */
    boolean hasPriorities() {
        return monitor.hasPriorities();
    }

    ForbiddenMessages forbidden() {
        return new ForbiddenMessages(monitor);
    }

    KeyOrderCheck keyGate() {
        return keyGate;
    }

    /** Returns the delivery history of a claimed message. */
    ClaimInfo claimInfo(int priority, long msgId) {
        synchronized (monitor) {
            int attempts = monitor.messages().attempts(msgId);
            // A copy that a replay added after a crash cannot have been delivered before the crash, however old its id
            // is.
            boolean suspect = monitor.backlogs().isCopy(msgId)
                    ? msgId <= monitor.backlogs().suspectMsgId()
                            || monitor.redo().mayHaveBeenDelivered(msgId)
                    : monitor.horizon().isSuspect(priority, msgId);
            return new ClaimInfo(
                    attempts,
                    monitor.horizon().isBeyond(priority, msgId),
                    suspect || monitor.messages().remoteHistory().isSuspect(msgId),
                    monitor.messages().remoteHistory().strikes(msgId),
                    monitor.messages().remoteHistory().annotations().of(msgId),
                    monitor.messages().counts().isRejected(msgId));
        }
    }

    /**
     * Attaches a delivery to its claim after the message was read. Returns false if the message was removed meanwhile
     * or the session has ended. A session is marked as closed before it collects its deliveries, so none is left behind
     * with a closed session.
     */
    boolean take(int priority, EngineDelivery delivery) {
        EngineSession session = delivery.session();
        boolean taken;
        boolean advanceHorizon;
        synchronized (monitor) {
            if (!monitor.isCurrent(delivery) || !monitor.messages().claims().isClaimedBy(session, delivery.msgId())) {
                return false;
            }
            taken = !session.isEnded() && monitor.messages().soloAttempts().admits(delivery, monitor);
            advanceHorizon = taken && monitor.horizon().shouldAdvance(priority, delivery.msgId());
            if (taken) {
                monitor.messages().attachDelivery(delivery);
            }
        }
        if (!taken) {
            release(session, delivery.msgId());
        }
        if (advanceHorizon) {
            monitor.context().sink().storeMarks(List.of(new PendingDeliveryMark(delivery.ref(), 0, priority)));
        }
        return taken;
    }

    /**
     * Records that a delivery is being passed to the application. From here on it counts as an attempt. Returns false
     * if its message was removed meanwhile, the session has ended or the ownership of the VPN is unconfirmed.
     */
    boolean present(EngineDelivery delivery) {
        return handOut(delivery, delivery::recordPresented);
    }

    /** As {@link #present}, for a remote consumer: nothing is recorded in the log. */
    boolean send(EngineDelivery delivery, Runnable onOutcome) {
        return handOut(delivery, () -> delivery.recordSent(onOutcome));
    }

    private boolean handOut(EngineDelivery delivery, Runnable transition) {
        EngineSession session = delivery.session();
        boolean isFirstDelivery;
        synchronized (monitor) {
            if (session.isEnded()
                    || !monitor.messages().claims().isClaimedBy(delivery)
                    || !monitor.context().mayPresent().getAsBoolean()) {
                return false;
            }
            monitor.messages().present(delivery, transition);
            monitor.redo().handedOut(delivery);
            isFirstDelivery =
                    delivery.deliveryCount() == 1 && !monitor.backlogs().isCopy(delivery.msgId());
            boolean isRedelivery = delivery.deliveryCount() > 1;
            monitor.counters().redelivered += isRedelivery ? 1 : 0;
            session.flow().countPresented(isRedelivery);
        }
        monitor.redo().wakeNext();
        SettlementSink sink = monitor.context().sink();
        long nowMillis = monitor.context().clock().millis();
        monitor.traffic().sent().add(nowMillis, delivery.ref().sizeBytes());
        if (isFirstDelivery) {
            sink.delivered(nowMillis - delivery.spooledTimeMillis());
        }
        if (!delivery.isMarked() && !delivery.wasSent() && !delivery.batchRole().isShareable()) {
            sink.presented(delivery);
        }
        return true;
    }

    /** Whether delivery depends on a session's acknowledgements, because of group order or its limit of unacknowledged messages. */
    boolean awaitsAcknowledgements(EngineSession session) {
        synchronized (monitor) {
            return monitor.messages().groups().isUsed()
                    || !session.flow().hasCapacity(monitor.config().settings().maxDeliveredUnackedMsgsPerFlow());
        }
    }

    void wakeAll() {
        monitor.changeAndWakeAll(() -> {});
    }

    List<EngineDelivery> presentedTo(EngineSession session) {
        synchronized (monitor) {
            return monitor.messages().claims().presentedTo(session);
        }
    }

    // ---- Returning ----

    /** Returns a delivery to the endpoint without counting it. A record of it in the log is withdrawn first. */
    void release(EngineDelivery delivery) {
        if (delivery.isVoided()) {
            synchronized (monitor) {
                monitor.withdrawVoided(delivery);
            }
        }
        if (delivery.isMarked()) {
            beginReturn(delivery, DeliveryState.RETURNING);
            monitor.context().sink().release(delivery);
        } else {
            releaseUnmarked(delivery);
        }
    }

    /** Makes a delivery's message deliverable again without counting an attempt, if this delivery still holds the claim. */
    void releaseUnmarked(EngineDelivery delivery) {
        monitor.change(() -> {
            if (monitor.messages().claims().isClaimedBy(delivery)) {
                monitor.messages().release(delivery.session(), delivery.msgId());
            }
        });
    }

    /** Makes a message deliverable again without counting an attempt, if this session still holds the claim. */
    void release(EngineSession session, long msgId) {
        monitor.change(() -> monitor.messages().release(session, msgId));
    }

    /**
     * Records that a delivery's message is being returned. The session's prefetched messages are also returned,
     * uncounted, so that they cannot overtake it.
     *
     * @param state {@code FAILED} or {@code RETURNING}
     */
    void beginReturn(EngineDelivery delivery, DeliveryState state) {
        boolean nothingPrefetched;
        synchronized (monitor) {
            if (monitor.isCurrent(delivery)) {
                monitor.messages().markReturning(delivery, state);
            }
            nothingPrefetched = monitor.messages().buffers().isEmpty(delivery.session());
        }
        if (!nothingPrefetched) {
            monitor.changeAndWakeAll(() -> monitor.messages().buffers().release(delivery.session()));
        }
    }

    /**
     * Returns whether the delivery's message has been claimed again. This happens if a replay started after the
     * delivery, failed, and restored the message. Only an acknowledgement of the old delivery then has an effect.
     */
    boolean wasClaimedAgain(EngineDelivery delivery) {
        synchronized (monitor) {
            return monitor.isCurrent(delivery) && monitor.messages().claims().wasClaimedAgain(delivery);
        }
    }

    /** Withholds a corrupt message from delivery. Returns false if it was removed meanwhile. */
    boolean hold(EngineSession session, long msgId) {
        return monitor.tryChange(() -> monitor.messages().hold(session, msgId));
    }
}
