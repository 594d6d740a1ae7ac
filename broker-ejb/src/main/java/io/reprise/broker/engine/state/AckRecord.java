package io.reprise.broker.engine.state;

import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.model.store.AckBlock;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The end of a VPN's record of acknowledgements: the block being filled, and the full ones since the last checkpoint. Every checkpoint
 * stores all of them, so the entries that it lets go are recorded [LOG.md L38]. Used only by the committer thread.
 */
public final class AckRecord {
    /** A block is rewritten until it has this size, which still fits in InnoDB's row. */
    private static final int BLOCK_BYTES = 4_800;

    private final Deque<AckBlockCodec> blocks = new ArrayDeque<>();
    private AckBlock.Position last = new AckBlock.Position(0, 0);
    private long endOffset;
    private long copiedCommitNo;
    private long savedCommitNo;

    public boolean hasBegun() {
        return last.commitNo() != 0;
    }

    /** Returns the bytes of all blocks so far, including deleted ones. */
    public long endOffset() {
        return endOffset;
    }

    /** Continues after the newest stored block, without reading its content. */
    void load(AckBlock newest) {
        last = newest.last();
        endOffset = newest.endOffset();
        savedCommitNo = last.commitNo();
    }

    /** An entry that the record lacks is later than every checkpoint row, so recovery finds the endpoints as they were at that entry. */
    void apply(
            Effect.AcksRecorded recorded,
            EntryHead head,
            long commitNo,
            LongFunction<@Nullable EndpointState> endpoints) {
        if (commitNo > last.commitNo()) {
            AckBlockCodec block = advance(recorded.beginMillis(), head, commitNo, false);
            block.add(
                    last,
                    head.effects(),
                    recorded.rootMsgIds(),
                    removed -> recoveryCommitNo(endpoints.apply(removed.endpointId()), removed.generation()));
            endOffset = block.endOffset();
        }
    }

    void apply(Effect.Consumed consumed, EntryHead head, long commitNo) {
        if (commitNo > last.commitNo()) {
            AckBlockCodec block = advance(consumed.beginMillis(), head, commitNo, true);
            block.addOrdered(last, consumed.acknowledgements());
            endOffset = block.endOffset();
        }
    }

    /** Moves to an entry, and returns the block for it. */
    private AckBlockCodec advance(long beginMillis, EntryHead head, long commitNo, boolean ordered) {
        if (!hasBegun()) {
            // The time is missing if a log repair has discarded the record's first entry.
            blocks.add(new AckBlockCodec(
                    0,
                    new AckBlock.Position(commitNo, beginMillis == 0 ? head.lastTimeMillis() : beginMillis),
                    ordered));
        } else if (blocks.isEmpty()
                || blocks.getLast().sizeBytes() >= BLOCK_BYTES
                || blocks.getLast().isOrdered() != ordered) {
            blocks.add(new AckBlockCodec(
                    endOffset, new AckBlock.Position(last.commitNo() + 1, last.timeMillis() + 1), ordered));
        }
        last = new AckBlock.Position(commitNo, head.lastTimeMillis());
        return blocks.getLast();
    }

    private static long recoveryCommitNo(@Nullable EndpointState endpoint, int generation) {
        return endpoint == null ? 0 : endpoint.replay().scopeOf(generation).recoveryCommitNo();
    }

    /** Returns the blocks in memory, oldest first. The table has all earlier ones, and may have outdated rows of these. */
    public List<AckBlock> newest(String vpn) {
        return blocks.stream().map(block -> block.toRow(vpn)).toList();
    }

    boolean isDirty() {
        return last.commitNo() > savedCommitNo;
    }

    /** Returns the rows for the next checkpoint. */
    List<AckBlock> copy(String vpn) {
        copiedCommitNo = last.commitNo();
        return blocks.stream()
                .filter(block -> block.lastCommitNo() > savedCommitNo)
                .map(block -> block.toRow(vpn))
                .toList();
    }

    void copyWritten() {
        savedCommitNo = copiedCommitNo;
        while (blocks.size() > 1 && blocks.getFirst().lastCommitNo() <= savedCommitNo) {
            blocks.removeFirst();
        }
    }
}
