package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveMessageType;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.SubjectPosition;
import java.util.List;

/**
 * Checks that a live subscriber gets its snapshots or missed messages, and then every later message once and in order,
 * unless the broker reports that it cannot recover. No message may arrive before its delivery time or after its expiry.
 * A subscriber that reads faster than its subjects change must reach the live messages, without being ended.
 * {@link Snapshots}, {@link DirectMessages} and {@link Conflation} add their rules to the events that are read here.
 */
final class LiveStreams implements Invariant {
    @Override
    public void observe(World world) {
        for (Subscriber subscriber : List.copyOf(world.subscribers.values())) {
            boolean more = !subscriber.paused;
            while (more) {
                more = read(world, subscriber);
                world.awaitEngine();
            }
        }
    }

    /** Reads and checks the available events. Returns whether more may follow once the engine is idle. */
    private static boolean read(World world, Subscriber subscriber) {
        boolean any = false;
        for (LiveEvent event = subscriber.subscription.poll(); event != null; event = subscriber.subscription.poll()) {
            check(world.ledger, subscriber, event);
            any = true;
        }
        if (!subscriber.subscription.isEnded()) {
            subscriber.completeThroughMsgId = Math.max(
                    subscriber.completeThroughMsgId,
                    subscriber.subscription.idlePosition().orElse(-1));
            return any;
        }
        Violation.check(
                subscriber.isRevoked(world.ledger)
                        || (subscriber.lagged
                                && !subscriber.subscription.endReason().contains("did not keep up")),
                "subscription ended",
                "%s: %s",
                subscriber,
                subscriber.subscription.endReason());
        new LiveSteps.Recover(subscriber.request.slot()).apply(world);
        return world.subscribers.containsValue(subscriber);
    }

    /**
     * Subscribers do not read during an idle step, which exceeds the 15 s in which they must read a large message
     * that was delayed or conflated. Recovery is still checked.
     */
    private static boolean mayMissWaiting(Ledger ledger, Subscriber subscriber) {
        return ledger.lastIdleStep == ledger.step()
                && ledger.confirmed.stream()
                        .filter(sent -> subscriber.conflates()
                                || (sent.isDelayed() && sent.deliveryTimeMillis() > subscriber.afterMillis))
                        .anyMatch(sent -> subscriber.lacks(sent, ledger.nowMillis()));
    }

    static void check(Ledger ledger, Subscriber subscriber, LiveEvent event) {
        subscriber.tables.forEach(table -> table.accept(event));
        if (event instanceof LiveEvent.Received received) {
            int number = Send.numberOf(received.message().message());
            ConfirmedMessage sent = ledger.published(number).orElse(null);
            Violation.check(
                    sent != null && subscriber.wants(sent) && !ledger.withdrawn.contains(sent),
                    "unexpected live message",
                    "%s got #%d",
                    subscriber,
                    number);
            if (!isResent(ledger, received, sent)) {
                checkMessage(ledger, subscriber, sent, received.type());
            }
            subscriber.discarded += received.discardedBefore();
            received.covers().ifPresent(covers -> subscriber.completeThroughMsgId = covers);
        } else if (event instanceof LiveEvent.Recovered recovered && !recovered.complete()) {
            Violation.check(
                    !subscriber.hasBegun || subscriber.lagged || mayMissWaiting(ledger, subscriber),
                    "needless resync",
                    "%s",
                    subscriber);
            subscriber.isResyncing = true;
        } else if (event instanceof LiveEvent.Begun begun) {
            checkStart(ledger, subscriber, begun.covers());
            if (subscriber.completeThroughMsgId < 0
                    && subscriber.request.start() instanceof LiveStart.Snapshot
                    && !subscriber.lagged) {
                Snapshots.checkArrived(ledger, subscriber);
            }
            subscriber.completeThroughMsgId = begun.covers();
        }
    }

