package io.reprise.broker.ra.decision;

import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.ra.server.ForeignBranch;
import io.reprise.broker.ra.server.LoggedTransaction;
import io.reprise.broker.ra.server.NamedResource;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the broker must know of a transaction after a restart. WildFly logs it as the product version of a {@link DecisionKeeper}, in the
 * write that stores the decision. A broker that does not know {@link #PRODUCT} ignores it, so another format needs another name.
 *
 * @param endpointName from which the transaction consumed; empty for none or several
 */
record CommitNote(String vpnName, List<ForeignBranch> branches, String endpointName) {
    static final String PRODUCT = NamedResource.PRODUCT + " decision keeper";

    String encode() {
        StringBuilder text = new StringBuilder(vpnName);
        for (ForeignBranch branch : branches) {
            text.append('\t')
                    .append(branch.xid())
                    .append(' ')
                    .append(branch.isDataSource())
                    .append(' ')
                    .append(branch.jndiName());
        }
        return text.append('\n').append(endpointName).toString();
    }

    static CommitNote decode(String text) {
        int lineEnd = text.indexOf('\n');
        String[] parts = text.substring(0, lineEnd).split("\t", -1);
        return new CommitNote(
                parts[0],
                Stream.of(parts)
                        .skip(1)
                        .map(part -> part.split(" ", 3))
                        .map(fields -> new ForeignBranch(
                                BranchId.parse(fields[0]), fields[2], Boolean.parseBoolean(fields[1])))
                        .toList(),
                text.substring(lineEnd + 1));
    }

    /** Returns the notes of a record, by the branches of their keepers. There is one for each VPN of the transaction. */
    static Map<BranchId, CommitNote> allIn(LoggedTransaction record) {
        return record.participants().stream()
                .filter(participant -> participant.product().equals(PRODUCT))
                .collect(Collectors.toMap(
                        LoggedTransaction.Participant::xid, keeper -> decode(keeper.productVersion())));
    }

    String resourceNames() {
        return branches.stream()
                .map(ForeignBranch::jndiName)
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }
}
