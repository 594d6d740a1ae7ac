package io.reprise.broker.engine.erasure;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.DelayedSlots;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.erasure.ErasurePlace;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Finds the places that hold a message. Used by the committer thread, within one task or decision. */
final class Holders {
    /** A smaller body is in separate rows only as part of a large transaction. */
    private static final int LARGE_BYTES = 256 << 10;

    private final VpnCore core;
    private final VpnState state;
    /** Replayed copies are on endpoints that the message may not have been published to. */
    private final List<Long> replaying;

    Holders(VpnCore core, VpnState state) {
        this.core = core;
        this.state = state;
        this.replaying =
                state.endpointsWithCopies().stream().map(EndpointState::id).toList();
    }

    /** Returns the message's references in all backlogs, whatever their role. */
    List<AckRef> of(MessageSlot slot) {
        return Stream.concat(slot.placements().stream().map(Placement::endpointId), replaying.stream())
                .distinct()
                .flatMap(id -> Stream.ofNullable(state.endpoint(id)))
                .flatMap(endpoint -> endpoint.generationsHolding(slot.msgId())
                        .mapToObj(generation -> new AckRef(endpoint.id(), generation, slot.msgId(), slot.sizeBytes())))
                .toList();
    }

    /** Whether a backlog has the message, under this or a new id. */
    boolean isHeld(MessageSlot slot) {
        return state.isRoot(slot.msgId()) || !of(slot).isEmpty();
    }

    boolean isLogged(MessageSlot slot) {
        return slot.logged() && slot.msgId() > state.log().trimmedThroughMsgId();
    }

    List<ErasurePlace> places(MessageSlot slot, boolean isRecent) {
        List<AckRef> refs = of(slot);
        List<ErasurePlace> places =
                new ArrayList<>(refs.stream().map(ref -> place(slot, ref)).toList());
        if (slot.alias() != null) {
            return places;
        }
        if (isLogged(slot)) {
            places.add(ErasurePlace.REPLAY_LOG);
        }
        if (isRecent) {
            places.add(ErasurePlace.SUBJECT_HISTORY);
        }
        if (places.isEmpty() && !state.isRoot(slot.msgId())) {
            places.add(ErasurePlace.UNRECLAIMED);
        }
        if (slot.body().length() > LARGE_BYTES || slot.body().chunks() != null) {
            places.add(ErasurePlace.LARGE_BODY);
        }
        if (!slot.keys().isEmpty() || refs.stream().anyMatch(state.keys()::isReplaceable)) {
            places.add(ErasurePlace.KEYS);
        }
        return places;
    }

    private ErasurePlace place(MessageSlot slot, AckRef ref) {
        if (ref.endpointId() == VpnState.SNAPSHOTS) {
            return DelayedSlots.isDelayed(slot) ? ErasurePlace.DELAYED : ErasurePlace.SNAPSHOT;
        }
        EndpointState endpoint = Objects.requireNonNull(state.endpoint(ref.endpointId()));
        if (endpoint.isSetAside(ref.generation(), ref.msgId())) {
            return ErasurePlace.SET_ASIDE;
        }
        if (slot.deadLetter() != null) {
            return ErasurePlace.DEAD_LETTER;
        }
        if (endpoint.delayedUntilMillis(ref.msgId()) > core.clock().millis()) {
            return ErasurePlace.DELAYED;
        }
        EndpointConfig config = core.directory().byId(ref.endpointId());
        return config != null && EndpointName.isMqttSession(config.name())
                ? ErasurePlace.MQTT_SESSION
                : ErasurePlace.BACKLOG;
    }
}
