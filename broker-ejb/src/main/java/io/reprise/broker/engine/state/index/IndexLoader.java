package io.reprise.broker.engine.state.index;

import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.store.EntryBlock;
import io.reprise.broker.model.store.EntrySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Fills an empty {@link EntryIndex} from the rows of a checkpoint, and rebuilds the damaged ones [LOG.md L57]. Blocks on the database. Not thread-safe. */
public final class IndexLoader {
    private static final System.Logger LOG = SafeLogger.of(IndexLoader.class);

    /** An entry's metadata can be a third of its 1 MB [LOG.md L4]. This many fit in memory even in that case. */
    public static final int HEADS_PER_READ = 128;

    private final VpnStore store;
    private final EntryIndex index;
    private final IndexRows rows;
    private final List<EntrySegment> damagedSegments = new ArrayList<>();

    /** What is wrong with each unreadable block of the index, by its first commit. */
    private final Map<Long, String> damagedBlocks = new TreeMap<>();

    public IndexLoader(VpnStore store, EntryIndex index, IndexRows rows) {
        this.store = store;
        this.index = index;
        this.rows = rows;
        index.cache.readFrom(store);
    }

    /** Loads the blocks of each segment whose summary was damaged. Call it after the checkpoint's last row. */
    public void loadDamagedSegments() {
        for (EntrySegment damaged : damagedSegments) {
            store.readEntryBlocks(damaged.firstCommitNo(), damaged.endCommitNo())
                    .forEach(this::load);
            rows.markSegment(damaged.firstCommitNo());
        }
    }

    /** @throws BrokerException {@code CORRUPT_CHECKPOINT} if an entry of such a block is damaged too */
    public void rebuildDamagedBlocks(long tailCommitNo) {
        damagedBlocks.forEach((first, problem) -> rebuildBlock(first, problem, tailCommitNo));
    }

    public void load(EntryBlock row) {
        try {
            index.load(IndexBlockCodec.decode(row.firstCommitNo(), row.content()));
        } catch (MalformedWireException e) {
            damagedBlocks.put(row.firstCommitNo(), String.valueOf(e.getMessage()));
        }
    }

    public void load(EntrySegment row) {
        try {
            index.load(SegmentCodec.decode(row));
        } catch (MalformedWireException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The summary of the log entries from " + row.firstCommitNo() + " of VPN '" + store.vpn()
                            + "' is damaged, and will be rebuilt: " + e.getMessage());
            damagedSegments.add(row);
        }
    }

    private void rebuildBlock(long firstCommitNo, String problem, long tailCommitNo) {
        long end = Math.min(firstCommitNo + IndexBlock.ENTRIES, tailCommitNo + 1);
        try {
            IndexBlock block =
                    new BlockRebuilder(store, index.nextMsgIdBefore(firstCommitNo)).rebuild(firstCommitNo, end);
            if (block.existing > 0) {
                index.load(block);
            }
        } catch (MalformedWireException e) {
            throw new BrokerException(
                    ErrorCode.CORRUPT_CHECKPOINT,
                    new IndexDamage.Finding(firstCommitNo, end, problem, String.valueOf(e.getMessage())).text()
                            + ", in VPN '" + store.vpn() + "'",
                    e);
        }
        rows.markFull(firstCommitNo);
        index.damage().add(new IndexDamage.Finding(firstCommitNo, end, problem, ""));
    }
}
