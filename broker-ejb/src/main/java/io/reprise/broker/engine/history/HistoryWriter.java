package io.reprise.broker.engine.history;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.state.index.StorageUsage;
import io.reprise.broker.engine.store.MessageHistoryTable;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.store.LogEntry;
import io.reprise.broker.model.store.MessageHistoryBlock;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Copies the heads of new log entries to a VPN's message history, and keeps that within its quota and age [LOG.md L33]. It holds one
 * page of heads and one block at a time. Thread-safe; its methods block on the database, except {@link #addTo} and {@link #gapAfter}.
 */
public final class HistoryWriter {

    private static final System.Logger LOG = SafeLogger.of(HistoryWriter.class);

    private static final int BLOCK_BYTES = 128 << 10;
    private static final int ROW_OVERHEAD_BYTES = 64;
    private static final int PAGE_ENTRIES = 512;
    private static final long PAGE_BYTES = 8 << 20;
    private static final int BLOCKS_PER_DELETE = 100;

    /** A full history is trimmed by this part of its quota at a time. */
    private static final int TRIM_DIVISOR = 32;

    private final VpnCore core;
    private final MessageHistoryTable table;

    private final HistoryOutage outage = new HistoryOutage();
    private long nextCommitNo;
    private volatile @Nullable Gap gap;

    /** False until the extent has been read, and again after a write whose outcome is unknown. */
    private boolean loaded;

    private long oldestTimeMillis;

    /** Offsets start at 1, because position 0 means none. */
    private volatile Extent extent = new Extent(1, 1);

    /** The offsets of the stored blocks: the first one's start, and the last one's end. */
    record Extent(long start, long end) {}

    /** @param tailFrom the first entry that recovery applied; the earlier ones were copied before their checkpoint */
    public HistoryWriter(VpnCore core, long tailFrom) {
        this.core = core;
        this.table = core.store().messageHistory();
        this.nextCommitNo = tailFrom;
    }

    /** Consecutive commits that the history lacks, and when the last of them was given up. */
    private record Gap(long firstCommitNo, long lastCommitNo, String reason, Instant time) {
        String describe() {
            return "omits commits " + firstCommitNo + " to " + lastCommitNo + ": " + reason;
        }
    }

    /**
     * Copies every entry committed so far, and then writes a checkpoint, which lets the entries before {@code tailFrom} be reclaimed. If
     * copying fails, this throws without a checkpoint, until the {@link HistoryOutage} reaches a limit.
     */
    public void copyBefore(Runnable checkpoint, long tailFrom) {
        RuntimeException failure = tryToCatchUp();
        checkpoint.run();
        // Only now, because an outage of the whole database fails the checkpoint too, and must lose nothing.
        if (failure != null) {
            omitThrough(tailFrom - 1, "they could not be copied: " + failure.getMessage());
        }
    }

    private synchronized @Nullable RuntimeException tryToCatchUp() {
        try {
            catchUp();
            return null;
        } catch (RuntimeException failure) {
            if (!outage.failed(core.clock().millis(), core.entries().storage().appendedBytes())) {
                throw failure;
            }
            return failure;
        }
    }

    private synchronized void omitThrough(long lastCommitNo, String reason) {
        if (lastCommitNo < nextCommitNo) {
            return;
        }
        Gap previous = gap;
        long first = previous != null && previous.lastCommitNo() + 1 == nextCommitNo
                ? previous.firstCommitNo()
                : nextCommitNo;
        Gap latest = new Gap(first, lastCommitNo, reason, core.clock().instant());
        if (first == nextCommitNo) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The message history of VPN '" + core.store().vpn() + "' " + latest.describe());
        }
        gap = latest;
        nextCommitNo = lastCommitNo + 1;
    }

    /** Describes the latest gap, or returns an empty string if none arose after this time. Never blocks. */
    public String gapAfter(Instant time) {
        Gap latest = gap;
        return latest != null && latest.time().isAfter(time) ? "the history " + latest.describe() : "";
    }

    /** Copies every entry committed so far. */
    synchronized void catchUp() {
        copyNewEntries();
        outage.end();
    }

    private void copyNewEntries() {
        // In this order, because the history may be switched on at any commit.
        long lastCommitNo = core.summary().lastCommitNo();
        VpnSettings settings = core.directory().vpn().settings();
        if (settings.maxMsgHistoryBytes() == 0) {
            nextCommitNo = lastCommitNo + 1;
            return;
        }
        load();
        long minTimeMillis = minTimeMillis(settings);
        Block block = new Block();
        for (long from = nextCommitNo; from <= lastCommitNo; ) {
            long to = endOfPage(from, lastCommitNo);
            for (LogEntry entry : core.store().readHeads(from, to)) {
                EntryHead record = HistoryRecords.of(entry.head());
                if (record != null && record.lastTimeMillis() >= minTimeMillis) {
                    block.add(record);
                }
                if (block.maxBytes() >= BLOCK_BYTES) {
                    store(block, entry.commitNo(), settings);
                    block = new Block();
                }
            }
            from = to + 1;
        }
        store(block, lastCommitNo, settings);
    }

    private long endOfPage(long from, long lastCommitNo) {
        long to = from;
        long bytes = core.entries().storedBytes(to);
        while (to < lastCommitNo && to - from + 1 < PAGE_ENTRIES && bytes < PAGE_BYTES) {
            bytes += core.entries().storedBytes(++to);
        }
        return to;
    }

    static final class Block {
        final WireWriter content = new WireWriter(1_024);
        final IdHashes hashes = new IdHashes();
        long lastTimeMillis;

        void add(EntryHead record) {
            content.writeBytes(EntryCodec.encode(record));
            hashes.addAll(record);
            lastTimeMillis = record.lastTimeMillis();
        }

        int maxBytes() {
            return content.size() + hashes.maxBytes();
        }
    }

    private void store(Block block, long lastCommitNo, VpnSettings settings) {
        byte[] hashes = block.hashes.encode();
        long quotaBytes = settings.maxMsgHistoryBytes();
        long sizeBytes = ROW_OVERHEAD_BYTES + hashes.length + block.content.size();
        if (sizeBytes > Math.min(quotaBytes, core.store().maxRowBytes())) {
            omitThrough(lastCommitNo, "their " + sizeBytes + " B exceed maxMsgHistoryUsage or max_allowed_packet");
        } else if (block.content.size() > 0) {
            if (extent.end() - extent.start() + sizeBytes > quotaBytes) {
                trim(Math.max(0, quotaBytes - sizeBytes - quotaBytes / TRIM_DIVISOR), minTimeMillis(settings));
            }
            insert(new MessageHistoryBlock(
                            core.store().vpn(),
                            extent.end(),
                            extent.end() + sizeBytes,
                            lastCommitNo,
                            block.lastTimeMillis,
                            hashes)
                    .withContent(block.content.toByteArray()));
        }
        nextCommitNo = Math.max(nextCommitNo, lastCommitNo + 1);
    }

    private void insert(MessageHistoryBlock block) {
        loaded = false;
        table.insert(block);
        loaded = true;
        if (extent.start() == extent.end()) {
            oldestTimeMillis = block.lastTime();
        }
        extent = new Extent(extent.start(), block.endOffset());
    }

    /** Deletes what exceeds the age or the quota, which is everything once the history is switched off. */
    public void trim() {
        while (trimOnce()) {
            // Releases the lock between statements, so that a long deletion does not hold up checkpoints.
        }
    }

    /** Returns how much of the history {@link #trim} would delete under other settings. */
    public long bytesBeyond(VpnSettings settings) {
        // A history that cannot be written must not keep an administrator from switching it off.
        try {
            catchUp();
        } catch (RuntimeException failure) {
            LOG.log(System.Logger.Level.DEBUG, "The newest commits are not counted", failure);
        }
        Extent stored = extent;
        long start = Math.max(stored.start(), stored.end() - settings.maxMsgHistoryBytes());
        while (start < stored.end()) {
            List<MessageHistoryBlock> page = table.list(start, stored.end(), false, BLOCKS_PER_DELETE);
            for (MessageHistoryBlock block : page) {
                if (block.lastTime() >= minTimeMillis(settings)) {
                    return block.startOffset() - stored.start();
                }
            }
            start = page.isEmpty() ? stored.end() : page.get(page.size() - 1).endOffset();
        }
        return stored.end() - stored.start();
    }

    private synchronized boolean trimOnce() {
        load();
        VpnSettings settings = core.directory().vpn().settings();
        return deleteOldest(settings.maxMsgHistoryBytes(), minTimeMillis(settings));
    }

    private void trim(long maxBytes, long minTimeMillis) {
        while (deleteOldest(maxBytes, minTimeMillis)) {
            // Each call deletes a few blocks.
        }
    }

    /** Returns false if the history was already within both limits. */
    private boolean deleteOldest(long maxBytes, long minTimeMillis) {
        long end = extent.end();
        if (extent.start() == end || (end - extent.start() <= maxBytes && oldestTimeMillis >= minTimeMillis)) {
            return false;
        }
        List<MessageHistoryBlock> oldest = table.list(extent.start(), end, false, BLOCKS_PER_DELETE + 1);
        MessageHistoryBlock kept = oldest.stream()
                .filter(block -> end - block.startOffset() <= maxBytes && block.lastTime() >= minTimeMillis)
                .findFirst()
                .orElse(oldest.size() > BLOCKS_PER_DELETE ? oldest.get(BLOCKS_PER_DELETE) : null);
        long start = kept == null ? end : kept.startOffset();
        loaded = false;
        table.deleteBefore(start);
        loaded = true;
        oldestTimeMillis = kept == null ? 0 : kept.lastTime();
        extent = new Extent(start, end);
        return true;
    }

    private long minTimeMillis(VpnSettings settings) {
        return core.clock().millis() - settings.msgHistoryExpireTime().toMillis();
    }

    private void load() {
        if (loaded) {
            return;
        }
        Extent stored = new Extent(extent.end(), extent.end());
        for (MessageHistoryBlock newest : table.list(0, Long.MAX_VALUE, true, 1)) {
            MessageHistoryBlock oldest =
                    table.list(0, Long.MAX_VALUE, false, 1).stream().findFirst().orElse(newest);
            stored = new Extent(oldest.startOffset(), newest.endOffset());
            oldestTimeMillis = oldest.lastTime();
            nextCommitNo = Math.max(nextCommitNo, newest.lastCommitNo() + 1);
        }
        extent = stored;
        loaded = true;
    }

    Extent extent() {
        return extent;
    }

    /** Adds the message history to the size of the log. Never blocks. */
    public StorageUsage addTo(StorageUsage log) {
        Extent stored = extent;
        long bytes = stored.end() - stored.start();
        long neededBytes = Math.min(bytes, core.directory().vpn().settings().maxMsgHistoryBytes());
        return new StorageUsage(log.storedBytes() + bytes, log.neededBytes() + neededBytes, log.appendedBytes());
    }
}
