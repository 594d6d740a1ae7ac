package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.Operation;
import io.reprise.broker.engine.commit.Outcomes;
import io.reprise.broker.engine.commit.RoutingDecision;
import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.Effect.PreparedWork;
import io.reprise.broker.engine.log.Effect.PublisherAccepted;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.slot.SlotClaim;
import io.reprise.broker.engine.slot.SlotLeases;
import io.reprise.broker.engine.slot.SlotUnit;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.SlotLease;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Routes the messages of a work unit, reserves their quota in memory and opens the lease of a slot [LOG.md L34]. It need not be stored, so it
 * is answered without waiting for the entry being built.
 */
final class SlotAdmission extends Operation {
    private final EncodedUnit work;
    private final PublishAcceptor acceptor;
    private final SlotLeases leases;
    private final SlotDecider decider;
    private final SlotClaim claim;
    private final int entryBytes;
    private volatile @Nullable SlotUnit unit;

    private SlotAdmission(EncodedUnit work, PublishAcceptor acceptor, SlotLeases leases, SlotDecider decider) {
        super(decider.core().timeoutMillis());
        this.decider = decider;
        this.work = work;
        this.acceptor = acceptor;
        this.leases = leases;
        this.claim = leases.claim(
                work.messages().isEmpty() && work.acknowledgements().isEmpty());
        this.entryBytes = UnitOperation.entryBytes(
                work.messages(), work.acknowledgements().size());
    }

    /** Begins the admission. A unit without messages needs no decision, and is admitted at once. */
    static SlotAdmission start(EncodedUnit work, PublishAcceptor acceptor, SlotLeases leases, SlotDecider decider) {
        SlotAdmission admission = new SlotAdmission(work, acceptor, leases, decider);
        if (work.messages().isEmpty()) {
            admission.open(new PreparedWork(List.of(), List.of(), List.of()), new byte[0], List.of());
            return admission;
        }
        return decider.core().offer(admission);
    }

    /** Returns the unit's final outcome, which the slot decides. */
    PendingOutcome finalOutcome() {
        return claim.outcome();
    }

    /** Waits for the admission. If it comes too late, nobody can write the slot, and the lease expires. */
    SlotLease awaitLease() {
        await().orThrow();
        return leases.grant(claim, Objects.requireNonNull(unit), work.acknowledgements());
    }

    @Override
    public int entryBytes() {
        return entryBytes;
    }

    @Override
    protected int intakeKib() {
        return 1 + entryBytes / 1024;
    }

    @Override
    protected long uploadedBytes() {
        return UnitOperation.uploadedBytes(work.messages());
    }

    @Override
    protected void onSettled(CommitOutcome outcome) {
        if (outcome instanceof CommitOutcome.Rejected rejected) {
            work.settled(rejected);
            leases.abandon(claim, rejected);
        }
    }

    @Override
    protected boolean decide(Draft draft) {
        List<AckRef> freed =
                acknowledged().stream().filter(draft::isAcknowledgeable).toList();
        PublishAcceptor.Plan plan = acceptor.plan(this, work, freed, draft);
        List<RoutingDecision> planned = plan.accepted();
        if (planned == null) {
            return plan.isDecided();
        }
        if (!draft.isEmpty() && planned.stream().anyMatch(RoutingDecision.Duplicate.class::isInstance)) {
            return false; // The original may be in this entry, which can still fail.
        }
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        List<MessageSlot> messages = new ArrayList<>();
        List<PublisherAccepted> publishers = new ArrayList<>();
        for (RoutingDecision next : planned) {
            if (next instanceof RoutingDecision.Accepted accepted) {
                messages.add(acceptor.buildSlot(accepted, draft, (content, crc32c) -> append(body, content, crc32c)));
                Optional.ofNullable(accepted.publisher()).ifPresent(publishers::add);
            } else if (next instanceof RoutingDecision.Duplicate duplicate) {
                draft.addDuplicate(duplicate);
                draft.history().duplicate(duplicate, work.publisher());
            }
        }
        PreparedWork reserved = new PreparedWork(List.of(), messages, publishers);
        draft.state().holdLeased(reserved);
        open(reserved, body.toByteArray(), planned);
        return true;
    }

    private static BodyLocation append(ByteArrayOutputStream body, byte[] content, int crc32c) {
        BodyLocation location = new BodyLocation(null, body.size(), content.length, crc32c);
        body.writeBytes(content);
        return location;
    }

    private List<AckRef> acknowledged() {
        return work.acknowledgements().stream().map(EngineDelivery::ref).toList();
    }

    private void open(PreparedWork reserved, byte[] body, List<RoutingDecision> planned) {
        boolean batch = work.acknowledgements().stream().anyMatch(EngineDelivery::isBatched);
        SlotUnit admitted = new SlotUnit(
                new PreparedWork(acknowledged(), reserved.messages(), reserved.publishers(), batch, work.consumed()),
                body);
        unit = admitted;
        PublishRecorder recorder = work.recorder();
        claim.outcome().whenDecided(Runnable::run, outcome -> {
            if (outcome instanceof CommitOutcome.Stored) {
                recorder.settled(outcome);
            }
        });
        leases.open(claim, admitted, reserved, work.acknowledgements(), decider.with(BranchNotes.of(work, planned)));
        settle(Outcomes.DONE);
    }
}
