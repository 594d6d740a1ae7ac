package io.reprise.broker.engine.deliver;

import io.reprise.broker.model.message.Message;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How a message of an endpoint gets to a session and back: claimed, read, taken, presented, given back. Sessions call it, on their own
 * threads. Guarded by the {@link DispatchMonitor}; sessions are signalled, and the log is asked, outside of it.
 */
final class HandOver {
    private final DispatchMonitor monitor;
    private final KeyGate keyGate;

    HandOver(DispatchMonitor monitor) {
        this.monitor = monitor;
        this.keyGate = new KeyGate(monitor);
    }

    // ---- looking and waiting ----

    /**
     * Takes the next message for a session, and more ahead for it; {@link FreeMessages#NONE} if there is none for it now. One
     * taken ahead is out of nobody's reach: if others wait, they are signalled.
     */
    long claim(EngineSession session) {
        long msgId;
        List<EngineSession> woken;
        synchronized (monitor) {
            monitor.waiting().looks(session);
            msgId = monitor.mayTake(session) && session.flow().scan() == null
                    ? monitor.places()
                            .claimNext(
                                    session,
                                    prefetch(session),
                                    monitor.waiting().hungry())
                    : FreeMessages.NONE;
            woken = monitor.places().buffers().isEmpty(session) ? List.of() : monitor.woken();
        }
        woken.forEach(EngineSession::signal);
        return msgId;
    }

    /** Where a selector looks nothing is sent ahead: a selector sees what is free, and whoever it is for must find it there. */
    private int prefetch(EngineSession session) {
        return monitor.places().free().isWatched() ? 0 : session.flow().prefetch(monitor.config());
    }

    /**
     * The next free message that the selector of a session has not seen; null if there is none for it now. It stays free for
     * everybody.
     */
    SelectorScan.@Nullable Step peek(EngineSession session, SelectorScan scan) {
        synchronized (monitor) {
            monitor.waiting().looks(session);
            return monitor.mayTake(session) ? scan.next(monitor.places().free()) : null;
        }
    }

    /** What the result of matching a message against all selectors depends on. */
    record Routing(SelectorRouter.Selectors selectors, int attempts) {}

    Routing routing(long msgId) {
        synchronized (monitor) {
            return new Routing(
                    monitor.places().free().router().selectors(),
                    monitor.places().attempts(msgId));
        }
    }

    /** Gives a message to the scans that it matches, and wakes one of their sessions. An outdated result is ignored. */
    void route(EngineSession session, SelectorScan.Step step, Routing routing, Collection<SelectorScan> matching) {
        EngineSession woken = null;
        synchronized (monitor) {
            boolean routed = routing.equals(routing(step.msgId()))
                    && monitor.places().free().router().route(step.priority(), step.msgId(), matching);
            if (routed
                    && !matching.isEmpty()
                    && !matching.contains(session.flow().scan())) {
                woken = monitor.waiting()
                        .signalFirst(other -> other.flow().scan() != null
                                && matching.contains(other.flow().scan())
                                && monitor.mayTake(other));
            }
        }
        if (woken != null) {
            woken.signal();
        }
    }

    /** Takes a message that the session's selector wants; false if somebody else has it, or the session may take none now. */
    boolean claimWanted(EngineSession session, SelectorScan scan, long msgId) {
        return monitor.tryChange(() -> {
            if (!monitor.mayTake(session)) {
                scan.lookAgain(monitor.places().free(), msgId);
                return false;
            }
            return !monitor.places().remote().isWithheld(session, msgId)
                    && monitor.places().claimFree(session, msgId);
        });
    }

    /** Adds a peeked message to the {@link IdIndex}. */
    void index(long msgId, Message message) {
        synchronized (monitor) {
            monitor.places().index(monitor.places().free().lane(msgId), msgId, message);
        }
    }

    /** A selector doesn't want what its session may have been signalled for: another may. */
    void passOn() {
        monitor.change(() -> {});
    }

