package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.Consumption;
import io.reprise.broker.engine.log.Redo;
import io.reprise.broker.engine.log.WorkOrder;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.publish.WorkUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a consumer acknowledged and sent in one transaction. A batch of a redo counts as the transactions that it repeats [LOG.md L51].
 *
 * @param recorded its deliveries from durable endpoints
 * @param dropsSends whether a redo drops its sends. If it also consumes a new message, some of them may be new, so it keeps them
 */
record ConsumerTransaction(WorkUnit unit, List<EngineDelivery> recorded, boolean dropsSends) {

    static List<ConsumerTransaction> allIn(VpnCore core, WorkUnit unit) {
        return unit.acknowledgements().size() < 2
                ? List.of(of(core, unit))
                : split(core, unit).stream().map(part -> of(core, part)).toList();
    }

    /** Splits a batch of a redo where its original transactions began. Any other unit stays whole. */
    private static List<WorkUnit> split(VpnCore core, WorkUnit unit) {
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

    private static ConsumerTransaction of(VpnCore core, WorkUnit unit) {
        List<EngineDelivery> recorded = new ArrayList<>(unit.acknowledgements().size());
        boolean dropsSends = !unit.acknowledgements().isEmpty();
        for (Delivery acknowledged : unit.acknowledgements()) {
            EngineDelivery delivery = core.dispatch().tokens().find(acknowledged.token());
            Redo redo = delivery == null ? null : delivery.replayScope().redo();
            dropsSends &= redo != null && redo.dropsSends();
            if (delivery != null
                    && isDurable(core.directory().byId(delivery.ref().endpointId()))) {
                recorded.add(delivery);
            }
        }
        return new ConsumerTransaction(unit, recorded, dropsSends);
    }

    private static boolean isDurable(@Nullable EndpointConfig endpoint) {
        return endpoint != null && !endpoint.isTemporary();
    }
}
