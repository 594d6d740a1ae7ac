package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.client.ClientTally;
import io.reprise.broker.engine.commit.CommitCounters;
import io.reprise.broker.engine.commit.CommitListener;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Admitted;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.CommitOutcome.Stored;

/**
 * Records the outcome and latency of one operation's messages, for the VPN and for the client. The sender's thread
 * creates it. It is settled once, by the committer or by the thread that withdraws the operation.
 */
final class PublishTally {
    private final CommitCounters counters;
    private final CommitListener listener;
    private final ClientTally client;
    private final int messages;
    private final long beganNanos;

    /**
     * @param messages the number of messages; if it is 0, the operation only acknowledges and nothing is recorded
     */
    PublishTally(CommitCounters counters, CommitListener listener, ClientTally client, int messages) {
        this.counters = counters;
        this.listener = listener;
        this.client = client;
        this.messages = messages;
        this.beganNanos = messages == 0 ? 0 : System.nanoTime();
    }

    void settled(CommitOutcome how) {
        if (messages == 0) {
            return;
        }
        if (how instanceof Stored stored) {
            accepted(stored.messages());
        } else if (how instanceof Admitted admitted) {
            accepted(admitted.messages());
        } else if (how instanceof Rejected rejected) {
            counters.rejected(rejected.code(), messages);
            client.refused(rejected.code(), messages);
        }
    }

    private void accepted(int stored) {
        client.stored(stored, messages - stored);
        listener.answered(System.nanoTime() - beganNanos);
    }
}
