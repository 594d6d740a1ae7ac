package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.Outcome;
import java.util.List;
import java.util.Optional;

/** A work unit of an audited trace. */
final class AuditedWork {
    final WorkUnit unit = new WorkUnit();

    private final Audit audit;
    private final List<AuditedSend> sends;
    private final List<AuditedConsumers.Unsettled> acknowledged;

    AuditedWork(World world, List<Send> sends, List<AuditedConsumers.Unsettled> acknowledged) {
        this.audit = world.audit;
        this.sends =
                sends.stream().map(send -> AuditedSend.published(world, send)).toList();
        this.acknowledged = acknowledged;
        sends.forEach(send -> unit.publish(send.build(world.ledger.nowMillis())));
        acknowledged.forEach(open ->
                Optional.ofNullable(open.client().enlist(open.delivery())).ifPresent(unit::acknowledge));
    }

    /** Runs a call that submits the unit. If the broker refuses it, the consumer fails its deliveries. */
    void attempt(Runnable call) {
        if (!unit.isEmpty() && !Refusals.OF_CLIENTS.attempt(call)) {
            failed();
            acknowledged.forEach(
                    open -> open.client().settle(open.delivery(), Outcome.FAIL).await());
        }
    }

    void failed() {
        acknowledged.forEach(AuditedConsumers.Unsettled::failed);
    }

    void committed(CommitOutcome.Stored stored) {
        Violation.check(
                stored.messages() == sends.size(), "outcome of a send", "%s for %d messages", stored, sends.size());
        for (int i = 0; i < sends.size(); i++) {
            audit.confirm(stored.firstMsgId() + i, sends.get(i));
        }
        acknowledged.forEach(open -> open.message().requested.add(RemovalCause.ACKNOWLEDGED));
    }

    /** Records the commit of a prepared branch or a slot, which no change of the configuration may prevent. */
    void decided(CommitOutcome outcome) {
        Violation.check(outcome instanceof CommitOutcome.Stored, "decided transaction refused", "%s", outcome);
        committed(outcome.orThrow());
    }
}
