package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.PublisherStamp;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.VpnSpi;
import java.util.List;
import java.util.NavigableSet;
import java.util.stream.IntStream;

/** Steps on duplicate detection. Their messages go to a topic that nobody reads. */
final class PublisherSteps {
    static final int MAX_IDS = 8;

    /** Two users send under this id, and each has their own sequences. */
    private static final String SHARED_ID = "window";

    private static final int WINDOW = 1_024;
    private static final long FIRST_SEQUENCE = 5_000;

    private PublisherSteps() {}

    /** @param offset from the user's highest sequence */
    record UseSequence(int node, boolean restricted, int offset) implements Step {
        static UseSequence draw(RandomChoices choices) {
            return new UseSequence(
                    choices.node(),
                    choices.percent(50),
                    choices.pick(1, WINDOW, WINDOW + 1, 0, -1, -WINDOW, -WINDOW, -WINDOW - 1));
        }

        @Override
        public void apply(World world) {
            if (restricted && !world.ledger.mayPublish) {
                return;
            }
            NavigableSet<Long> accepted = world.ledger.sequences.get(restricted);
            long sequence = accepted.isEmpty() ? FIRST_SEQUENCE : accepted.last() + offset;
            CommitOutcome outcome = send(world.connect(node, restricted).vpn(), SHARED_ID, sequence);
            if (!accepted.isEmpty() && offset < -WINDOW) {
                Violation.check(
                        outcome instanceof CommitOutcome.Rejected rejected
                                && rejected.code() == ErrorCode.PUBLISHER_SEQUENCE_BELOW_WINDOW,
                        "sequence window",
                        "%s gave %s",
                        this,
                        outcome);
            } else {
                checkStored(outcome, accepted.add(sequence), "sequence window");
            }
        }
    }

    /** Sends under too many new ids, and then under those of the other steps, which the broker must therefore keep. */
    record ExceedLimit(int node, int number) implements Step {
        static ExceedLimit draw(RandomChoices choices) {
            return new ExceedLimit(choices.node(), choices.nextNumber());
        }

        @Override
        public void apply(World world) {
            if (!world.ledger.mayPublish) {
                return;
            }
            VpnSpi vpn = world.connect(node, false).vpn();
            IntStream.range(0, MAX_IDS)
                    .forEach(i -> send(vpn, number + "-" + i, 1).orThrow());
            for (boolean restricted : List.of(false, true)) {
                send(world.connect(node, restricted).vpn(), Send.PUBLISHER_ID, number)
                        .orThrow();
                new UseSequence(node, restricted, 1).apply(world);
            }
            world.threads.runBackgroundTasks();

            checkStored(send(vpn, number + "-" + (MAX_IDS - 1), 1), false, "recent publisher id");
            checkStored(send(vpn, number + "-0", 1), true, "forgotten publisher id");
            // Back to the limit, because recovery restores the order of use only as far as checkpoints show it.
            world.threads.runBackgroundTasks();
        }
    }

    private static CommitOutcome send(VpnSpi vpn, String publisherId, long sequence) {
        return vpn.commit(WorkUnit.publishing(Send.unrouted()
                .publisher(new PublisherStamp(publisherId, sequence))
                .build()));
    }

    static void checkStored(CommitOutcome outcome, boolean isNew, String rule) {
        Violation.check(
                outcome instanceof CommitOutcome.Stored stored && stored.messages() == (isNew ? 1 : 0),
                rule,
                "%s for a %s message",
                outcome,
                isNew ? "new" : "repeated");
    }
}