    private static void checkStart(Ledger ledger, Subscriber subscriber, long msgId) {
        if (subscriber.isResyncing && (subscriber.hasBegun || subscriber.lagged)) {
            subscriber.restartAt(msgId, ledger.nowMillis());
        } else if (subscriber.isResyncing) {
            subscriber.skipToSubscription();
        }
        subscriber.uncheckedSnapshots.forEach(sent -> Snapshots.checkReceived(ledger, subscriber, sent));
        subscriber.uncheckedSnapshots.forEach(
                sent -> subscriber.markedDirect.add(sent.send().number()));
        subscriber.uncheckedSnapshots.clear();
        subscriber.isResyncing = false;
        subscriber.hasBegun = true;
    }

    /** A resent duplicate reaches live subscribers again, without a position. */
    private static boolean isResent(Ledger ledger, LiveEvent.Received received, ConfirmedMessage sent) {
        return ledger.resent.contains(sent.send().number())
                && received.message().position().equals(SubjectPosition.NONE);
    }

    private static void checkMessage(
            Ledger ledger, Subscriber subscriber, ConfirmedMessage sent, LiveMessageType type) {
        long nowMillis = ledger.nowMillis();
        Violation.check(nowMillis >= sent.deliveryTimeMillis(), "live message early", "%s got %s", subscriber, sent);
        Violation.check(!sent.isExpired(nowMillis), "live message expired", "%s got %s", subscriber, sent);
        if (type == LiveMessageType.UPDATE) {
            subscriber.awaitsDropReport = false;
            Conflation.checkUpdate(ledger, subscriber, sent);
            DirectMessages.checkUpdate(ledger, subscriber, sent);
        }
        if (sent.send().isDirect() && type != LiveMessageType.SNAPSHOT) {
            checkDirect(subscriber, sent, type);
            return;
        }
        switch (type) {
            case SNAPSHOT -> addSnapshot(subscriber, sent);
            case HISTORICAL -> {}
            case UPDATE, RECOVERED -> checkOrder(ledger, subscriber, sent);
        }
    }

    private static void checkDirect(Subscriber subscriber, ConfirmedMessage sent, LiveMessageType type) {
        int number = sent.send().number();
        boolean isUnmarked = subscriber.markedDirect.add(number);
        boolean isNew = type == LiveMessageType.UPDATE
                ? subscriber.received.add(number)
                : type == LiveMessageType.RECOVERED && isUnmarked;
        Violation.check(isNew, "direct message repeated", "%s got %s as %s", subscriber, sent, type);
        if (type == LiveMessageType.RECOVERED) {
            addSnapshot(subscriber, sent);
        }
    }

    /** A later pass of a resynchronisation replaces a snapshot. */
    private static void addSnapshot(Subscriber subscriber, ConfirmedMessage sent) {
        subscriber.uncheckedSnapshots.removeIf(
                earlier -> earlier.send().topic().equals(sent.send().topic()));
        subscriber.uncheckedSnapshots.add(sent);
    }

    private static void checkOrder(Ledger ledger, Subscriber subscriber, ConfirmedMessage sent) {
        Violation.check(
                subscriber.received.add(sent.send().number())
                        && (sent.isDelayed() || sent.msgId() > subscriber.afterMsgId),
                "live message repeated",
                "%s got %s",
                subscriber,
                sent);
        for (ConfirmedMessage earlier : ledger.confirmed) {
            Violation.check(
                    earlier.msgId() >= sent.msgId() || earlier.isDelayed() || !subscriber.mustReceive(earlier, ledger),
                    "live order",
                    "%s got %s before %s",
                    subscriber,
                    sent,
                    earlier);
        }
    }

    @Override
    public void checkIdle(World world) {
        for (Subscriber subscriber : world.subscribers.values()) {
            if (!subscriber.paused) {
                Violation.check(
                        !subscriber.isRevoked(world.ledger),
                        "revoked subscriber",
                        "%s is still subscribed",
                        subscriber);
                world.ledger.confirmed.forEach(sent -> Violation.check(
                        subscriber.conflates() || !subscriber.mustReceive(sent, world.ledger),
                        "live message missing",
                        "%s waits for %s",
                        subscriber,
                        sent));
            }
        }
    }
}
