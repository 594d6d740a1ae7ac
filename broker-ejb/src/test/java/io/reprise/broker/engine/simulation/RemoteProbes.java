package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.delivery.Delivery;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that exactly the messages that may have been seen are doubted, that a doubted message is sent alone on all
 * links of its connection, and that this pause has the promised length.
 */
final class RemoteProbes implements Invariant {
    private static final long MAX_PAUSE_MILLIS = 60_000;

    private final Map<SharedConnection, Integer> mostStrikes = new HashMap<>();
    private final Map<SharedConnection, Pause> pauses = new HashMap<>();

    /** A time in which messages waited, and no delivery began or ended. */
    private record Pause(List<OpenDelivery> open, long sinceMillis) {}

    static boolean needsProbe(ExpectedCopy copy, Delivery delivery) {
        return delivery.doubted() && copy.endpoint.policy().maxDeliveries() > 0;
    }

    private static long pauseMillis(int strikes) {
        return Math.min(MAX_PAUSE_MILLIS, 1_000L << Math.min(10, Math.max(0, strikes - 1)));
    }

    @Override
    public void checkDelivery(World world, Client client, ExpectedCopy copy, Delivery delivery) {
        Violation.check(
                delivery.doubted() ? copy.endpoint.mayHaveSuspectMessages : !copy.doubted,
                "doubted",
                "%s has doubted=%s",
                copy,
                delivery.doubted());
        if (!(client instanceof RemoteClient link)) {
            return;
        }
        SharedConnection connection = link.connection;
        for (OpenDelivery open : connection.openDeliveries().toList()) {
            if (!open.isVoid() && (open.probe || needsProbe(copy, delivery))) {
                long pausedMillis = world.ledger.nowMillis() - connection.quietMillis;
                Violation.check(
                        connection.mayHaveTimedOut
                                || pausedMillis
                                        >= pauseMillis(
                                                open.probe && open.step < world.ledger.step()
                                                        ? open.copy.minStrikes
                                                        : 0),
                        "probe not alone",
                        "%s got %s after %d ms, while %s is open",
                        client,
                        copy,
                        pausedMillis,
                        open.copy);
                connection.timedOut = true;
            }
        }
    }

    @Override
    public void checkIdle(World world) {
        RemoteClient.all(world)
                .map(link -> link.connection)
                .distinct()
                .forEach(connection -> checkPause(connection, world.ledger.nowMillis()));
    }

    private void checkPause(SharedConnection connection, long nowMillis) {
        List<OpenDelivery> open = connection.openDeliveries().toList();
        if (open.isEmpty()) {
            connection.quietMillis = nowMillis;
            mostStrikes.remove(connection);
        }
        int strikes = mostStrikes.merge(
                connection,
                connection.links.stream()
                        .flatMap(link -> link.binding.endpoint.copies.stream())
                        .mapToInt(copy -> copy.maxStrikes)
                        .max()
                        .orElse(0),
                Math::max);
        if (connection.links.stream().noneMatch(Progress::isOwedMessage)) {
            pauses.remove(connection);
            return;
        }
        Pause pause = pauses.compute(
                connection, (key, last) -> last != null && last.open.equals(open) ? last : new Pause(open, nowMillis));
        long pausedMillis = nowMillis - pause.sinceMillis;
        Violation.check(
                pausedMillis < pauseMillis(strikes),
                "pause too long",
                "%s have waited %d ms at %d strikes, with %s open, for %s",
                connection.links,
                pausedMillis,
                strikes,
                open.stream()
                        .map(held -> held.copy + (held.probe ? " as a probe" : ""))
                        .toList(),
                connection.links.stream()
                        .filter(Progress::isOwedMessage)
                        .map(link -> link.binding.endpoint.copies)
                        .toList());
    }
}
