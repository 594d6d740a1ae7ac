package io.reprise.broker.engine.state.index;

import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;

/**
 * Describes how many of the bytes of a log entry (one commit's row) are still needed, and how fast that can change [LOG.md L16].
 *
 * @param bodyBytes the length of the body column
 * @param storedBytes the size of its metadata, body column and separately stored bodies
 * @param neededBytes the size that would remain after a rewrite
 * @param messages the number of its messages that are still needed
 * @param bytesPerRelease the most bytes that releasing one reference can free, unless it is the last reference
 * @param perReference whether a release can free a significant part although all messages stay needed
 */
public record EntryUsage(
        int bodyBytes, long storedBytes, long neededBytes, int messages, long bytesPerRelease, boolean perReference) {
    /** Up to this many unneeded bytes are never worth a rewrite. */
    static final int NEGLIGIBLE_BYTES = 128;

    private static final int HEAD_BYTES = 24;
    private static final int SLOT_BYTES = 20;
    private static final int MIN_PLACEMENT_BYTES = 3;
    private static final int PLACEMENT_BYTES = 8;
    private static final int MANY_PLACEMENTS = 16;

    /** @param needed the entry's metadata, reduced to the parts that are still needed */
    public static EntryUsage of(EntryHead needed, int bodyBytes, long storedBytes, long neededBytes) {
        int messages = needed.messages().size();
        if (needed.effects().stream().anyMatch(Effect.BranchPrepared.class::isInstance)) {
            return new EntryUsage(bodyBytes, storedBytes, neededBytes, messages, Long.MAX_VALUE, true);
        }

        long largest = 0;
        long placements = 0;
        for (MessageSlot slot : needed.messages()) {
            largest = Math.max(
                    largest,
                    slotBytes(slot) + slot.body().length() + slot.body().chunkBytes());
            placements += slot.placements().size();
        }
        boolean wide = placements > (long) MANY_PLACEMENTS * messages && placements * PLACEMENT_BYTES > neededBytes / 8;
        return new EntryUsage(
                bodyBytes, storedBytes, neededBytes, messages, messages > 1 ? largest : PLACEMENT_BYTES, wide);
    }

    /** Estimates the usage of a new entry. All its messages are needed, and its other state changes are not. */
    public static EntryUsage estimate(EntryHead head, int headBytes, int bodyBytes) {
        long directory = HEAD_BYTES;
        long uploaded = 0;
        for (MessageSlot slot : head.messages()) {
            directory += slotBytes(slot);
            uploaded += (slot.body().upload() == null ? 0 : slot.body().length())
                    + slot.body().chunkBytes();
        }
        long content = bodyBytes + uploaded;
        return of(head, bodyBytes, headBytes + content, Math.min(headBytes, directory) + content);
    }

    private static long slotBytes(MessageSlot slot) {
        return SLOT_BYTES
                + slot.topic().length()
                + (long) MIN_PLACEMENT_BYTES * slot.placements().size();
    }

    /** Returns whether over a third is waste. This keeps disk use, including a message's other rows, below twice the needed bytes. */
    public boolean isWasteful() {
        return isWasteful(storedBytes, neededBytes);
    }

    static boolean isWasteful(long storedBytes, long neededBytes) {
        return neededBytes < minNeededBytes(storedBytes);
    }

    /** Returns how many references can be released before {@link #isWasteful} may become true. */
    long tolerance() {
        return Math.max(0, neededBytes - minNeededBytes(storedBytes)) / bytesPerRelease;
    }

    private static long minNeededBytes(long storedBytes) {
        return Math.max(0, storedBytes - NEGLIGIBLE_BYTES) * 2 / 3;
    }
}
