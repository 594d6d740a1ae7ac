package io.reprise.broker.engine.state.index;

import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.store.LogEntry;

/** Derives {@link IndexBlock}s from the metadata of their log entries [LOG.md L57]. Blocks on the database. Not thread-safe. */
final class BlockRebuilder {
    private final VpnStore store;
    private long nextMsgId;
    private long previousEpoch = -1;

    /** @param nextMsgId the id after those of the earlier blocks */
    BlockRebuilder(VpnStore store, long nextMsgId) {
        this.store = store;
        this.nextMsgId = nextMsgId;
    }

    /**
     * Returns the block from one commit to before another. Blocks must be asked for in order.
     *
     * @throws MalformedWireException if an entry is damaged too
     */
    IndexBlock rebuild(long firstCommitNo, long endCommitNo) {
        IndexBlock block = new IndexBlock(firstCommitNo);
        for (long from = firstCommitNo; from < endCommitNo; from += IndexLoader.HEADS_PER_READ) {
            store.readHeads(from, Math.min(endCommitNo, from + IndexLoader.HEADS_PER_READ) - 1)
                    .forEach(entry -> add(block, entry));
        }
        skipTo(block, endCommitNo);
        block.saved = block.filled;
        return block;
    }

    private void skipTo(IndexBlock block, long commitNo) {
        while (block.endCommitNo() < commitNo) {
            block.setFirstMsgId(block.filled++, nextMsgId);
        }
    }

    /** Compaction may have removed messages and effects from the head, so the ids and the sign of a takeover come from the row's columns. */
    private void add(IndexBlock block, LogEntry entry) {
        if (!EntryCodec.isIntact(entry.head())) {
            throw new MalformedWireException("log entry " + entry.commitNo() + " is damaged too");
        }
        EntryHead head = EntryCodec.decode(entry.head());
        LoggedPart logged = LoggedPart.of(head.messages());
        long ids = entry.firstMsgId() == 0 ? 0 : entry.lastMsgId() - entry.firstMsgId() + 1;
        boolean mayOpenEpoch = ids == 0 && entry.epoch() != previousEpoch;

        skipTo(block, entry.commitNo());
        int slot = block.filled++;
        block.existing++;
        block.flags[slot] =
                (byte) (IndexBlock.EXISTS | EntryFlags.of(head, logged) | (mayOpenEpoch ? IndexBlock.OPENING : 0));
        block.setFirstMsgId(slot, ids == 0 ? nextMsgId : entry.firstMsgId());
        block.messages.set(slot, ids);
        block.setLogged(slot, logged);
        block.setUsage(slot, EntryUsage.estimate(head, entry.head().length, entry.bodyBytes()));
        nextMsgId = block.nextMsgId();
        previousEpoch = entry.epoch();
    }
}
