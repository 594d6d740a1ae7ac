package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.log.Alias;
import io.reprise.broker.engine.log.Consumption;
import io.reprise.broker.engine.log.Consumption.Sends;
import io.reprise.broker.engine.log.WorkOrder;
import io.reprise.broker.model.publish.WorkUnit;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Gives each acknowledgement its place in the order of work, which a later recovery repeats. It runs as a transaction is submitted, when
 * that still holds its locks in the application's database [LOG.md L44]. Thread-safe.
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
        if (unit.acknowledgements().isEmpty() || core.directory().replayLog() == null) {
            return List.of();
        }
        List<ConsumerTransaction> transactions = ConsumerTransaction.allIn(core, unit);
        Iterator<Optional<Sends>> sends = RecordedSends.of(transactions).iterator();
        Function<EngineDelivery, Consumption.Commit> commit = delivery -> new Consumption.Commit(
                coordinated, delivery.isConcurrent(), delivery.leavesServer(), /* mapsUnordered= */ true);
        List<Consumption> consumed = new ArrayList<>(unit.acknowledgements().size());
        for (ConsumerTransaction transaction : transactions) {
            consumed.addAll(number(transaction, commit, sends.next().orElse(null)));
        }
        return consumed;
    }

    private List<Consumption> number(
            ConsumerTransaction transaction,
            Function<EngineDelivery, Consumption.Commit> commit,
            @Nullable Sends sends) {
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
                    commit.apply(delivery),
                    consumed.isEmpty() ? sends : null));
            order = WorkOrder.following(order);
        }
        return consumed;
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
}
