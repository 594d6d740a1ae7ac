package io.reprise.broker.engine.retention;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.ReplayLogConfig;
import io.reprise.broker.engine.log.DelayedSlots;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.spi.management.Retention.Keeper;
import io.reprise.broker.model.spi.management.Retention.OldestMessage;
import io.reprise.broker.model.store.LogEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Finds a VPN's oldest needed message, and what keeps it. Waits for the committer and the database. */
public record OldestMessageFinder(VpnCore core) {

    /** If this many entries in a row lose their messages while they are read, consumers are keeping up and nothing is old. */
    private static final int MAX_ENTRIES = 100;

    /** Bounds the committer's search for the endpoint of a moved message. */
    private static final int MAX_EXAMINED_IDS = 20_000;

    public OldestMessage find() {
        core.requireDatabase();
        try {
            return Stream.concat(committed().stream(), core.callOnCommitter(this::prepared).stream())
                    .min(Comparator.comparingLong(OldestMessage::spooledMillis))
                    .orElse(OldestMessage.NONE);
        } catch (StoreUnavailableException e) {
            throw e.readFailure("the oldest message");
        }
    }

    private Optional<OldestMessage> committed() {
        OptionalLong next = core.entries().firstReferenced(0);
        for (int read = 0; read < MAX_ENTRIES && next.isPresent(); read++) {
            long commitNo = next.getAsLong();
            List<MessageSlot> slots = core.store().readHeads(commitNo, commitNo).stream()
                    .map(LogEntry::head)
                    .filter(EntryCodec::isIntact)
                    .flatMap(head -> EntryCodec.decode(head).messages().stream())
                    .toList();
            Optional<OldestMessage> found = core.callOnCommitter(state -> firstKept(slots, state));
            if (found.isPresent()) {
                return found;
            }
            next = core.entries().firstReferenced(commitNo + 1);
        }
        return Optional.empty();
    }

    private Optional<OldestMessage> prepared(VpnState state) {
        return state.branches().stream()
                .flatMap(branch -> branch.work().messages().stream().limit(1))
                .min(Comparator.comparingLong(MessageSlot::spooledTimeMillis))
                .flatMap(slot -> kept(slot.withMsgId(0), Keeper.TRANSACTION, ""));
    }

    private Optional<OldestMessage> firstKept(List<MessageSlot> slots, VpnState state) {
        List<EndpointState> replaying = state.endpointsWithCopies();
        return slots.stream()
                .flatMap(slot -> onEndpoint(slot, replaying, state).or(() -> elsewhere(slot, state)).stream())
                .findFirst();
    }

    private Optional<OldestMessage> onEndpoint(MessageSlot slot, List<EndpointState> replaying, VpnState state) {
        Stream<EndpointState> targets = slot.placements().stream()
                .filter(placement -> placement.endpointId() != VpnState.SNAPSHOTS)
                .flatMap(placement -> Stream.ofNullable(state.endpoint(placement.endpointId())));
        return Stream.concat(targets, replaying.stream())
                .filter(endpoint -> endpoint.holds(slot.msgId()))
                .findFirst()
                .or(() -> state.isRoot(slot.msgId()) ? holderOfMoved(slot.msgId(), state) : Optional.empty())
                .map(endpoint -> core.directory().byId(endpoint.id()))
                .flatMap(endpoint -> kept(
                        slot,
                        endpoint.kind() == EndpointKind.QUEUE ? Keeper.QUEUE : Keeper.TOPIC_ENDPOINT,
                        endpoint.name()));
    }

    /** No index leads from a message to its moved copies, but a copy of the oldest is usually near the front of its queue. */
    private static Optional<EndpointState> holderOfMoved(long rootMsgId, VpnState state) {
        List<EndpointState> filled = state.endpoints().stream()
                .filter(endpoint -> endpoint.messages() > 0)
                .toList();
        return filled.stream()
                .filter(endpoint -> firstIds(endpoint, MAX_EXAMINED_IDS / filled.size()).stream()
                        .anyMatch(msgId -> endpoint.note(msgId).rootMsgId() == rootMsgId))
                .findFirst();
    }

    private static List<Long> firstIds(EndpointState endpoint, int count) {
        List<Long> ids = new ArrayList<>();
        int[] lanes = endpoint.laneNumbers();
        for (int lane : lanes) {
            int end = ids.size() + count / lanes.length;
            endpoint.forEachInLane(lane, 1, msgId -> ids.add(msgId) && ids.size() < end);
        }
        return ids;
    }

    private Optional<OldestMessage> elsewhere(MessageSlot slot, VpnState state) {
        ReplayLogConfig log = core.directory().replayLog();
        if (state.isRoot(slot.msgId())) {
            return kept(slot, Keeper.MOVED_COPY, "");
        }
        if (state.snapshots().holds(slot.msgId())) {
            return kept(slot, DelayedSlots.isDelayed(slot) ? Keeper.DELIVERY_DELAY : Keeper.SNAPSHOT, slot.topic());
        }
        if (log != null && slot.logged() && slot.msgId() > state.log().trimmedThroughMsgId()) {
            return kept(slot, Keeper.REPLAY_LOG, log.name());
        }
        return state.isInHistory(slot.msgId()) ? kept(slot, Keeper.SUBJECT_HISTORY, slot.topic()) : Optional.empty();
    }

    private Optional<OldestMessage> kept(MessageSlot slot, Keeper keeper, String name) {
        long ageSeconds = Math.max(0, core.clock().millis() - slot.spooledTimeMillis()) / 1_000;
        return Optional.of(new OldestMessage(slot.msgId(), slot.spooledTimeMillis(), ageSeconds, keeper, name));
    }
}
