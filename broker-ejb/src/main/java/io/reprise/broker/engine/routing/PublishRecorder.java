package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.client.ClientCounters;
import io.reprise.broker.engine.commit.CommitCounters;
import io.reprise.broker.engine.commit.CommitListener;
import io.reprise.broker.model.logging.RepeatedFailures;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Admitted;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.CommitOutcome.Stored;

/**
 * Records the outcome and latency of one operation's messages, for the VPN and for the client. The sender's thread
 * creates it. It is settled once, by the VPN's commit thread or by the thread that withdraws the operation.
 */
final class PublishRecorder {
    private static final System.Logger LOG = SafeLogger.of(PublishRecorder.class);

    private final CommitCounters counters;
    private final CommitListener listener;
    private final ClientCounters client;
    private final int messages;
    private final long startNanos;

    /**
     * @param messages the number of messages; if it is 0, the operation only acknowledges and nothing is recorded
     */
    PublishRecorder(CommitCounters counters, CommitListener listener, ClientCounters client, int messages) {
        this.counters = counters;
        this.listener = listener;
        this.client = client;
        this.messages = messages;
        this.startNanos = messages == 0 ? 0 : System.nanoTime();
    }

    ClientCounters client() {
        return client;
    }

    void settled(CommitOutcome outcome) {
        if (messages == 0) {
            return;
        }
        if (outcome instanceof Stored stored) {
            accepted(stored.messages());
        } else if (outcome instanceof Admitted admitted) {
            accepted(admitted.messages());
        } else if (outcome instanceof Rejected rejected) {
            counters.rejected(rejected.code(), messages);
            client.rejected(rejected.code(), messages);
        }
    }

    /** Counts messages that the committer did not admit, although their sender had been told so. */
    void lost(CommitOutcome outcome) {
        counters.lost.add(messages);
        LOG.log(
                RepeatedFailures.level(System.Logger.Level.ERROR, "lost after an early answer"),
                "A non-persistent message was accepted but not stored; lostMsgs counts all of them. " + outcome);
    }

    private void accepted(int stored) {
        client.stored(stored, messages - stored);
        listener.publishConfirmed(System.nanoTime() - startNanos);
    }
}