    /** A peeked message could not be read: it is to be looked at again, by whoever comes first. */
    void lookAgain(SelectorScan scan, long msgId) {
        monitor.change(() -> scan.lookAgain(monitor.places().free(), msgId));
    }

    /**
     * Notes that the session waits: one who is not noted is never signalled, so that no message is left to somebody who
     * doesn't look.
     *
     * @return false if there is something for it now, or never will be: it need not wait
     */
    boolean waits(EngineSession session) {
        synchronized (monitor) {
            if (session.isOver() || monitor.mayTake(session) && monitor.places().hasAnyFor(session)) {
                return false;
            }
            monitor.waiting().add(session);
            return true;
        }
    }

    /** The session no longer waits; a signal it may have had goes to the next. */
    void stopWaiting(EngineSession session) {
        monitor.change(() -> monitor.waiting().remove(session));
    }

    /** A closed session no longer waits, and what was sent ahead to it goes back uncounted. */
    void leave(EngineSession session) {
        monitor.changeForAll(() -> {
            monitor.waiting().remove(session);
            monitor.places().leave(session);
        });
    }

    // ---- taking ----

    /** Reads a message for delivery; see {@link MessageReader#read(long)}. */
    @Nullable
    StoredContent read(long msgId) {
        MessageReader reader = monitor.context().reader();
        StoredContent stored = monitor.hasPriorities()
                ? reader.scattered().read(monitor.config().id(), msgId, () -> upcoming(msgId))
                : null;
        return stored == null ? reader.read(msgId) : stored;
    }

    /** The messages that sessions have reserved and not read, and the free ones that follow this one in its priority. */
    private List<Long> upcoming(long msgId) {
        synchronized (monitor) {
            MessagePlaces places = monitor.places();
            return Stream.of(
                            places.claims().unread(),
                            places.buffers().ids(),
                            places.free().following(msgId, ScatteredReader.MAX_MESSAGES))
                    .flatMap(ids -> ids)
                    .limit(ScatteredReader.MAX_MESSAGES)
                    .toList();
        }
    }

    KeyGate keyGate() {
        return keyGate;
    }

    /** What is to be known of a claimed message before it is delivered. */
    Outlook outlook(int priority, long msgId) {
        synchronized (monitor) {
            int soFar = monitor.places().attempts(msgId);
            // What a replay has put here since an unclean stop was not presented before it, however old it is.
            boolean suspect = monitor.backlogs().isCopy(msgId)
                    ? msgId <= monitor.backlogs().suspectMsgId()
                    : monitor.horizon().isSuspect(priority, msgId);
            return new Outlook(
                    soFar,
                    monitor.horizon().isBeyond(priority, msgId),
                    suspect || monitor.places().remote().isSuspect(msgId),
                    monitor.places().remote().strikes(msgId));
        }
    }

    /**
     * The claimed message was read and is the session's; false if it was taken away meanwhile, or the session was closed: it closes
     * before it asks what it has, so that nothing is handed to a closed one and forgotten.
     */
    boolean take(int priority, EngineDelivery delivery) {
        EngineSession session = delivery.session();
        boolean taken;
        boolean moves;
        synchronized (monitor) {
            if (!monitor.isCurrent(delivery) || !monitor.places().claims().isOf(session, delivery.msgId())) {
                return false;
            }
            taken = !session.isOver() && monitor.places().solo().admits(delivery, monitor);
            moves = taken && monitor.horizon().shouldMove(priority, delivery.msgId());
            if (taken) {
                monitor.places().read(delivery);
            }
        }
        if (!taken) {
            release(session, delivery.msgId());
        }
        if (moves) {
            monitor.context().sink().announce(new Announcement(delivery.ref(), 0, priority));
        }
        return taken;
    }

    /**
     * The delivery is presented now; false if its message was taken away meanwhile, or the session was closed. This is where a
     * message that was sent ahead, or taken, becomes one that counts [spec 4.3].
     */
    boolean present(EngineDelivery delivery) {
        return handOut(delivery, delivery::presentNow);
    }

