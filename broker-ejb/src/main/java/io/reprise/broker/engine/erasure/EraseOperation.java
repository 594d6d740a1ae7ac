package io.reprise.broker.engine.erasure;

import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.Operation;
import io.reprise.broker.engine.commit.Outcomes;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.RemovalReservations;
import io.reprise.broker.engine.deliver.state.RemovalRequest;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.DelayedSlots;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.management.MessageAction;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.work.SerialWork;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Marks messages as erased, and removes them from every backlog in which they are not in flight or in doubt [LOG.md L41]. It has a log
 * entry to itself, so that no replay or move can copy them meanwhile.
 */
final class EraseOperation extends Operation {
    /** Bounds the entry when many endpoints hold the messages. The job's next pass removes the rest. */
    private static final int MAX_REMOVALS = 20_000;

    private final VpnCore core;
    private final Executor background;
    private final List<MessageSlot> slots;
    private final long[] toMark;
    private final List<Runnable> restorations = new ArrayList<>();
    private final List<String> waits = new ArrayList<>();

    /** @param toMark the ascending ids that are not marked yet, including those that have left the log */
    EraseOperation(ErasureContext context, List<MessageSlot> slots, long[] toMark) {
        super(context.core().timeoutMillis());
        this.core = context.core();
        this.background = context.background();
        this.slots = slots;
        this.toMark = toMark;
    }

    /** Describes the first few messages that could not be removed. Valid once the operation is stored. */
    List<String> waits() {
        return waits;
    }

    @Override
    public int entryBytes() {
        return 64 + 32 * slots.size();
    }

    @Override
    protected void onSettled(CommitOutcome outcome) {
        if (outcome instanceof CommitOutcome.Rejected) {
            restorations.forEach(Runnable::run);
        }
    }

    @Override
    protected boolean decide(Draft draft) {
        if (!draft.isBlank()) {
            return false;
        }
        Holders holders = new Holders(core, draft.state());
        if (toMark.length > 0) {
            draft.addEffect(new Effect.Erased(
                    toMark,
                    slots.stream()
                            .filter(holders::isLogged)
                            .mapToLong(MessageSlot::msgId)
                            .toArray()));
        }
        int removed = 0;
        for (MessageSlot slot : slots) {
            for (AckRef ref : holders.of(slot)) {
                if (removed < MAX_REMOVALS && !draft.isRemoved(ref) && take(ref, draft)) {
                    boolean isDelayed = ref.endpointId() == VpnState.SNAPSHOTS && DelayedSlots.isDelayed(slot);
                    draft.remove(ref, isDelayed ? DelayedSlots.DROPPED : Effect.Removal.PURGED);
                    removed++;
                }
            }
        }
        draft.include(this, Outcomes.DONE);
        draft.seal();
        return true;
    }

    private boolean take(AckRef ref, Draft draft) {
        EndpointDispatch dispatch = core.dispatch().endpoint(ref.endpointId());
        boolean isFree = dispatch != null && draft.isOnEndpoint(ref)
                ? reserve(dispatch.reservations(), ref)
                : !draft.state().isInDoubt(ref);
        if (!isFree && waits.size() < ErasureJob.MAX_WAITS) {
            waits.add("message " + ref.msgId() + " on " + core.dispatch().label(ref.endpointId()) + ", which is "
                    + draft.state().branches().stream()
                            .filter(branch -> branch.work().acknowledgements().contains(ref))
                            .findFirst()
                            .map(branch -> "held by prepared transaction " + branch.branch())
                            .orElse("in flight"));
        }
        return isFree;
    }

    private boolean reserve(RemovalReservations reservations, AckRef ref) {
        boolean reserved = reservations.pendingAction(ref.msgId()).isEmpty()
                && reservations.request(ref.msgId(), new AfterAttempt(core, background, reservations, ref))
                        == RemovalReservations.Request.RESERVED;
        if (reserved) {
            restorations.add(() -> reservations.restore(List.of(ref.msgId())));
        }
        return reserved;
    }

    /** Removes a message as soon as its attempt ends, so that it is not delivered again. If that fails, the job's next pass asks again. */
    private record AfterAttempt(VpnCore core, Executor background, RemovalReservations reservations, AckRef ref)
            implements RemovalRequest {
        @Override
        public MessageAction action() {
            return new MessageAction.Delete();
        }

        /** The committer may be the caller, and must never add to its own queue [LOG.md L5]. */
        @Override
        public void onReserved() {
            new SerialWork(background, this::remove).signal();
        }

        private void remove() {
            core.write(draft -> {
                        if (reservations.isReserved(ref.msgId()) && draft.isRemovable(ref)) {
                            draft.remove(ref, Effect.Removal.PURGED);
                        }
                    })
                    .whenDecided(Runnable::run, outcome -> {
                        if (outcome instanceof CommitOutcome.Rejected) {
                            reservations.restore(List.of(ref.msgId()));
                        }
                    });
        }

        @Override
        public void onGone() {}

        @Override
        public void onCancelled(String reason) {}
    }
}
