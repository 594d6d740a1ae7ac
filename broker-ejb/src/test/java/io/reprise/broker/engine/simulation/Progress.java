package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.commit.PartitionKey;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import java.util.Map;

/** Checks that a waiting consumer receives every message for which it is eligible. */
final class Progress implements Invariant {
    @Override
    public void checkIdle(World world) {
        for (Client client : world.clients.values()) {
            if (mustBeServed(client)) {
                client.binding.endpoint.copies.stream()
                        .filter(copy -> copy.isAvailable() && client.binding.selects(copy))
                        .forEach(copy -> check(client, copy));
            }
        }
    }

    private static void check(Client client, ExpectedCopy copy) {
        if (copy.awaitsReplay()) {
            Violation.check(
                    copy.endpoint.replay.ratePerSecond > 0
                            || (!copy.replayed && copy.endpoint.copies.stream().anyMatch(other -> other.redoRank > 0))
                            || (copy.endpoint.isPartitioned() && hasBusyFlow(copy.endpoint)),
                    stallCause(client),
                    "%s waits for %s",
                    client,
                    copy);
        } else {
            Violation.check(
                    copy.endpoint.isPartitioned() ? partitionMayWait(copy) : GroupOrder.mayWait(client, copy),
                    "no progress",
                    "%s waits for %s",
                    client,
                    copy);
        }
    }

    /** Whether the client is waiting, and neither its own state nor the other consumers justify the wait. */
    private static boolean mustBeServed(Client client) {
        return client.isWaiting() && isNextInLine(client);
    }

    /** Whether a message waits for the link, and only its connection's pause can justify that. */
    static boolean isOwedMessage(RemoteClient link) {
        EndpointLedger endpoint = link.binding.endpoint;
        return link.credit > 0
                && !endpoint.isPartitioned()
                && isNextInLine(link)
                && endpoint.copies.stream()
                        .anyMatch(copy -> copy.isAvailable()
                                && !copy.awaitsReplay()
                                && link.binding.selects(copy)
                                && !GroupOrder.mayWait(link, copy));
    }

    private static boolean isNextInLine(Client client) {
        Binding binding = client.binding;
        EndpointLedger endpoint = binding.endpoint;
        boolean predecessorIsBusy = endpoint.isExclusive()
                && endpoint.copies.stream()
                        .flatMap(ExpectedCopy::deliveringSessions)
                        .anyMatch(other -> binding.waitsFor(other.binding));
        return endpoint.activeBindings().contains(binding)
                && binding.remainingCapacity() > 0
                && !mayBePausedAfterFailure(client, endpoint.pausedUntilMillis)
                && !predecessorIsBusy
                && !(ExclusiveOrder.coversDelays(endpoint)
                        && endpoint.copies.stream().anyMatch(ExpectedCopy::isBackingOff))
                && !(endpoint.isExclusive() && endpoint.copies.stream().anyMatch(copy -> copy.inLockedSlot))
                && !lastAttemptMayRunAlone(client);
    }

    static boolean mayBePausedAfterFailure(Client client, Map<Integer, Long> pausedUntilMillis) {
        return !(client instanceof PollingClient)
                && client.binding.endpoint.ledger.nowMillis()
                        < pausedUntilMillis.getOrDefault(client.binding.request.slot(), 0L);
    }

    private static boolean lastAttemptMayRunAlone(Client client) {
        EndpointLedger endpoint = client.binding.endpoint;
        return endpoint.mayHaveSuspectMessages
                && endpoint.clients().anyMatch(other -> other != client && !other.unsettledDeliveries.isEmpty())
                && endpoint.copies.stream().anyMatch(copy -> copy.maxAttempts + 1 >= endpoint.lowestLimit);
    }

    /** Names the cause of a stall, so that the search reports each cause separately. */
    private static String stallCause(Client client) {
        if (client.binding.endpoint.copies.stream().allMatch(copy -> copy.awaitsReplay() || copy.holder != null)) {
            return "replay stalled within the window";
        }
        return client.binding.request.selection() == Selection.ALL ? "replay stalled" : "replay stalled by a selector";
    }

    /** The broker chooses which flow has a partition, so it must deliver a message only if every flow is waiting. */
    private static boolean partitionMayWait(ExpectedCopy copy) {
        EndpointLedger queue = copy.endpoint;
        return hasBusyFlow(queue)
                || queue.copies.stream()
                        .filter(other -> partition(other) == partition(copy))
                        .anyMatch(other -> blocksKey(other, copy)
                                || !other.deliveringSessions().allMatch(Progress::keepsPartition));
    }

    private static boolean hasBusyFlow(EndpointLedger queue) {
        return queue.activeBindings().stream()
                .anyMatch(flow -> flow.clients.stream().noneMatch(Progress::mustBeServed));
    }

    private static boolean blocksKey(ExpectedCopy other, ExpectedCopy copy) {
        return other.sent.send().key() == copy.sent.send().key()
                && (other.isBackingOff() || !other.preparedBy.isEmpty());
    }

    /** Another session gets the partition only after this one has settled its messages. */
    private static boolean keepsPartition(Client client) {
        return mustBeServed(client) && client.binding.endpoint.activeBindings().size() == 1;
    }

    private static int partition(ExpectedCopy copy) {
        return PartitionKey.partition(
                PartitionKey.hash(Message.to(TopicName.of("t"))
                        .property("JMSXGroupID", "k" + copy.sent.send().key())
                        .build()),
                copy.endpoint.settings.partitionCount());
    }
}
