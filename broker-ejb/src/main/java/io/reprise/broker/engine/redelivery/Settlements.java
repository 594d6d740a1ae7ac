package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.DraftHorizons;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.deliver.SettlementSink;
import io.reprise.broker.engine.deliver.failure.StoredPause;
import io.reprise.broker.engine.deliver.state.PendingDeliveryMark;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Effect.AttemptsCounted;
import io.reprise.broker.engine.log.Effect.Presented;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.HistoryNote;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.publish.PendingOutcome;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Submits delivery events to the VPN's commit thread. Thread-safe, because only that thread reads the state. */
public record Settlements(VpnCore core) implements SettlementSink {

    @Override
    public PendingOutcome fail(EngineDelivery delivery) {
        return core.offer(new ReturnOperation(
                delivery, !delivery.isBatched() || delivery.result().isRejected(), core));
    }

    @Override
    public void release(EngineDelivery delivery) {
        core.offer(new ReturnOperation(delivery, false, core));
    }

    @Override
    public void presented(EngineDelivery delivery) {
        core.intake().presented(delivery);
    }

    @Override
    public PendingOutcome storeMarks(List<PendingDeliveryMark> marks) {
        return core.write(draft -> marks.forEach(mark -> addMark(mark, draft)));
    }

    private static void addMark(PendingDeliveryMark mark, Draft draft) {
        AckRef ref = mark.ref();
        if (mark.attempt() > 0 && draft.isRemovable(ref)) {
            draft.addEffect(new Presented(ref.endpointId(), ref.generation(), ref.msgId(), mark.attempt()));
        }
        draft.reserveHorizon(
                ref.endpointId(),
                mark.priority(),
                DraftHorizons.horizonFor(draft.state().endpoint(ref.endpointId()), mark.priority(), ref.msgId()));
    }

    @Override
    public PendingOutcome deadLetter(EndpointDispatch source, List<MessageSlot> messages, DeathReason reason) {
        return core.offer(new DeadLetterOperation(source, messages, reason, core));
    }

    @Override
    public void discard(EndpointDispatch source, MessageSlot message) {
        List<AckRef> refs = List.of(source.ref(message.msgId(), message.sizeBytes()));
        core.offer(new RemoveOperation(source, refs, Removal.REJECTED, core.timeoutMillis()));
    }

    @Override
    public void delivered(long millis) {
        core.listener().delivered(millis);
    }

    @Override
    public Optional<StoredPause> storedPause(long endpointId, String bean) {
        return new PauseRecords(core).find(endpointId, bean);
    }

    @Override
    public void storePause(long endpointId, String bean, Supplier<Optional<StoredPause>> current) {
        new PauseRecords(core).store(endpointId, bean, current);
    }

    /** Counts an attempt for each delivery that the log shows as in progress at the VPN's last stop [LOG.md L24]. */
    public static PendingOutcome countUnsettled(VpnCore core) {
        return core.write(
                draft -> draft.state().endpoints().forEach(endpoint -> countUnsettled(endpoint, core, draft)));
    }

    private static void countUnsettled(EndpointState endpoint, VpnCore core, Draft draft) {
        EndpointDispatch dispatch = core.dispatch().endpoint(endpoint.id());
        endpoint.forEachPresented((generation, msgId, attempt) -> {
            AckRef ref = new AckRef(endpoint.id(), generation, msgId, 0);
            if (draft.isAcknowledgeable(ref)) {
                draft.history()
                        .add(new HistoryNote.Attempt(
                                ref, attempt, HistoryNote.Outcome.INTERRUPTED, HistoryNote.Client.UNKNOWN));
                draft.addEffect(new AttemptsCounted(endpoint.id(), generation, msgId, attempt));
                if (dispatch != null) {
                    dispatch.failures().recordInterruption(msgId);
                }
            }
        });
    }
}
