package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.testing.SubscriberTable;
import io.reprise.broker.model.testing.SubscriberTable.Rules;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import java.util.HashMap;
import java.util.Map;

/** Checks that the last values of each subscriber, and of the mirror beside it, equal the broker's snapshots. */
final class SubscriberTables implements Invariant {
    static SubscriberTable newTable(Rules rules) {
        return new SubscriberTable(rules, SubscriberTables::valueOf);
    }

    private static String valueOf(LiveMessage live) {
        return "#" + Send.numberOf(live.message());
    }

    @Override
    public void observe(World world) {
        for (Subscriber subscriber : world.subscribers.values()) {
            if (!subscriber.paused) {
                do {
                    world.awaitEngine();
                } while (!subscriber.mirror.drain().isEmpty());
            }
        }
    }

    @Override
    public void checkIdle(World world) {
        for (Subscriber subscriber : world.subscribers.values()) {
            try {
                if (!subscriber.paused) {
                    check(world, subscriber);
                }
            } catch (AssertionError e) {
                throw new Violation("wrong table", subscriber + ": " + e.getMessage(), e);
            }
        }
    }

    private static void check(World world, Subscriber subscriber) {
        LiveSubjects live = world.deployment.owner().vpn(Broker.DEFAULT_VPN).live();
        Map<String, String> snapshots = new HashMap<>();
        world.ledger
                .published()
                .filter(sent -> sent.send().retained() && subscriber.wants(sent))
                .map(sent -> sent.send().topic())
                .distinct()
                .forEach(subject -> live.snapshot(TopicName.of(subject))
                        .ifPresent(snapshot -> snapshots.put(subject, valueOf(snapshot))));
        subscriber.mirror.table.check(snapshots);
        // A conflating subscriber is up to an interval behind, which Conflation checks.
        if (subscriber.request.start() instanceof LiveStart.Snapshot && !subscriber.conflates()) {
            // Only a mirror learns that a crash has lost a direct snapshot.
            world.ledger.unflushedAtCrash.forEach(
                    sent -> snapshots.remove(sent.send().topic()));
            subscriber.tables.forEach(table -> table.checkIgnoringRemoved(snapshots));
        }
    }
}
