package io.reprise.broker.engine.history;

import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.HistoryNote;
import io.reprise.broker.engine.log.HistoryNote.Headers;
import io.reprise.broker.engine.log.MessageSlot;
import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.util.Arrays;
import java.util.Collection;

/**
 * The index of a block of the message history: a sorted 32-bit hash of each id that the block mentions. A search reads the content
 * only of the blocks that have a wanted hash. The hash functions are part of the stored format. Not thread-safe.
 */
final class IdHashes {

    private int[] hashes = new int[64];
    private int count;

    static int ofMsgId(long msgId) {
        return Long.hashCode(msgId);
    }

    static int ofEndpoint(long endpointId) {
        return ~Long.hashCode(endpointId);
    }

    /** Hashes a message id or correlation id. */
    static int ofHeader(String id) {
        return withoutPrefix(id).hashCode();
    }

    /** Jakarta Messaging shows every message id with {@code ID:}, and other protocols show it as it was sent. */
    static String withoutPrefix(String messageId) {
        return messageId.startsWith("ID:") ? messageId.substring(3) : messageId;
    }

    static boolean containsAny(byte[] stored, Collection<Integer> wanted) {
        IntBuffer view = ByteBuffer.wrap(stored).asIntBuffer();
        int[] sorted = new int[view.remaining()];
        view.get(sorted);
        for (int hash : wanted) {
            if (Arrays.binarySearch(sorted, hash) >= 0) {
                return true;
            }
        }
        return false;
    }

    void addAll(EntryHead record) {
        for (MessageSlot slot : record.messages()) {
            add(ofMsgId(slot.msgId()));
            if (slot.alias() != null) {
                add(ofMsgId(slot.rootMsgId()));
            }
        }
        for (Effect effect : record.effects()) {
            if (effect instanceof Effect.Removed removed) {
                addAll(removed.msgIds());
            } else if (effect instanceof Effect.ReplayFed fed) {
                addAll(fed.msgIds());
            } else if (HistoryRecords.affectedEndpoint(effect) != 0) {
                add(ofEndpoint(HistoryRecords.affectedEndpoint(effect)));
            }
        }
        HistoryRecords.notes(record).forEach(this::addAll);
    }

    private void addAll(HistoryNote note) {
        if (note instanceof HistoryNote.Sent sent) {
            addAll(sent.headers());
        } else if (note instanceof HistoryNote.Duplicate duplicate) {
            addAll(duplicate.headers());
        } else if (note instanceof HistoryNote.Attempt attempt) {
            add(ofMsgId(attempt.msgId()));
        } else if (note instanceof HistoryNote.Corrected corrected) {
            add(ofMsgId(corrected.rootMsgId()));
        }
    }

    private void addAll(Headers headers) {
        add(ofHeader(headers.messageId()));
        add(ofHeader(headers.correlationId()));
    }

    private void addAll(long[] msgIds) {
        for (long msgId : msgIds) {
            add(ofMsgId(msgId));
        }
    }

    private void add(int hash) {
        if (count == hashes.length) {
            hashes = Arrays.copyOf(hashes, 2 * count);
        }
        hashes[count++] = hash;
    }

    /** Returns an upper bound on the length of {@link #encode}'s result. */
    int maxBytes() {
        return Integer.BYTES * count;
    }

    byte[] encode() {
        Arrays.sort(hashes, 0, count);
        ByteBuffer out = ByteBuffer.allocate(maxBytes());
        for (int i = 0; i < count; i++) {
            if (i == 0 || hashes[i] != hashes[i - 1]) {
                out.putInt(hashes[i]);
            }
        }
        return Arrays.copyOf(out.array(), out.position());
    }
}
