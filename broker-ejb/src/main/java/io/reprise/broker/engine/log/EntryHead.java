package io.reprise.broker.engine.log;

import java.util.List;
import java.util.function.LongPredicate;

/**
 * The decoded metadata column of a log entry (the database row of one commit), which {@code VpnState.apply} applies.
 *
 * <p>The state keeps the maximum of each of the four totals, so an entry that does not know them stores 0.
 *
 * @param lastMsgId the highest message id assigned up to and including this entry
 * @param lastTimeMillis the latest spooled time so far, in epoch milliseconds
 * @param loggedCount the running total of messages in the replay log, so that trimming can subtract totals [LOG.md L11]
 * @param loggedBytes the running total of their bytes
 * @param messages the entry's messages, with consecutive ids; a compacted entry lists only those that remain
 * @param effects the other changes, applied in order after the messages have been placed
 */
public record EntryHead(
        long lastMsgId,
        long lastTimeMillis,
        long loggedCount,
        long loggedBytes,
        List<MessageSlot> messages,
        List<Effect> effects) {
    /** Returns a head with the same totals and different content. */
    public EntryHead with(List<MessageSlot> otherMessages, List<Effect> otherEffects) {
        return new EntryHead(lastMsgId, lastTimeMillis, loggedCount, loggedBytes, otherMessages, otherEffects);
    }

    /** Returns this head with a {@linkplain MessageSlot#erased hole} for each erased message. */
    public EntryHead withHoles(LongPredicate erased) {
        return with(
                messages.stream()
                        .map(slot -> erased.test(slot.msgId()) ? slot.erased() : slot)
                        .toList(),
                effects);
    }
}
