package io.reprise.broker.engine.simulation;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;

import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.management.MessageState;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.replay.ReplayStatus;
import io.reprise.broker.model.spi.AdministrationSpi;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Compares the broker's listing of each endpoint with the ledger: nothing is lost, and nothing is stored twice or
 * without a confirmed send. It also updates the ledger with the changes that the broker may make by itself:
 * dead-lettering and replay progress.
 */
final class Conservation {
    private static final int PAGE = 1_000;

    private final World world;

    Conservation(World world) {
        this.world = world;
    }

    void reconcile() {
        AdministrationSpi vpn = world.monitor();
        for (EndpointLedger endpoint : world.ledger.endpoints()) {
            ReplayState replay = endpoint.replay == null
                    ? ReplayState.NONE
                    : world.deployment
                            .owner()
                            .replay()
                            .status(MANAGEMENT, endpoint.kind(), endpoint.name)
                            .state();
            followReplay(endpoint, replay);
            compare(endpoint, list(endpoint));
            if (replay == ReplayState.COMPLETE) {
                Violation.check(
                        endpoint.copies.stream().noneMatch(copy -> copy.replayed),
                        "replay completed early",
                        "%s remain",
                        endpoint.copies);
                endpoint.replay.checkDiscarded(status(endpoint));
                ReplayLedger.complete(endpoint);
            }
            checkCaughtUp(endpoint);
            endpoint.bindings.forEach(Conservation::followFlow);
        }
    }

    /** The consumers have not caught up while a message from before the replay's join is on the endpoint, and have once it is empty. */
    private void checkCaughtUp(EndpointLedger endpoint) {
        if (endpoint.postponedThroughMsgId < 0) {
            return;
        }
        ReplayStatus status = status(endpoint);
        List<MessageView> listing = list(endpoint);
        boolean hasJoined = status.state() == ReplayState.PENDING_COMPLETE || status.state() == ReplayState.COMPLETE;
        Violation.check(
                status.caughtUp()
                        ? hasJoined && listing.stream().allMatch(view -> view.msgId() > endpoint.postponedThroughMsgId)
                        : !hasJoined || !listing.isEmpty(),
                "caught up",
                "%s with %s",
                status,
                listing);
    }

    private void followReplay(EndpointLedger endpoint, ReplayState state) {
        if (state == ReplayState.FAILED) {
            endpoint.replay.checkFailure(status(endpoint));
            endpoint.copies.stream()
                    .filter(this::wasDeadLetteredBeforeFailure)
                    .toList()
                    .forEach(this::deadLetter);
            endpoint.copies.stream().filter(copy -> copy.replayed).forEach(endpoint.withdrawn::add);
            endpoint.copies.stream().filter(copy -> copy.merged).forEach(endpoint.interrupted::add);
            ReplayLedger.fail(endpoint);
        } else if (endpoint.replay != null) {
            endpoint.copies.stream()
                    .filter(ExpectedCopy::awaitsReplay)
                    .forEach(copy -> copy.sinceStep = endpoint.ledger.step());
            endpoint.replay.holdsBack = state.holdsBack();
            if (state.holdsBack()) {
                endpoint.markPostponed();
            }
            endpoint.replay.cursorMsgId = status(endpoint).cursorMsgId();
        }
    }

    /** A copy can be dead-lettered in the step in which its replay fails. Only the dead message queue shows which came first. */
    private boolean wasDeadLetteredBeforeFailure(ExpectedCopy copy) {
        if (!copy.replayed || !copy.mayBeDeadLettered()) {
            return false;
        }
        List<EndpointLedger> targets = copy.endpoint.possibleTargets(copy);
        if (targets.isEmpty()) {
            // Deleting a copy also deletes its original.
            return list(copy.endpoint).stream().noneMatch(view -> view.msgId() == copy.msgId);
        }
        // A retried copy of the same message has another id, and can be dead-lettered once the failure restores it.
        List<MessageView> remaining = list(copy.endpoint).stream()
                .filter(view -> view.msgId() != view.replicationGroupMsgId().msgId())
                .toList();
        List<ExpectedCopy> retried = Stream.concat(
                        copy.endpoint.replay.setAside.stream(), copy.endpoint.copies.stream())
                .filter(other -> !other.replayed && other.sent == copy.sent && other.msgId != copy.msgId)
                .filter(other -> remaining.stream().noneMatch(view -> isListedBy(other, view)))
                .toList();
        return targets.stream().anyMatch(queue -> hasArrived(copy, queue, retried));
    }

    /** Records a move that the broker made by itself. Where two queues are possible, their listings decide. */
    private void deadLetter(ExpectedCopy copy) {
        List<EndpointLedger> targets = copy.endpoint.possibleTargets(copy);
        int chosen = targets.size() > 1 && !hasArrived(copy, targets.get(0), List.of()) ? 1 : 0;
        copy.endpoint.moveTo(targets.stream().skip(chosen).findFirst(), copy);
    }