    /** As {@link #present}, for a remote consumer: nothing is recorded in the log. */
    boolean send(EngineDelivery delivery, Runnable onOutcome) {
        return handOut(delivery, () -> delivery.sendNow(onOutcome));
    }

    private boolean handOut(EngineDelivery delivery, Runnable transition) {
        EngineSession session = delivery.session();
        boolean first;
        synchronized (monitor) {
            if (session.isOver()
                    || !monitor.places().claims().isOf(delivery)
                    || !monitor.context().mayPresent().getAsBoolean()) {
                return false;
            }
            monitor.places().present(delivery, transition);
            first = delivery.deliveryCount() == 1 && !monitor.backlogs().isCopy(delivery.msgId());
            boolean again = delivery.deliveryCount() > 1;
            monitor.counters().redelivered += again ? 1 : 0;
            session.flow().presented(again);
        }
        SettlementSink sink = monitor.context().sink();
        long nowMillis = monitor.context().clock().millis();
        monitor.traffic().sent().add(nowMillis, delivery.ref().sizeBytes());
        if (first) {
            sink.delivered(nowMillis - delivery.spooledTimeMillis());
        }
        if (!delivery.isMarked() && !delivery.wasSent() && !delivery.batchRole().isShareable()) {
            sink.presented(delivery);
        }
        return true;
    }

    void wakeAll() {
        monitor.changeForAll(() -> {});
    }

    /** Deliveries presented to a session and not settled. */
    List<EngineDelivery> presentedTo(EngineSession session) {
        synchronized (monitor) {
            return monitor.places().claims().presentedTo(session);
        }
    }

    // ---- back ----

    /** A delivery that nobody has seen goes back to its place uncounted; its mark, if there is one, is taken back first. */
    void release(EngineDelivery delivery) {
        if (delivery.isMarked()) {
            returning(delivery, DeliveryFact.RETURNING);
            monitor.context().sink().release(delivery);
        } else {
            releaseUnmarked(delivery);
        }
    }

    /** A delivery's message goes back to its place uncounted, if it still is there and its session's. */
    void releaseUnmarked(EngineDelivery delivery) {
        monitor.change(() -> {
            if (monitor.places().claims().isOf(delivery)) {
                monitor.places().giveBack(delivery.session(), delivery.msgId());
            }
        });
    }

    /** A message goes back to its place uncounted, if it still is this session's. */
    void release(EngineSession session, long msgId) {
        monitor.change(() -> monitor.places().giveBack(session, msgId));
    }

    /**
     * A delivery's message is on its way back to its place, and what was sent ahead to its session goes back too, uncounted, since it
     * comes after it.
     *
     * @param why {@code FAILED} or {@code RETURNING}
     */
    void returning(EngineDelivery delivery, DeliveryFact why) {
        boolean nothingAhead;
        synchronized (monitor) {
            if (monitor.isCurrent(delivery)) {
                monitor.places().returning(delivery, why);
            }
            nothingAhead = monitor.places().buffers().isEmpty(delivery.session());
        }
        if (!nothingAhead) {
            monitor.changeForAll(() -> monitor.places().buffers().giveBack(delivery.session()));
        }
    }

    /**
     * Whether its message is with somebody else by now, or with its session once more: a replay began after it was delivered, failed, and
     * the message came back. What is settled of it but by an acknowledgement says nothing then.
     */
    boolean isOvertaken(EngineDelivery delivery) {
        synchronized (monitor) {
            return monitor.isCurrent(delivery) && monitor.places().claims().isOvertaken(delivery);
        }
    }

    /** A damaged message is kept out of the way; false if it was taken away meanwhile. */
    boolean hold(EngineSession session, long msgId) {
        return monitor.tryChange(() -> monitor.places().hold(session, msgId));
    }
}
