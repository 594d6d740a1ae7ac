package io.reprise.broker.engine.cluster.jgroups;

import io.reprise.broker.engine.cluster.NodeIdentity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jgroups.Address;

/** A JGroups view, divided into admitted members and refused nodes, with the reason for each refusal. */
record AdmittedView(List<Address> members, Map<Address, String> refused) {
    /** Admits each node that conflicts with no member before it. */
    static AdmittedView of(Stream<Address> byPrecedence) {
        AdmittedView view = new AdmittedView(new ArrayList<>(), new HashMap<>());
        byPrecedence.distinct().forEachOrdered(view::consider);
        return view;
    }

    private void consider(Address candidate) {
        NodeIdentity identity = MemberAddress.identity(candidate);
        members.stream()
                .map(member -> MemberAddress.identity(member).conflictWith(identity))
                .filter(conflict -> !conflict.isEmpty())
                .findFirst()
                .ifPresentOrElse(reason -> refused.put(candidate, reason), () -> members.add(candidate));
    }
}