    /** @param others copies that may also have moved there, of which the ledger does not know yet */
    private boolean hasArrived(ExpectedCopy copy, EndpointLedger queue, List<ExpectedCopy> others) {
        ExpectedCopy letter = copy.deadLetteredTo(queue);
        Stream<ExpectedCopy> retried = others.stream().map(other -> other.deadLetteredTo(queue));
        // Only new arrivals are compared, because an older copy may have left the queue in the same step.
        return list(queue).stream()
                        .filter(view -> queue.copies.stream().noneMatch(known -> known.msgId == view.msgId()))
                        .filter(view -> isListedBy(letter, view))
                        .count()
                > Stream.concat(queue.copies.stream(), retried)
                        .filter(known -> known.msgId == 0
                                && known.sent == copy.sent
                                && known.firstOrigin.equals(letter.firstOrigin))
                        .count();
    }

    private ReplayStatus status(EndpointLedger endpoint) {
        return world.deployment.owner().replay().status(MANAGEMENT, endpoint.kind(), endpoint.name);
    }

    private List<MessageView> list(EndpointLedger endpoint) {
        return world.monitor().messages(endpoint.kind(), endpoint.name).after(0, PAGE);
    }

    private static void followFlow(Binding binding) {
        binding.flow.end().filter(end -> binding.open).ifPresent(end -> {
            Violation.check(binding.isRevoked(), "flow ended", "%s: %s", binding.request, end);
            binding.open = false;
            binding.endedStep = binding.endpoint.ledger.step();
        });
    }

    private void compare(EndpointLedger endpoint, List<MessageView> listing) {
        if (endpoint.replay != null) {
            endpoint.replay.expectCopiesOfRemoved(listing);
        }
        Set<ExpectedCopy> missing = new LinkedHashSet<>(endpoint.copies);
        for (MessageView view : listing) {
            ExpectedCopy copy = missing.stream()
                    .filter(each -> isListedBy(each, view))
                    .min(Comparator.comparing(each -> each.msgId == 0))
                    .orElse(null);
            Violation.check(copy != null, "unexpected message", "%s lists %s", endpoint.name, view);
            missing.remove(copy);
            if (copy.replayed && copy.view == null && copy.redoRank == 0) {
                copy.expiresMillis = ExpectedCopy.expiry(endpoint, copy.sent.replayTtlMillis());
            }
            copy.msgId = view.msgId();
            copy.view = view;
        }
        for (ExpectedCopy copy : missing) {
            if (!copy.awaitsReplay()) {
                Violation.check(copy.mayBeDeadLettered(), "lost message", "%s is gone", copy);
                Violation.check(
                        !copy.isKeptAfterRejection()
                                || copy.rejectedByBeanStep != copy.endpoint.ledger.step()
                                || copy.isExpired(),
                        "rejected dead letter deleted",
                        "%s is gone",
                        copy);
                deadLetter(copy);
            }
        }
        missing.stream().filter(this::wasDeadLetteredBeforeListing).forEach(this::deadLetter);
    }

    /** The ledger learns a moved message's id from its listing, so only the dead message queue shows that a replay has reached it. */
    private boolean wasDeadLetteredBeforeListing(ExpectedCopy copy) {
        return copy.present
                && copy.merged
                && copy.msgId == 0
                && copy.mayBeDeadLettered()
                && copy.endpoint.possibleTargets(copy).stream().anyMatch(queue -> hasArrived(copy, queue, List.of()));
    }

    /** A moved message has a new id, and is recognised by its original id and its history. */
    private static boolean isListedBy(ExpectedCopy copy, MessageView view) {
        if (copy.msgId != 0) {
            return copy.msgId == view.msgId();
        }
        return copy.sent.msgId() == view.replicationGroupMsgId().msgId()
                && view.deadLetter()
                        .map(DeadLetter::endpointName)
                        .orElse(copy.firstOrigin)
                        .equals(copy.firstOrigin);
    }

    /**
     * Whether a replay that failed later in this step has voided the delivery. It then followed the replay's order and not the restored
     * backlog's, and it takes no room in the flow.
     */
    static boolean precededReplayFailure(Client client, ExpectedCopy copy, Delivery delivery) {
        return copy.endpoint.interrupted.contains(copy)
                && (copy.isListedAs(MessageState.FREE) || client.hasLaterArrivalOf(delivery));
    }

    /** Ends the step's record of deliveries. */
    static void endStep(EndpointLedger endpoint) {
        endpoint.interrupted.clear();
        endpoint.withdrawn.clear();
    }

    /** Returns the copy that was delivered, and checks that no other consumer has it. */
    static ExpectedCopy identify(Client client, Delivery delivery) {
        EndpointLedger endpoint = client.binding.endpoint;
        boolean replayed = delivery.replay() > 0;
        int number = Send.numberOf(delivery.message());
        ExpectedCopy copy = Stream.concat(endpoint.copies.stream(), endpoint.withdrawn.stream())
                .filter(each -> each.msgId == delivery.msgId() && each.replayed == replayed)
                .findFirst()
                .orElse(null);
        Violation.check(
                copy != null,
                "unexpected delivery",
                "%s got #%d, which %s does not owe",
                client,
                number,
                endpoint.name);
        if (copy.holder != null && endpoint.interrupted.remove(copy)) {
            copy.voidDelivery();
        }
        Violation.check(!copy.isTaken(), "delivered twice", "%s got %s", client, copy);
        Violation.check(
                number == copy.sent.send().number()
                        && Arrays.equals(
                                delivery.message().body(), copy.sent.send().body()),
                "wrong content",
                "%s arrived as #%d",
                copy,
                number);
        return copy;
    }
}
