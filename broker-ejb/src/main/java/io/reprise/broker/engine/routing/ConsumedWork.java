package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.Alias;
import io.reprise.broker.engine.log.Consumption;
import io.reprise.broker.engine.log.Redo;
import io.reprise.broker.engine.log.WorkOrder;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.publish.WorkUnit;
import java.util.ArrayList;
import java.util.List;

/** What recoveries need from a work unit as it is submitted, when its transaction still holds its locks [LOG.md L44]. Thread-safe. */
final class ConsumedWork {

    private final VpnCore core;
    private final WorkOrder orders = new WorkOrder();

    ConsumedWork(VpnCore core) {
        this.core = core;
    }

    /** Numbers the unit's acknowledgements. A message counts even if a newer value replaced it while the consumer had it. */
    List<Consumption> of(WorkUnit unit) {
        if (unit.acknowledgements().isEmpty()
                || core.directory().replayLog() == null
                || !core.formatLevel().allows(FormatLevel.THREE)) {
            return List.of();
        }
        List<Consumption> consumed = new ArrayList<>(unit.acknowledgements().size());
        long order = orders.reserve(
                core.summary().lastCommitNo(), unit.acknowledgements().size());
        for (Delivery acknowledged : unit.acknowledgements()) {
            EngineDelivery delivery = core.dispatch().tokens().find(acknowledged.token());
            if (delivery != null && isRecorded(delivery)) {
                consumed.add(new Consumption(
                        delivery.ref().endpointId(),
                        delivery.slot().rootMsgId(),
                        order,
                        recoveryCommitNo(delivery),
                        delivery.deadLetter().orElse(null)));
                order = WorkOrder.following(order);
            }
        }
        return consumed;
    }

    /** A recovery's dead letter that is back on its source is still that recovery's work. */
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
        if (unit.publishes().isEmpty()
                || unit.acknowledgements().isEmpty()
                || !unit.acknowledgements().stream().allMatch(this::dropsSends)) {
            return unit;
        }
        unit.discardUploads();
        return unit.withPublishes(List.of());
    }

    /** Returns whether a recovery is running in the VPN. Visits every endpoint. */
    boolean isBeingRedone() {
        return core.directory().all().stream()
                .map(endpoint -> core.dispatch().endpoint(endpoint.id()))
                .anyMatch(endpoint -> endpoint != null && endpoint.redo().gate().isPresent());
    }

    private boolean dropsSends(Delivery acknowledged) {
        EngineDelivery delivery = core.dispatch().tokens().find(acknowledged.token());
        Redo redo = delivery == null ? null : delivery.replayScope().redo();
        return redo != null && redo.dropsSends();
    }
}
