package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.Operation;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.state.UnappliedSends;
import io.reprise.broker.engine.live.LiveStore;
import io.reprise.broker.engine.redelivery.RollbackDelays;
import io.reprise.broker.engine.slot.SlotLeases;
import io.reprise.broker.engine.slot.SlotRecovery;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.SpecialProperties;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitTicket;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.ArrivedMessage;
import io.reprise.broker.model.spi.transfer.EndpointKey;
import io.reprise.broker.model.spi.transfer.ImportedMessage;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Queues publishes and XA steps for the VPN's commit thread, while this server owns the VPN. Thread-safe. */
public final class Publishing {
    private static final CommitOutcome ADMITTED = new CommitOutcome.Admitted(1);

    private final VpnCore core;
    private final PublishAcceptor acceptor;
    private final BranchDecider branches;
    private final SlotDecider slotDecider;
    private final SlotLeases slots;
    private final ConsumedWork consumedWork;
    private final AdmissionForecast forecast;
    private final UndecidedSubjects undecided = new UndecidedSubjects();

    /**
     * @param state the VPN's state, which is read only by decisions on the committer thread
     */
    public Publishing(VpnCore core, VpnState state, SlotRecovery recoveredSlots, Executor background) {
        this.core = core;
        this.consumedWork = new ConsumedWork(core);
        this.forecast = new AdmissionForecast(core);
        this.acceptor = new PublishAcceptor(core, state);
        this.branches = new BranchDecider(
                state,
                acceptor,
                core.replayLogQuota(),
                new RecentBranches(core),
                new RollbackDelays(core),
                new ConcurrentHashMap<>());
        this.slotDecider = new SlotDecider(core, branches, BranchNotes.UNKNOWN);
        this.slots = new SlotLeases(core, recoveredSlots, slotDecider, background);
    }

    ConsumedWork consumedWork() {
        return consumedWork;
    }

    public SlotLeases slots() {
        return slots;
    }

    /** Returns the operations that store direct and retained messages. */
    public LiveStore liveStore(Executor background) {
        return new LiveOperations(core, acceptor, undecided, background);
    }

    PendingOutcome submit(EncodedUnit work, WorkUnit unit) {
        CommitTicket ticket = unit.ticket();
        if (ticket != null && unit.isEmpty()) {
            return core.decide(
                    TicketDecider.ENTRY_BYTES, (operation, draft) -> TicketDecider.resolve(ticket, operation, draft));
        }
        return queue(work, unit, core::offer);
    }

    /** Queues a small unit without waiting for capacity. */
    PendingOutcome submitAtOnce(EncodedUnit work, WorkUnit unit) {
        return queue(work, unit, core.intake()::offerAtOnce);
    }

    /** See {@link io.reprise.broker.model.spi.VpnSpi#expect}. */
    Runnable expect(WorkUnit unit) {
        if (unit.publishes().get(0).origin() == null) {
            return () -> {};
        }
        Message message;
        try {
            message = SpecialProperties.apply(unit.publishes().get(0));
        } catch (BrokerException rejectedWhenSubmitted) {
            return () -> {};
        }
        long nowMillis = core.clock().millis();
        long[] endpointIds = core.directory().route(new ArrivedMessage(message, nowMillis), core.routing());
        return endpointIds == null || message.deliveryTimeMillis() > nowMillis
                ? () -> {}
                : core.sends().expect(unit, message, endpointIds);
    }

    /** Answers a non-persistent send at once if it is plainly admissible. Any other unit is passed to {@code offer}. */
    private PendingOutcome queue(EncodedUnit work, WorkUnit unit, Consumer<UnitOperation> offer) {
        AdmissionForecast.Claim claim = forecast.claim(work.messages(), unit.isAnsweredAtAdmission());
        undecided.add(work.messages());
        Runnable onDecided = () -> {
            undecided.remove(work.messages());
            forecast.release(claim);
        };
        UnappliedSends.Send send =
                unit.isAnsweredAtAdmission() && !work.messages().isEmpty()
                        ? core.sends().add(unit, work.messages().get(0).message(), claim.endpointIds())
                        : null;
        UnitOperation operation = new UnitOperation(work, unit, send, onDecided, acceptor, core.timeoutMillis());
        OptionalLong version = claim.admissibleAtVersion();
        if (version.isPresent() && core.intake().offerAnswered(operation, version.getAsLong())) {
            work.settled(ADMITTED);
            return PendingOutcome.of(ADMITTED);
        }
        offer.accept(operation);
        return operation;
    }

    PendingOutcome importAll(
            EndpointKey endpoint, List<ImportedMessage> messages, EncodedUnit work, CommitTicket ticket) {
        return ImportOperation.run(core, endpoint, messages, work.messages(), ticket);
    }

    PendingOutcome prepare(BranchId branch, EncodedUnit work) {
        return core.offer(new PrepareOperation(branch, work, branches, core.timeoutMillis()));
    }

    /** May block on the database, or until a slot is free. */
    SlotAdmission admitToSlot(EncodedUnit work) {
        return SlotAdmission.start(work, acceptor, slots, slotDecider);
    }

    /** Returns the bodies needed to commit an XA branch; none if it is not prepared. May block on the database. */
    PreparedBodies bodies(BranchId branch) {
        PreparedBodies recent = branches.recent().find(branch);
        if (recent != null) {
            return recent;
        }
        return core.callOnCommitter(state -> Optional.ofNullable(state.branch(branch)))
                .map(prepared -> PreparedBodies.read(prepared, core.store(), core.reader()))
                .orElse(PreparedBodies.NONE);
    }

    /** @param onStored runs on the commit thread, before the caller is answered */
    PendingOutcome complete(BranchCompletion completion, Consumer<CommitOutcome.Stored> onStored) {
        return core.offer(new Operation(core.timeoutMillis()) {
            @Override
            protected boolean decide(Draft draft) {
                return branches.complete(completion, this, draft);
            }

            @Override
            protected void onSettled(CommitOutcome result) {
                if (result instanceof CommitOutcome.Stored stored) {
                    onStored.accept(stored);
                }
            }

            @Override
            public int entryBytes() {
                return completion.entryBytes();
            }
        });
    }

    PendingOutcome forget(BranchId branch) {
        return core.decide(256, (operation, draft) -> branches.forget(branch, operation, draft));
    }
}
