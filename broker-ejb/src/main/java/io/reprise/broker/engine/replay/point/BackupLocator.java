package io.reprise.broker.engine.replay.point;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.log.CommitRange;
import io.reprise.broker.engine.replay.feed.AckReader;
import io.reprise.broker.engine.slot.SlotReceipt;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.replay.BackupPosition;
import io.reprise.broker.model.replay.RestorePoint;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds what an application had consumed in a snapshot: the acknowledgements up to the snapshot's last commit, and those of its slots that
 * were not yet folded [LOG.md L40]. Blocks on the database.
 */
record BackupLocator(VpnCore core, long originBits) {

    PointPosition locate(BackupPosition backup) {
        // A snapshot can show an entry that is not applied yet, so the committer is asked.
        if (backup.origin() != originBits
                || backup.commitNo() < 1
                || backup.timeMillis() < 1
                || backup.commitNo() > core.callOnCommitter(VpnState::lastCommitNo)) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMETER,
                    "The backup is not of the database that VPN '"
                            + core.store().vpn() + "' runs on, or that database was restored since");
        }
        Map<Long, List<Long>> saved = unfoldedAcks(backup).stream()
                .collect(Collectors.groupingBy(
                        SlotReceipt.Ack::endpointId,
                        Collectors.mapping(SlotReceipt.Ack::rootMsgId, Collectors.toList())));
        return new PointPosition(
                RestorePoint.Source.DUMP,
                backup.commitNo(),
                Math.min(backup.timeMillis(), core.clock().millis()),
                saved);
    }

    /** A folded unit stays in its slot for a while. It must not count, because a replay may have to repeat its message. */
    private Set<SlotReceipt.Ack> unfoldedAcks(BackupPosition backup) {
        Map<SlotReceipt.Ack, Long> leasedAfter = new HashMap<>();
        for (SlotReceipt receipt : SlotReceipt.openAll(backup, core.store().slots())) {
            receipt.acks().forEach(ack -> leasedAfter.merge(ack, receipt.leasedAfterCommitNo(), Math::max));
        }
        if (!leasedAfter.isEmpty()) {
            CommitRange folds = new CommitRange(Collections.min(leasedAfter.values()) + 1, backup.commitNo());
            new AckReader(core).visit(folds, (group, msgId) -> {
                SlotReceipt.Ack ack = new SlotReceipt.Ack(group.endpointId(), msgId);
                if (group.commitNo() > leasedAfter.getOrDefault(ack, Long.MAX_VALUE)) {
                    leasedAfter.remove(ack);
                }
            });
        }
        return leasedAfter.keySet();
    }
}
