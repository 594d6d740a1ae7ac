package io.reprise.broker.engine.simulation;

/** Checks that a conflating subscriber gets the newest message of each subject within an interval, and no other. */
final class Conflation implements Invariant {
    /** A subscriber that lags reads several intervals at once, and one that is ended gets its messages early. */
    static void checkUpdate(Ledger ledger, Subscriber subscriber, ConfirmedMessage sent) {
        if (!subscriber.conflates() || subscriber.lagged || subscriber.isRevoked(ledger)) {
            return;
        }
        Long previousMillis = subscriber.updatedMillis.put(sent.send().topic(), ledger.nowMillis());
        Violation.check(
                previousMillis == null || ledger.nowMillis() - previousMillis >= Subscriber.CONFLATION_MILLIS,
                "not conflated",
                "%s got %s in the interval of the previous update",
                subscriber,
                sent);
        Violation.check(
                ledger.published().noneMatch(later -> later.follows(sent)),
                "conflated to an old message",
                "%s got %s",
                subscriber,
                sent);
    }

    @Override
    public void checkIdle(World world) {
        Ledger ledger = world.ledger;
        for (Subscriber subscriber : world.subscribers.values()) {
            if (!subscriber.paused && subscriber.conflates()) {
                ledger.published()
                        .filter(sent -> subscriber.mustReceive(sent, ledger))
                        .forEach(sent -> checkWait(ledger.nowMillis(), subscriber, sent));
            }
        }
    }

    private static void checkWait(long nowMillis, Subscriber subscriber, ConfirmedMessage newest) {
        long sinceMillis =
                subscriber.owedSinceMillis.computeIfAbsent(newest.send().number(), number -> nowMillis);
        Violation.check(
                nowMillis - sinceMillis < Subscriber.CONFLATION_MILLIS,
                "newest message missing",
                "%s waits for %s",
                subscriber,
                newest);
    }
}
