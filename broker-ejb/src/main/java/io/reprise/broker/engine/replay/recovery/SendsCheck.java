package io.reprise.broker.engine.replay.recovery;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.log.Consumption;
import io.reprise.broker.engine.log.Consumption.Sends;
import io.reprise.broker.engine.log.SendsDigest;
import io.reprise.broker.engine.replay.feed.AckReader;
import io.reprise.broker.engine.replay.feed.LogReader;
import io.reprise.broker.engine.replay.recovery.StoredRecovery.Progress;
import io.reprise.broker.model.replay.RecoveryRisk;
import io.reprise.broker.model.replay.RecoveryState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Adds up the differences that a finished redo has recorded between its dropped sends and the original ones [LOG.md L49]. They are stored
 * with the acknowledgements, so each committed transaction counts once, whatever was rolled back or restarted. Blocks on the database.
 */
final class SendsCheck {
    private static final String EXPLANATION =
            " Receivers have only the original messages. Another timestamp is harmless. Another generated key is not: those messages then refer to the wrong rows.";

    private final VpnCore core;
    private final StoredRecovery recovery;
    private final Differences exact = new Differences();

    /** A batch of ten can be redone as three and seven. Both parts then show a difference, and only their sum counts. */
    private final Differences regrouped = new Differences();

    private static final class Differences {
        long count;
        SendsDigest sum = SendsDigest.NOTHING;
        SendsDigest ofFirst = SendsDigest.NOTHING;

        @Nullable
        Consumption first;

        void add(Consumption redone, SendsDigest difference) {
            count++;
            sum = sum.plus(difference);
            if (first == null || redone.order() < first.order()) {
                first = redone;
                ofFirst = difference;
            }
        }
    }

    SendsCheck(VpnCore core, StoredRecovery recovery) {
        this.core = core;
        this.recovery = recovery;
    }

    /** Returns the recovery's outcome with what the comparison has found. Call it once. */
    Progress addTo(Progress outcome) {
        if (!outcome.state().hasEnded() || !recovery.request().options().dropSends()) {
            return outcome;
        }
        boolean isRecorded = LogReader.translatingReadFailures(
                () -> new AckReader(core).visitInDetail(recovery.commits(), (group, consumed) -> add(consumed)));
        Progress checked =
                isRecorded ? outcome : unchecked(outcome, "the record of acknowledgements is trimmed or damaged");
        boolean batchesDiffer = !regrouped.sum.equals(SendsDigest.NOTHING);
        return batchesDiffer && outcome.state() == RecoveryState.INCOMPLETE
                ? withDifferences(unchecked(checked, "they were sent in batches, which may lack messages now"), false)
                : withDifferences(checked, batchesDiffer);
    }

    private Progress unchecked(Progress outcome, String cause) {
        return outcome.withRisks(List.of(new RecoveryRisk(
                RecoveryRisk.Kind.UNCHECKED_WORK,
                recovery.request().restorePoint(),
                "Some dropped sends could not be compared, because " + cause + ".")));
    }

    private void add(Consumption consumed) {
        Sends sends = consumed.sends();
        if (sends != null && sends.kind() != Sends.Kind.SENT && belongsToRedo(consumed)) {
            (sends.kind() == Sends.Kind.REGROUPED ? regrouped : exact).add(consumed, sends.digest());
        }
    }

    /** A transaction of a replaced attempt can commit after this recovery has begun. */
    private boolean belongsToRedo(Consumption consumed) {
        EndpointDispatch endpoint = core.dispatch().endpoint(consumed.endpointId());
        return endpoint != null
                && recovery.includes(endpoint.config())
                && endpoint.storedSummary().replay().scope().recoveryCommitNo() == consumed.recoveryCommitNo();
    }

    private Progress withDifferences(Progress outcome, boolean batchesDiffer) {
        Consumption first = exact.first == null && batchesDiffer ? regrouped.first : exact.first;
        if (first == null) {
            return outcome;
        }
        long count = exact.count + (batchesDiffer ? 1 : 0);
        String text = "Transactions that sent other messages than the first time: " + (batchesDiffer ? "at least " : "")
                + count
                + (exact.count > 0 ? ". The first consumed " : ". The batches had other sizes from ") + "message "
                + first.msgId() + " of " + core.dispatch().label(first.endpointId())
                + ", and sent " + describe(exact.count > 0 ? exact.ofFirst : regrouped.sum) + "." + EXPLANATION;
        return outcome.withDiffering(new StoredRecovery.DifferingSends(count, first.msgId()))
                .become(outcome.state(), (outcome.reason() + " " + text).strip());
    }

    private static String describe(SendsDigest difference) {
        if (difference.messages() != 0) {
            return difference.messages() > 0 ? "more messages" : "fewer messages";
        }
        return difference.content() != 0 ? "another body or to another destination" : "other properties or headers";
    }
}
