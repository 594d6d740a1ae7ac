package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that a subject's snapshot is its last retained message. Only a crash may lose a direct one that is not written yet. */
final class Snapshots implements Invariant {
    static void checkReceived(Ledger ledger, Subscriber subscriber, ConfirmedMessage sent) {
        checkCurrent(ledger, retainedBefore(ledger, subscriber), sent);
        subscriber.snapshotSubjects.add(sent.send().topic());
    }

    static void checkArrived(Ledger ledger, Subscriber subscriber) {
        bySubject(retainedBefore(ledger, subscriber)).forEach((subject, retained) -> {
            if (!subscriber.snapshotSubjects.contains(subject)) {
                checkMayBeAbsent(ledger, retained);
            }
        });
    }

    /** Reads the subjects with direct messages after every step, because a subscriber rarely starts just after a crash. */
    @Override
    public void checkIdle(World world) {
        Ledger ledger = world.ledger;
        bySubject(ledger.published().filter(sent -> sent.send().retained())).forEach((subject, retained) -> {
            if (retained.stream().anyMatch(sent -> sent.send().isDirect())) {
                world.deployment
                        .owner()
                        .vpn(Broker.DEFAULT_VPN)
                        .live()
                        .snapshot(TopicName.of(subject))
                        .map(snapshot -> ledger.published(Send.numberOf(snapshot.message()))
                                .orElseThrow())
                        .ifPresentOrElse(
                                sent -> checkCurrent(ledger, retained.stream(), sent),
                                () -> checkMayBeAbsent(ledger, retained));
            }
        });
    }

    private static void checkCurrent(Ledger ledger, Stream<ConfirmedMessage> retained, ConfirmedMessage snapshot) {
        Violation.check(
                snapshot.send().retained()
                        && !snapshot.isExpired(ledger.nowMillis())
                        && !isReplaced(ledger, retained, snapshot),
                "wrong snapshot",
                "%s",
                snapshot);
    }

    /** A delayed message replaces the snapshot at some time after it is due, so only subjects without one are checked. */
    private static void checkMayBeAbsent(Ledger ledger, List<ConfirmedMessage> retained) {
        Violation.check(
                ledger.unflushedAtCrash.containsAll(retained)
                        || retained.stream()
                                .anyMatch(sent -> sent.isDelayed()
                                        || ((sent.mayBeExpired(ledger.nowMillis())
                                                        || ledger.deletedSnapshots.contains(sent))
                                                && !isReplaced(ledger, retained.stream(), sent))),
                "missing snapshot",
                "none of %s",
                retained);
    }

    private static boolean isReplaced(Ledger ledger, Stream<ConfirmedMessage> retained, ConfirmedMessage sent) {
        return retained.anyMatch(later -> later.follows(sent) && !ledger.unflushedAtCrash.contains(later));
    }

    private static Stream<ConfirmedMessage> retainedBefore(Ledger ledger, Subscriber subscriber) {
        return Stream.concat(
                        ledger.confirmed.stream().filter(sent -> sent.msgId() <= subscriber.subscribedAfterMsgId),
                        ledger.direct.stream().limit(subscriber.earlierDirect))
                .filter(sent -> sent.send().retained() && subscriber.wants(sent));
    }

    private static Map<String, List<ConfirmedMessage>> bySubject(Stream<ConfirmedMessage> messages) {
        return messages.collect(Collectors.groupingBy(sent -> sent.send().topic()));
    }
}
