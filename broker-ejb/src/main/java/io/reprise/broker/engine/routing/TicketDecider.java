package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.Operation;
import io.reprise.broker.engine.commit.Outcomes;
import io.reprise.broker.engine.log.Effect.PublisherAccepted;
import io.reprise.broker.engine.log.Effect.PublisherForgotten;
import io.reprise.broker.engine.log.PublisherName;
import io.reprise.broker.engine.state.PublisherWindow;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitTicket;

/**
 * Records one-phase commits by their {@link CommitTicket}, so that a caller who lost the answer can ask for the outcome
 * [LOG.md L25]. Runs on the committer thread.
 *
 * <p>A ticket's channel (a series of commits, one at a time) is stored as a publisher under a reserved name. Its
 * highest sequence is that of its latest commit, or the odd number after it if that commit was cancelled.
 */
final class TicketDecider {
    static final int MAX_CHANNELS = 2_000;

    /** The bytes that a ticket adds to a log entry (one commit's row), not counting evictions. */
    static final int ENTRY_BYTES = 32;

    static final CommitOutcome CANCELLED = new CommitOutcome.Rejected(
            ErrorCode.XA_UNKNOWN_BRANCH, "The commit was interrupted, and nothing was stored");

    private static final int MAX_EVICTIONS = 16;

    /** Holds the highest sequence of all evicted channels. */
    private static final String EVICTED = PublisherName.ofTicketSeries(0) + "-evicted";

    private TicketDecider() {}

    /** Returns whether the commit was cancelled while its request was still in transit. */
    static boolean isCancelled(CommitTicket ticket, Draft draft) {
        return highest(PublisherName.ofTicketSeries(ticket.channel()), draft) >= ticket.sequence();
    }

    static void commit(CommitTicket ticket, Draft draft) {
        record(PublisherName.ofTicketSeries(ticket.channel()), ticket.sequence(), draft);
    }

    /** Reports a stored commit, or cancels it. Returns false if that must wait for the next entry. */
    static boolean resolve(CommitTicket ticket, Operation operation, Draft draft) {
        String channel = PublisherName.ofTicketSeries(ticket.channel());
        if (draft.highestSequence(channel) >= 0) {
            return false;
        }
        long highest = highest(channel, draft);
        long cancelled = ticket.sequence() + 1;
        if (highest == ticket.sequence()) {
            operation.settle(Outcomes.DONE);
        } else if (highest > cancelled || (highest < 0 && highest(EVICTED, draft) >= ticket.sequence())) {
            operation.settle(new CommitOutcome.Unknown("The VPN no longer remembers the commit"));
        } else {
            // Storing the cancellation proves that this server still owns the VPN, and stops a request that arrives
            // late.
            record(channel, cancelled, draft);
            draft.include(operation, CANCELLED);
        }
        return true;
    }

    private static void record(String channel, long sequence, Draft draft) {
        draft.acceptSequence(new PublisherAccepted(channel, sequence));
        if (draft.state().publisher(channel) == null) {
            evictIdleChannels(draft);
        }
    }

    private static void evictIdleChannels(Draft draft) {
        for (String idle : draft.state().excessChannels(MAX_CHANNELS, MAX_EVICTIONS)) {
            if (!idle.equals(EVICTED) && draft.highestSequence(idle) < 0) {
                draft.acceptSequence(new PublisherAccepted(EVICTED, highest(idle, draft)));
                draft.addEffect(new PublisherForgotten(idle));
            }
        }
    }

    /** Returns -1 for an unknown channel. */
    private static long highest(String channel, Draft draft) {
        PublisherWindow stored = draft.state().publisher(channel);
        return Math.max(stored == null ? -1 : stored.highest(), draft.highestSequence(channel));
    }
}
