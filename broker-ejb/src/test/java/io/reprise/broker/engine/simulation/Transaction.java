package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** A work unit and its effect on the ledger. Its messages are routed when it is created. */
final class Transaction {
    final WorkUnit unit = new WorkUnit();

    private final Ledger ledger;
    private final List<Send> sends;
    private final List<OpenDelivery> acknowledged;
    private final long sentMillis;
    private final boolean logging;
    private final long reservedBytes;

    /** For each message, its endpoints and its expiry there. */
    private final Map<Send, Map<EndpointLedger, Long>> routes = new HashMap<>();

    Transaction(World world, List<Send> sends, List<OpenDelivery> acknowledged) {
        this.ledger = world.ledger;
        this.logging = ledger.logging;
        this.reservedBytes = world.preparedBytes();
        this.sends = sends;
        this.acknowledged = acknowledged;
        this.sentMillis = ledger.nowMillis();
        for (Send send : sends) {
            unit.publish(send.build(sentMillis));
            routes.put(
                    send,
                    ledger.endpoints().stream()
                            .filter(endpoint -> endpoint.matches(send))
                            .collect(Collectors.toMap(
                                    endpoint -> endpoint,
                                    endpoint -> ExpectedCopy.expiry(endpoint, send.ttlMillis()))));
        }
        acknowledged.forEach(
                held -> Optional.ofNullable(held.client.enlist(held.delivery)).ifPresent(unit::acknowledge));
    }

    static BranchId xid(int branch) {
        return new BranchId(1, ByteBuffer.allocate(4).putInt(branch).array(), new byte[] {1});
    }

    long sizeBytes() {
        return Send.totalBytes(sends.stream());
    }

    private boolean isDenied(boolean restricted) {
        return restricted && !ledger.mayPublish && !sends.isEmpty();
    }

    private boolean isUnroutable() {
        return sends.stream()
                .anyMatch(send -> TopicName.of(send.topic()).isQueueTopic()
                        && ledger.endpoint(TopicName.of(send.topic()).queueName())
                                .isEmpty());
    }

    /** Whether the unit is certain to reach the database. */
    boolean mustBeAccepted(boolean restricted) {
        return !isDenied(restricted)
                && !isUnroutable()
                && !(logging && sizeBytes() + reservedBytes > World.REPLAY_LOG_BYTES);
    }

    /** Checks that the broker rejected the unit exactly if it had to, and returns whether it stored it. */
    boolean isStored(CommitOutcome outcome, boolean restricted) {
        boolean denied = isDenied(restricted);
        boolean unroutable = isUnroutable();
        boolean expected = outcome instanceof CommitOutcome.Rejected
                ? !mustBeAccepted(restricted)
                : outcome instanceof CommitOutcome.Stored && !denied && !unroutable;
        Violation.check(
                expected, "outcome of a send", "%s, although denied=%s, missing queue=%s", outcome, denied, unroutable);
        return outcome instanceof CommitOutcome.Stored;
    }

    void prepared() {
        acknowledged.forEach(OpenDelivery::prepared);
    }

    void committed(CommitOutcome.Stored stored) {
        long msgId = stored.firstMsgId();
        Violation.check(stored.messages() == sends.size(), "outcome of a send", "%s for %s", stored, sends);
        for (Send send : sends) {
            boolean logged = logging && TopicFilter.of(Send.LOGGED_TOPICS).matches(TopicName.of(send.topic()));
            ConfirmedMessage sent = new ConfirmedMessage(send, msgId++, sentMillis, ledger.nowMillis(), logged);
            Violation.check(
                    ledger.confirmed.stream().allMatch(earlier -> earlier.msgId() < sent.msgId()),
                    "total order",
                    "%s has no higher id than the messages before it",
                    sent);
            if (send.keyUse() == Send.KeyUse.SCHEDULE) {
                KeySteps.withdraw(ledger, send.topic(), send.key());
            }
            (send.isDirect() ? ledger.promoted : ledger.confirmed).add(sent);
            routes.get(send)
                    .forEach((endpoint, expiry) -> KeySteps.arrive(ExpectedCopy.published(endpoint, sent, expiry)));
        }
        acknowledged.stream().findFirst().ifPresent(first -> first.outputs = unit.publishes());
        acknowledged.forEach(OpenDelivery::acknowledged);
    }

    /** Records a commit whose answer has no ids. */
    void committedAfter(World world, long commitNo) {
        List<MessageSlot> stored =
                world.storedAfter(commitNo).limit(sends.size()).toList();
        committed(new CommitOutcome.Stored(stored.isEmpty() ? 0 : stored.get(0).msgId(), stored.size()));
    }

    void rolledBack() {
        acknowledged.forEach(OpenDelivery::rolledBack);
    }
}
