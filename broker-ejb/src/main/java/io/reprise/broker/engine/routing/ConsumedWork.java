package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.Alias;
import io.reprise.broker.engine.log.Consumption;
import io.reprise.broker.engine.log.Consumption.Sends;
import io.reprise.broker.engine.log.Redo;
import io.reprise.broker.engine.log.SendsDigest;
import io.reprise.broker.engine.log.WorkOrder;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects what a later recovery needs to know about a consumer's transaction. It runs as the transaction is submitted, when that still
 * holds its locks in the application's database [LOG.md L44, L49].
 *
 * <ol>
 *   <li>{@link #withoutRepeatedSends} removes the sends of a transaction that a recovery is redoing.
 *   <li>{@link #of} gives each acknowledgement its place in the order of work, and notes how it is committed.
 *   <li>The first acknowledgement also gets a digest of the sends or, if they were removed, their difference from the original ones.
 * </ol>
 *
 * <p>A batch of a redo counts as the transactions that it repeats [LOG.md L51].
 *
 * <p>For example, a bean consumes order 7 and sends payment 41, whose digest is recorded. In the redo it sends payment 43. That message is
 * dropped, and the difference is recorded for the recovery's result. Thread-safe.
 */
final class ConsumedWork {

    private record Transaction(WorkUnit unit, List<EngineDelivery> recorded) {}

    private final VpnCore core;
    private final WorkOrder orders = new WorkOrder();

    ConsumedWork(VpnCore core) {
        this.core = core;
    }

    /**
     * Numbers the unit's acknowledgements. A message counts even if a newer value replaced it while the consumer had it.
     *
     * @param unit as its client gave it, with all its sends
     * @param coordinated see {@link Consumption.Commit}
     */
    List<Consumption> of(WorkUnit unit, boolean coordinated) {
        if (unit.acknowledgements().isEmpty() || core.directory().replayLog() == null) {
            return List.of();
        }
        List<Transaction> transactions = new ArrayList<>();
        transactionsOf(unit).forEach(each -> transactions.add(new Transaction(each, recordedDeliveries(each))));
        List<Optional<Sends>> sends = new ArrayList<>(transactions.size());
        transactions.forEach(each -> sends.add(sends(each.unit(), each.recorded())));
        DroppedSends.allowForLateSends(sends);
        List<Consumption> consumed = new ArrayList<>(unit.acknowledgements().size());
        for (int n = 0; n < transactions.size(); n++) {
            consumed.addAll(number(
                    transactions.get(n),
                    coordinated,
                    sends.get(n)
                            .filter(found -> !found.digest().equals(SendsDigest.NOTHING))
                            .orElse(null)));
        }
        return consumed;
    }

    /** Splits a batch of a redo where its original transactions began. Any other unit stays whole. */
    private List<WorkUnit> transactionsOf(WorkUnit unit) {
        if (unit.acknowledgements().size() < 2) {
            return List.of(unit);
        }
        List<WorkUnit> transactions = new ArrayList<>();
        WorkUnit current = new WorkUnit();
        int firstSend = 0;
        long continuingOrder = 0;
        for (Delivery acknowledged : unit.acknowledgements()) {
            EngineDelivery delivery = core.dispatch().tokens().find(acknowledged.token());
            Consumption original = delivery == null ? null : delivery.original();
            if (delivery != null && original != null) {
                if (delivery.sendsBefore().isPresent() && original.order() != continuingOrder) {
                    int nextSend = delivery.sendsBefore().getAsInt();
                    transactions.add(current.withPublishes(unit.publishes().subList(firstSend, nextSend)));
                    current = new WorkUnit();
                    firstSend = nextSend;
                }
                continuingOrder = WorkOrder.following(original.order());
            }
            current.acknowledge(acknowledged);
        }
        transactions.add(current.withPublishes(
                unit.publishes().subList(firstSend, unit.publishes().size())));
        return transactions;
    }

    private List<Consumption> number(Transaction transaction, boolean coordinated, @Nullable Sends sends) {
        List<EngineDelivery> deliveries = transaction.recorded();
        List<Consumption> consumed = new ArrayList<>(deliveries.size());
        long order = orders.reserve(
                core.summary().lastCommitNo(),
                transaction.unit().acknowledgements().size());
        if (!deliveries.isEmpty()) {
            deliveries.get(0).submitted(deliveries.size());
        }
        for (EngineDelivery delivery : deliveries) {
            consumed.add(new Consumption(
                    delivery.ref().endpointId(),
                    delivery.slot().rootMsgId(),
                    order,
                    recoveryCommitNo(delivery),
                    delivery.deadLetter().orElse(null),
                    new Consumption.Commit(coordinated, delivery.isConcurrent(), delivery.isRemote()),
                    consumed.isEmpty() ? sends : null));
            order = WorkOrder.following(order);
        }
        return consumed;
    }

    private List<EngineDelivery> recordedDeliveries(WorkUnit unit) {
        List<EngineDelivery> deliveries =
                new ArrayList<>(unit.acknowledgements().size());
        for (Delivery acknowledged : unit.acknowledgements()) {
            EngineDelivery delivery = core.dispatch().tokens().find(acknowledged.token());
            if (delivery != null && isRecorded(delivery)) {
                deliveries.add(delivery);
            }
        }
        return deliveries;
    }

    /** Returns nothing if the sends cannot be compared. */
    private Optional<Sends> sends(WorkUnit unit, List<EngineDelivery> deliveries) {
        if (deliveries.isEmpty()) {
            return Optional.empty();
        }
        SendsDigest digest = SendsDigest.of(unit.publishes());
        return Optional.ofNullable(
                dropsSends(unit)
                        ? DroppedSends.compare(digest, deliveries)
                        : new Sends(Sends.Kind.SENT, deliveries.size(), digest));
    }

    /**
     * A parallel recovery can dead-letter order 7, and an operator can then retry it. Its acknowledgement repeats old work, so it does not
     * count as new work.
     */
    private static long recoveryCommitNo(EngineDelivery delivery) {
        Alias alias = delivery.slot().alias();
        return alias != null && alias.recoveryCommitNo() != 0 && alias.deadLetter() == null
                ? alias.recoveryCommitNo()
                : delivery.replayScope().recoveryCommitNo();
    }

    private boolean isRecorded(EngineDelivery delivery) {
        EndpointConfig endpoint = core.directory().byId(delivery.ref().endpointId());
        return endpoint != null && !endpoint.isTemporary();
    }

    /** A transaction that also consumes a new message keeps its sends, because some of them may be new. */
    WorkUnit withoutRepeatedSends(WorkUnit unit) {
        if (unit.publishes().isEmpty() || unit.acknowledgements().isEmpty()) {
            return unit;
        }
        List<Message> kept = new ArrayList<>();
        for (WorkUnit transaction : transactionsOf(unit)) {
            if (dropsSends(transaction)) {
                transaction.discardUploads();
            } else {
                kept.addAll(transaction.publishes());
            }
        }
        return kept.size() == unit.publishes().size() ? unit : unit.withPublishes(kept);
    }

    /**
     * Returns whether a send to this missing destination is redone work, which succeeded once and must not fail now: a reply whose
     * requester is long gone, or a send that will be dropped.
     *
     * @param replayedMsgId the replayed message that the sender's transaction is processing, or 0
     */
    boolean isRepeated(TopicName missing, long replayedMsgId) {
        return replayedMsgId != 0
                && core.directory().all().stream()
                        .flatMap(endpoint -> Stream.ofNullable(core.dispatch().endpoint(endpoint.id())))
                        .flatMap(endpoint -> endpoint.redo().recoveryOf(replayedMsgId).stream())
                        .anyMatch(redo -> redo.dropsSends() || missing.isTemporaryDestination());
    }

    private boolean dropsSends(WorkUnit unit) {
        for (Delivery acknowledged : unit.acknowledgements()) {
            EngineDelivery delivery = core.dispatch().tokens().find(acknowledged.token());
            Redo redo = delivery == null ? null : delivery.replayScope().redo();
            if (redo == null || !redo.dropsSends()) {
                return false;
            }
        }
        return !unit.acknowledgements().isEmpty();
    }
}
