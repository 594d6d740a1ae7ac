package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.replay.ReplayPreview;
import io.reprise.broker.model.replay.ReplayStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The expected state of a running replay. The ledger expects its copies from the start, regardless of when the broker
 * adds them to the endpoint.
 */
final class ReplayLedger {
    final List<ExpectedCopy> setAside;
    final int ratePerSecond;

    /** The kept messages in the range. The broker replays one only if it leaves the endpoint before the replay reaches it. */
    private final List<ExpectedCopy> skipped = new ArrayList<>();

    /** Whether the broker still holds live messages back. */
    boolean holdsBack = true;

    /** The last id that the broker has scanned. */
    long cursorMsgId;

    /** The last message that an operator or the whole quota has trimmed since the start, or -1. */
    long forcedTrimMsgId = -1;

    /** The order of a replay of consumed messages; otherwise empty. */
    private List<ConfirmedMessage> consumedOrder = List.of();

    private ReplayLedger(List<ExpectedCopy> setAside, int ratePerSecond) {
        this.setAside = new ArrayList<>(setAside);
        this.ratePerSecond = ratePerSecond;
    }

    /** @param discardable tells the waiting messages that the replay may discard from those that it merges, unless it keeps all */
    static void start(
            EndpointLedger endpoint,
            List<ConfirmedMessage> range,
            int ratePerSecond,
            boolean keepsBacklog,
            Predicate<ExpectedCopy> discardable) {
        begin(endpoint, deliverable(endpoint, range), ratePerSecond, keepsBacklog, discardable);
    }

    static List<ConfirmedMessage> deliverable(EndpointLedger endpoint, List<ConfirmedMessage> range) {
        return range.stream()
                .filter(sent -> endpoint.matchesLogged(sent.send()) && !endpoint.ledger.withdrawn.contains(sent))
                .toList();
    }

    static void startSelected(
            EndpointLedger endpoint, List<ConfirmedMessage> selected, int ratePerSecond, boolean keepsBacklog) {
        begin(endpoint, selected, ratePerSecond, keepsBacklog, copy -> true);
    }

    private static void begin(
            EndpointLedger endpoint,
            List<ConfirmedMessage> selected,
            int ratePerSecond,
            boolean keepsBacklog,
            Predicate<ExpectedCopy> discardable) {
        endpoint.recovery = null;
        if (endpoint.replay != null) {
            fail(endpoint);
        }
        endpoint.copies.forEach(ExpectedCopy::voidDelivery);
        // A kept backlog waits for the end of the range, just as new messages do.
        ReplayLedger replay =
                new ReplayLedger(keepsBacklog ? List.of() : replaced(endpoint, selected, discardable), ratePerSecond);
        endpoint.replay = replay;
        endpoint.copies.removeAll(replay.setAside);
        endpoint.copies.forEach(copy -> copy.merged = !keepsBacklog);
        for (ConfirmedMessage sent : selected) {
            endpoint.copies.stream()
                    .filter(kept -> kept.sent.equals(sent))
                    .findFirst()
                    .ifPresentOrElse(
                            replay.skipped::add, () -> endpoint.copies.add(ExpectedCopy.replayed(endpoint, sent)));
        }
        endpoint.markPostponed();
    }

    /** Returns the messages that are discarded, or that a copy stands for. A retried message that stays takes the place of its original's copy. */
    private static List<ExpectedCopy> replaced(
            EndpointLedger endpoint, List<ConfirmedMessage> selected, Predicate<ExpectedCopy> discardable) {
        List<ConfirmedMessage> retried = endpoint.copies.stream()
                .filter(copy -> !discardable.test(copy) && copy.msgId != copy.sent.msgId())
                .map(copy -> copy.sent)
                .toList();
        return endpoint.copies.stream()
                .filter(copy ->
                        discardable.test(copy) || (selected.contains(copy.sent) && !retried.contains(copy.sent)))
                .toList();
    }

    /** Checks the count in the status of a completed replay. The originals of its copies have left with them. */
    void checkDiscarded(ReplayStatus status) {
        Violation.check(
                status.discardedWaitingMsgs() == setAside.size(), "discard count", "%s for %s", status, setAside);
    }

    void follow(EndpointLedger endpoint, List<ConfirmedMessage> order) {
        consumedOrder = order;
        endpoint.copies.stream()
                .filter(copy -> copy.replayed && copy.redoRank == 0)
                .forEach(copy -> {
                    copy.redo(order.indexOf(copy.sent) + 1);
                    copy.recovery = endpoint.recovery;
                });
    }

    /** Checks that the dry run of a replay that has just started counted what it will deliver and discard. */
    void checkDryRun(EndpointLedger endpoint, ReplayPreview dryRun, boolean removes) {
        List<ConfirmedMessage> replayed = endpoint.copies.stream()
                .filter(copy -> copy.replayed)
                .map(copy -> copy.sent)
                .toList();
        List<ExpectedCopy> discarded =
                setAside.stream().filter(copy -> !replayed.contains(copy.sent)).toList();
        Violation.check(
                dryRun.matchingMsgs() == replayed.size()
                        && dryRun.removedMsgs() == (removes ? setAside.size() : 0)
                        && dryRun.discardedMsgs() == discarded.size(),
                "dry run",
                "%s, but %s are replayed and %s discarded",
                dryRun,
                replayed,
                discarded);
    }

    /** A replay must complete, unless the trace has forced a trim that reached its position. */
    void checkFailure(ReplayStatus status) {
        Violation.check(
                forcedTrimMsgId >= status.cursorMsgId(),
                "replay failed without need",
                "%s, but trimming was forced only through %d",
                status,
                forcedTrimMsgId);
    }

    /** Expects a copy of each kept message that has left, and that the broker lists nevertheless. */
    void expectCopiesOfRemoved(List<MessageView> listing) {
        for (ExpectedCopy kept : List.copyOf(skipped)) {
            long loggedMsgId = kept.sent.msgId();
            if (!kept.present
                    && kept.endpoint.copies.stream().noneMatch(copy -> copy.msgId == loggedMsgId)
                    && listing.stream().anyMatch(view -> view.msgId() == loggedMsgId)) {
                skipped.remove(kept);
                kept.endpoint.copies.add(ExpectedCopy.replayed(kept.endpoint, kept.sent));
                if (!consumedOrder.isEmpty()) {
                    follow(kept.endpoint, consumedOrder);
                }
            }
        }
    }

    /** Removes the replayed copies and restores the old backlog. */
    static void fail(EndpointLedger endpoint) {
        endpoint.copies.stream().filter(copy -> copy.replayed).toList().forEach(endpoint::discard);
        endpoint.copies.forEach(ExpectedCopy::voidDelivery);
        endpoint.copies.addAll(0, endpoint.replay.setAside);
        endpoint.copies.forEach(copy -> copy.merged = false);
        endpoint.replay = null;
    }

    static void complete(EndpointLedger endpoint) {
        endpoint.recovery = null;
        List.copyOf(endpoint.replay.setAside).forEach(endpoint::discard);
        endpoint.copies.forEach(copy -> copy.merged = false);
        endpoint.replay = null;
    }
}
