package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.Alias;
import io.reprise.broker.engine.log.Consumption;
import io.reprise.broker.engine.log.Consumption.Sends;
import io.reprise.broker.engine.log.Redo;
import io.reprise.broker.engine.log.SendsDigest;
import io.reprise.broker.engine.log.WorkOrder;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayList;
import java.util.List;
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
 * <p>For example, a bean consumes order 7 and sends payment 41, whose digest is recorded. In the redo it sends payment 43. That message is
 * dropped, and the difference is recorded for the recovery's result. Thread-safe.
 */
final class ConsumedWork {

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
        if (unit.acknowledgements().isEmpty()
                || core.directory().replayLog() == null
                || !core.formatLevel().allows(FormatLevel.THREE)) {
            return List.of();
        }
        List<EngineDelivery> deliveries = recordedDeliveries(unit);
        List<Consumption> consumed = new ArrayList<>(deliveries.size());
        boolean recordsDetails = core.formatLevel().allows(FormatLevel.FOUR);
        long order = orders.reserve(
                core.summary().lastCommitNo(), unit.acknowledgements().size());
        for (EngineDelivery delivery : deliveries) {
            consumed.add(new Consumption(
                    delivery.ref().endpointId(),
                    delivery.slot().rootMsgId(),
                    order,
                    recoveryCommitNo(delivery),
                    delivery.deadLetter().orElse(null),
                    recordsDetails
                            ? new Consumption.Commit(coordinated, delivery.isConcurrent(), delivery.isRemote())
                            : null,
                    recordsDetails && consumed.isEmpty() ? sends(unit, deliveries) : null));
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

    private @Nullable Sends sends(WorkUnit unit, List<EngineDelivery> deliveries) {
        SendsDigest digest = SendsDigest.of(unit.publishes());
        Sends sends = dropsSends(unit)
                ? DroppedSends.compare(digest, deliveries)
                : new Sends(Sends.Kind.SENT, deliveries.size(), digest);
        return sends == null || sends.digest().equals(SendsDigest.NOTHING) ? null : sends;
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
        if (unit.publishes().isEmpty() || !dropsSends(unit)) {
            return unit;
        }
        unit.discardUploads();
        return unit.withPublishes(List.of());
    }

    /**
     * Returns whether a send to this missing destination may be redone work, which succeeded once and must not fail now: a reply whose
     * requester is long gone, or a send that will be dropped. A send does not name its delivery, so this visits every endpoint.
     */
    boolean mayBeRepeated(TopicName missing) {
        return core.directory().all().stream()
                .map(endpoint -> runningRedo(endpoint.id()))
                .anyMatch(redo -> redo != null && (redo.dropsSends() || missing.isTemporaryDestination()));
    }

    private @Nullable Redo runningRedo(long endpointId) {
        EndpointDispatch endpoint = core.dispatch().endpoint(endpointId);
        return endpoint == null || endpoint.redo().gate().isEmpty()
                ? null
                : endpoint.storedSummary().replay().scope().redo();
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
