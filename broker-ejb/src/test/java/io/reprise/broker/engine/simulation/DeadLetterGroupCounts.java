package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.DeadLetterGroup;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Checks that the groups of dead letters, which the broker updates from changes, equal a fresh grouping of the listed messages. */
final class DeadLetterGroupCounts implements Invariant {
    private static final int PAGE_SIZE = 1_000;
    private long checkedCommitNo;

    @Override
    public void checkIdle(World world) {
        if (checkedCommitNo == world.lastCommitNo()
                || world.ledger.endpoint(Ledger.DEAD).isEmpty()) {
            return;
        }
        EndpointMessages dead = world.monitor().messages(EndpointKind.QUEUE, Ledger.DEAD);
        Map<String, Long> listed = new HashMap<>();
        for (List<MessageView> page = dead.after(0, PAGE_SIZE);
                !page.isEmpty();
                page = dead.after(page.get(page.size() - 1).msgId(), PAGE_SIZE)) {
            page.forEach(message -> listed.merge(message.deadLetterGroupId(), 1L, Long::sum));
        }
        Map<String, Long> counted = dead.deadLetterGroups().stream()
                .collect(Collectors.toMap(DeadLetterGroup::id, DeadLetterGroup::messages));
        Violation.check(counted.equals(listed), "dead-letter groups", "counted %s, but listed %s", counted, listed);
        checkedCommitNo = world.lastCommitNo();
    }
}
