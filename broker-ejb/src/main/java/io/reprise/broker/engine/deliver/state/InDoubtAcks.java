package io.reprise.broker.engine.deliver.state;

import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.state.VpnState;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The acknowledgements on one endpoint whose transactions may still commit or roll back.
 *
 * @param all those of prepared XA branches and of unresolved slots
 * @param inSlots those of unresolved slots
 */
public record InDoubtAcks(Set<AckRef> all, Set<AckRef> inSlots) {
    /** @param leased the deliveries in the slots that this owner has leased; the state has those of former owners */
    public static InDoubtAcks of(long endpointId, VpnState vpn, List<AckRef> leased) {
        Set<AckRef> all = new HashSet<>(leased);
        vpn.undecidedWork().forEach(work -> all.addAll(work.acknowledgements()));
        all.removeIf(ack -> ack.endpointId() != endpointId);
        Set<AckRef> inSlots = new HashSet<>(all);
        vpn.branches().forEach(branch -> branch.work().acknowledgements().forEach(inSlots::remove));
        return new InDoubtAcks(all, inSlots);
    }
}
