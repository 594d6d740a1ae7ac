package io.reprise.broker.engine.simulation;

import java.util.List;

/**
 * Checks that a direct message does not overtake earlier messages on its subject, and that a subscriber loses direct
 * messages only from its own full buffer and is told how many.
 */
final class DirectMessages implements Invariant {
    /** Checks an update before the subscriber records it. */
    static void checkUpdate(Ledger ledger, Subscriber subscriber, ConfirmedMessage sent) {
        for (ConfirmedMessage direct : ledger.direct) {
            Violation.check(
                    !direct.follows(sent)
                            || !subscriber.received.contains(direct.send().number()),
                    "direct message overtook",
                    "%s got %s before %s",
                    subscriber,
                    direct,
                    sent);
        }
    }

    @Override
    public void checkIdle(World world) {
        for (Subscriber subscriber : world.subscribers.values()) {
            if (!subscriber.paused && !subscriber.conflates()) {
                checkDrops(world.ledger, subscriber);
            }
        }
    }

    private static void checkDrops(Ledger ledger, Subscriber subscriber) {
        long nowMillis = ledger.nowMillis();
        List<ConfirmedMessage> missing = ledger.direct.stream()
                .filter(sent -> subscriber.mustReceive(sent, ledger))
                .toList();
        long mayBeDropped = ledger.direct.stream()
                .filter(sent -> subscriber.lacks(sent, nowMillis))
                .filter(sent -> Math.max(sent.sentMillis(), sent.deliveryTimeMillis()) >= subscriber.subscribedMillis)
                .count();
        // Drops are reported with the next message, so the report waits if the buffered messages have expired.
        boolean mayBeUnreported = subscriber.awaitsDropReport
                || ledger.published()
                        .anyMatch(sent -> sent.mayBeExpired(nowMillis) && subscriber.lacks(sent, nowMillis));
        boolean holds = subscriber.request.buffer() == LiveSteps.Buffer.SMALL || subscriber.hasRestarted
                ? subscriber.discarded <= mayBeDropped && (subscriber.discarded >= missing.size() || mayBeUnreported)
                : subscriber.discarded == 0 && missing.isEmpty();
        Violation.check(
                holds,
                "direct messages dropped",
                "%s was told of %d drops, and lacks %s",
                subscriber,
                subscriber.discarded,
                missing);
    }
}
