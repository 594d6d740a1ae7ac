package io.reprise.broker.engine.store;

import io.reprise.broker.engine.log.UploadRef;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.store.AckBlock;
import io.reprise.broker.model.store.Checkpoint;
import io.reprise.broker.model.store.EndpointEntity;
import io.reprise.broker.model.store.EntryBlock;
import io.reprise.broker.model.store.EntrySegment;
import io.reprise.broker.model.store.ErasureRow;
import io.reprise.broker.model.store.LogEntry;
import io.reprise.broker.model.store.MessageHistoryBlock;
import io.reprise.broker.model.store.RecoveryRow;
import io.reprise.broker.model.store.ReplayLogEntity;
import io.reprise.broker.model.store.ReplayLogFilterEntity;
import io.reprise.broker.model.store.RestorePointRow;
import io.reprise.broker.model.store.SubscriptionEntity;
import io.reprise.broker.model.store.Vpn;
import io.reprise.broker.model.store.VpnObjectEntity;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory {@link VpnStore} with the same guarantees as the real one. The commit number fences {@link #append}, the ownership
 * epoch (a counter of takeovers) fences every other write, and checkpoint rows are loaded in no particular order.
 *
 * <p>{@link #takeOver} creates another owner of the same rows. Tests can inject faults. Thread-safe.
 */
public final class InMemoryVpnStore implements VpnStore {
    /** Stands for the table that backup files write, by schema. */
    public final Map<String, String> loadedBackupIds = new ConcurrentHashMap<>();

    private static final long MAX_ROW_BYTES = 16L << 20;

    private final String vpn;
    private final InstantSource clock;
    private volatile Runnable appendDelay = () -> {};
    private volatile Runnable readDelay = () -> {};
    private final StoreRows rows;
    private final long epoch;
    private final long openingCommitNo;
    private final Map<Call, Fault> faults = new EnumMap<>(Call.class);
    private @Nullable String nextRejectionReason;
    private boolean unavailable;
    private boolean interrupted;
    private final AtomicLong heartbeats = new AtomicLong();
    private volatile boolean closed;
    private final Set<Call> failing = EnumSet.noneOf(Call.class);

    /** The calls that can be made to fail. */
    public enum Call {
        READ,
        APPEND,
        UPLOAD,
        DELETE_UPLOADS,
        DELETE_ENTRIES,
        REWRITE_ENTRY,
        WRITE_CHECKPOINT,
        READ_HISTORY,
        WRITE_HISTORY,
        READ_SLOTS,
        WRITE_SLOTS
    }

    /** How a call fails. An append is abandoned, and the other calls throw {@link StoreUnavailableException}. */
    public enum Fault {
        /** The call had no effect. */
        NOT_DONE,
        /** The call took effect, but its answer was lost. */
        DONE_UNKNOWN
    }

    InMemoryVpnStore(String vpn, InstantSource clock, StoreRows rows) {
        this.vpn = vpn;
        this.clock = clock;
        this.rows = rows;
        synchronized (rows) {
            openingCommitNo = rows.takeOver(vpn, System.identityHashCode(this));
            epoch = rows.epoch;
            rows.notifyAll();
        }
    }

    /** Creates an empty VPN and returns its owner's store. */
    public static InMemoryVpnStore create(String vpn) {
        return create(vpn, InstantSource.system());
    }

    /**
     * @param clock the database's clock
     */
    public static InMemoryVpnStore create(String vpn, InstantSource clock) {
        return new InMemoryVpnStore(vpn, clock, new StoreRows());
    }

    /** Returns a new owner of the same rows, which fences this one. */
    public InMemoryVpnStore takeOver() {
        return new InMemoryVpnStore(vpn, clock, rows);
    }

    @Override
    public FormatLevel formatLevel() {
        return rows.levels.level();
    }

    /** Reports each entry that this or a later owner appends, before any other write can follow it. */
    public void onAppend(Consumer<LogEntry> listener) {
        synchronized (rows) {
            rows.onAppend = listener;
        }
    }

    /** Returns the epoch of the present owner, which may be a later one. */
    public long latestEpoch() {
        synchronized (rows) {
            return rows.epoch;
        }
    }

    /** Makes the next call of the given kind fail. */
    public void failNext(Call call, Fault fault) {
        synchronized (rows) {
            faults.put(call, fault);
        }
    }

    /** Whether the fault set by {@link #failNext} is still pending. */
    public boolean willFail(Call call) {
        synchronized (rows) {
            return faults.containsKey(call);
        }
    }

    /** Returns the total size of all uploads (large bodies stored outside their log entry). */
    public long uploadedBytes() {
        synchronized (rows) {
            return rows.uploads.values().stream()
                    .mapToLong(upload -> upload.content().length)
                    .sum();
        }
    }

    /** Makes each append take this much longer, as on a slow disk. */
    public void slowAppends(Duration latency) {
        slowAppends(() -> {
            long endNanos = System.nanoTime() + latency.toNanos();
            while (endNanos - System.nanoTime() > 0) {
                LockSupport.parkNanos(endNanos - System.nanoTime());
            }
        });
    }

    /** Makes each append run this first. */
    public void slowAppends(Runnable delay) {
        appendDelay = delay;
    }

    /** Makes each read run this first. */
    public void slowReads(Runnable delay) {
        readDelay = delay;
    }

    /** Makes the next append return {@code REFUSED}. */
    public void refuseNextAppend(String reason) {
        synchronized (rows) {
            nextRejectionReason = reason;
        }
    }

    /** Simulates a database outage: appends wait, and all other calls fail. */
    public void beginOutage() {
        synchronized (rows) {
            unavailable = true;
        }
    }

    /** Makes reads fail while writes succeed, as an exhausted connection pool does. */
    public void failReads(boolean fail) {
        failAlways(Call.READ, fail);
    }

    /** Makes every call of a kind other than {@code APPEND} fail without effect, or ends that. */
    public void failAlways(Call call, boolean fail) {
        synchronized (rows) {
            if (fail) {
                failing.add(call);
            } else {
                failing.remove(call);
            }
        }
    }

    /** Ends the simulated outage. */
    public void endOutage() {
        synchronized (rows) {
            unavailable = false;
            rows.notifyAll();
        }
    }

    /** Flips one bit in the metadata of a log entry. A second call restores it. */
    public void flipHeadBit(long commitNo) {
        synchronized (rows) {
            Objects.requireNonNull(rows.log.get(commitNo)).head()[1] ^= 1;
        }
    }

    /** Removes the newest entry, as a failover to a lagging replica would. */
    public void loseLastEntry() {
        synchronized (rows) {
            rows.log.pollLastEntry();
        }
    }

    /** Returns the newest entry's number. */
    public long lastCommitNo() {
        synchronized (rows) {
            return rows.log.lastKey();
        }
    }

    /** Returns all entries in commit order. */
    public List<LogEntry> log() {
        synchronized (rows) {
            return List.copyOf(rows.log.values());
        }
    }

    /** Returns the rows of one checkpoint table, in no particular order. */
    public <T> List<T> checkpointRows(Class<T> table) {
        synchronized (rows) {
            return filterByType(table, rows.shuffledCheckpointRows());
        }
    }

    /** Returns the configuration rows of one table, in insertion order. */
    public <T> List<T> configuration(Class<T> table) {
        synchronized (rows) {
            return filterByType(table, rows.configuration.values());
        }
    }

    /** Returns the VPN's checkpoint row, or null before the first checkpoint. */
    public @Nullable Checkpoint checkpoint() {
        synchronized (rows) {
            return rows.checkpoint;
        }
    }

    private static <T> List<T> filterByType(Class<T> table, Collection<Object> all) {
        return all.stream().filter(table::isInstance).map(table::cast).toList();
    }

    @Override
    public String vpn() {
        return vpn;
    }

    @Override
    public long epoch() {
        return epoch;
    }

    @Override
    public long openingCommitNo() {
        return openingCommitNo;
    }

    @Override
    public String nodeOf(long ownerEpoch) {
        return "node-" + ownerEpoch;
    }

    @Override
    public long maxRowBytes() {
        return MAX_ROW_BYTES;
    }

    @Override
    public AppendResult append(LogEntry entry) {
        return append(entry, () -> {});
    }

    @Override
    public AppendResult appendWithConfiguration(LogEntry entry, Consumer<ConfigurationWrites> change) {
        RecordedWrites recorded;
        synchronized (rows) {
            recorded = new RecordedWrites(rows.configuration);
        }
        change.accept(recorded);
        return append(entry, recorded::commit);
    }

    private AppendResult append(LogEntry entry, Runnable inSameTransaction) {
        long rowBytes = entry.head().length + (long) entry.bodyBytes();
        if (rowBytes > MAX_ROW_BYTES) {
            throw new AssertionError("row of " + rowBytes + " bytes: to be refused at the intake [LOG.md L3]");
        }
        appendDelay.run();
        synchronized (rows) {
            if (!awaitDatabase()) {
                return AppendResult.of(AppendResult.Kind.ABANDONED, "interrupted while the database was away");
            }
            LogEntry existing = rows.log.get(entry.commitNo());
            if (existing != null) {
                return existing.nonce() == entry.nonce() && existing.epoch() == entry.epoch()
                        ? AppendResult.committed()
                        : AppendResult.of(AppendResult.Kind.FENCED, "slot " + entry.commitNo() + " is taken");
            }
            if (nextRejectionReason != null) {
                String reason = nextRejectionReason;
                nextRejectionReason = null;
                rows.closeSlot(entry);
                return AppendResult.of(AppendResult.Kind.REFUSED, reason);
            }
            Fault fault = faults.remove(Call.APPEND);
            if (fault != Fault.NOT_DONE) {
                inSameTransaction.run();
                rows.log.put(entry.commitNo(), entry);
                rows.onAppend.accept(entry);
            }
            return fault == null
                    ? AppendResult.committed()
                    : AppendResult.of(AppendResult.Kind.ABANDONED, "the connection failed");
        }
    }

    /** Waits until the database is available. Returns false if the append was interrupted first. */
    private boolean awaitDatabase() {
        while (unavailable && !interrupted) {
            try {
                rows.wait();
            } catch (InterruptedException e) {
                throw new AssertionError("the committer's thread is never interrupted", e);
            }
        }
        boolean available = !interrupted;
        interrupted = false;
        return available;
    }

    @Override
    public void interruptAppend() {
        synchronized (rows) {
            interrupted = unavailable;
            rows.notifyAll();
        }
    }

    @Override
    public List<LogEntry> readHeads(long fromCommitNo, long toCommitNo) {
        return read(() -> rows.log.subMap(fromCommitNo, true, toCommitNo, true).values().stream()
                .map(InMemoryVpnStore::withoutBody)
                .toList());
    }

    @Override
    public List<LogEntry> readHeads(List<Long> commitNos, long maxBytes) {
        return readUpTo(commitNos, maxBytes, false);
    }

    private List<LogEntry> readUpTo(List<Long> commitNos, long maxBytes, boolean withBodies) {
        return read(() -> {
            List<LogEntry> result = new ArrayList<>();
            long bytes = 0;
            for (long commitNo : commitNos) {
                LogEntry entry = rows.log.get(commitNo);
                if (bytes > maxBytes) {
                    break;
                }
                if (entry != null) {
                    result.add(withBodies ? entry : withoutBody(entry));
                    bytes += entry.head().length + (withBodies ? entry.bodyBytes() : 0);
                }
            }
            return result;
        });
    }

    private static LogEntry withoutBody(LogEntry entry) {
        return new LogEntry(
                entry.vpn(),
                entry.commitNo(),
                entry.epoch(),
                entry.nonce(),
                entry.firstMsgId(),
                entry.lastMsgId(),
                entry.firstTime(),
                entry.lastTime(),
                entry.bodyBytes(),
                entry.head(),
                null);
    }

    @Override
    public List<LogEntry> readEntries(List<Long> commitNos, long maxBytes) {
        return readUpTo(commitNos, maxBytes, true);
    }

    @Override
    public Optional<LogEntry> readEntry(long commitNo) {
        return readEntries(List.of(commitNo), ANY_SIZE).stream().findFirst();
    }

    @Override
    public List<LogEntry> scanEntries(long fromCommitNo, long toCommitNo) {
        return read(() -> List.copyOf(
                rows.log.subMap(fromCommitNo, true, toCommitNo, true).values()));
    }

    @Override
    public byte @Nullable [] readBody(long commitNo, int bodyBytes, int offset, int length) {
        return read(() -> Optional.ofNullable(rows.log.get(commitNo)))
                .filter(entry -> entry.bodyBytes() == bodyBytes)
                .map(LogEntry::body)
                .map(body -> Arrays.copyOfRange(body, offset, offset + length))
                .orElse(null);
    }

    @Override
    public long upload(byte[] content) {
        return runWithFaults(Call.UPLOAD, () -> {
            long upload = ++rows.uploadCount;
            rows.uploads.put(new UploadRef(epoch, upload), new StoreRows.Upload(content.clone()));
            return upload;
        });
    }

    @Override
    public long newUpload() {
        synchronized (rows) {
            return ++rows.uploadCount;
        }
    }

    @Override
    public void appendUpload(long upload, int chunkNo, byte[] chunk) {
        try {
            writeIfOwner(
                    Call.UPLOAD,
                    () -> rows.uploads.compute(new UploadRef(epoch, upload), (ref, before) -> {
                        int offset = chunkNo * LargeBody.CHUNK_BYTES;
                        byte[] content =
                                Arrays.copyOf(before == null ? new byte[0] : before.content(), offset + chunk.length);
                        System.arraycopy(chunk, 0, content, offset, chunk.length);
                        return new StoreRows.Upload(content);
                    }));
        } catch (FencedException lost) {
            throw new StoreUnavailableException("fenced", lost);
        }
    }

    @Override
    public byte @Nullable [] readUpload(UploadRef upload, int offset, int length) {
        return read(() -> {
            StoreRows.Upload found = rows.uploads.get(upload);
            return found == null || offset >= found.content().length
                    ? null
                    : Arrays.copyOfRange(found.content(), offset, Math.min(found.content().length, offset + length));
        });
    }

    @Override
    public long uploadLength(UploadRef upload) {
        return read(() -> Optional.ofNullable(rows.uploads.get(upload)))
                .map(found -> found.content().length)
                .orElse(0);
    }

    @Override
    public void deleteUploads(List<UploadRef> uploads) {
        if (!uploads.isEmpty()) {
            writeIfOwner(Call.DELETE_UPLOADS, () -> uploads.forEach(rows.uploads::remove));
        }
    }

    @Override
    public void deleteEntries(List<Long> commitNos) {
        writeIfOwner(Call.DELETE_ENTRIES, () -> commitNos.forEach(rows.log::remove));
    }

    @Override
    public void rewriteEntries(List<LogEntry> entries) {
        writeIfOwner(
                Call.REWRITE_ENTRY,
                () -> entries.forEach(compacted -> {
                    LogEntry before = rows.log.get(compacted.commitNo());
                    if (before != null && before.nonce() == compacted.nonce()) {
                        rows.log.put(compacted.commitNo(), compacted);
                    }
                }));
    }

    @Override
    public void writeCheckpoint(CheckpointBatch batch) {
        writeIfOwner(Call.WRITE_CHECKPOINT, () -> rows.write(batch));
    }

    /** Runs only the first of a checkpoint's transactions, as if the owner crashed before the others. */
    public void beginCheckpoint(CheckpointBatch batch) {
        writeIfOwner(Call.WRITE_CHECKPOINT, () -> rows.drop(batch));
    }

    @Override
    public CheckpointHeader loadCheckpoint(Consumer<Object> sink) {
        return read(() -> {
            List<Object> all = rows.shuffledCheckpointRows();
            List<EntrySegment> segments = filterByType(EntrySegment.class, all);
            segments.forEach(sink);
            all.stream()
                    .filter(row -> !(row instanceof EntrySegment) && !isPagedOut(row, segments))
                    .forEach(sink);
            return new CheckpointHeader(rows.originBits, rows.checkpoint, rows.tailCommitNo());
        });
    }

    private static boolean isPagedOut(Object row, List<EntrySegment> segments) {
        return row instanceof EntryBlock block
                && segments.stream()
                        .anyMatch(segment -> startsIn(block, segment.firstCommitNo(), segment.endCommitNo()));
    }

    private static boolean startsIn(EntryBlock block, long fromCommitNo, long endCommitNo) {
        return block.firstCommitNo() >= fromCommitNo && block.firstCommitNo() < endCommitNo;
    }

    @Override
    public List<EntryBlock> readEntryBlocks(long fromCommitNo, long endCommitNo) {
        return read(() -> checkpointRows(EntryBlock.class).stream()
                .filter(block -> startsIn(block, fromCommitNo, endCommitNo))
                .sorted(Comparator.comparingLong(EntryBlock::firstCommitNo))
                .toList());
    }

    @Override
    public List<Object> loadConfiguration() {
        return read(() -> {
            List<Object> result = new ArrayList<>(filterByType(EndpointEntity.class, rows.configuration.values()));
            result.addAll(filterByType(SubscriptionEntity.class, rows.configuration.values()));
            result.addAll(filterByType(ReplayLogEntity.class, rows.configuration.values()));
            result.addAll(filterByType(ReplayLogFilterEntity.class, rows.configuration.values()));
            result.addAll(filterByType(VpnObjectEntity.class, rows.configuration.values()));
            result.add(rows.configuration.getOrDefault(Vpn.class, new Vpn(vpn, rows.originBits, 0, 0, "{}", 1)));
            return result;
        });
    }

    @Override
    public MessageHistoryTable messageHistory() {
        return new MessageHistoryTable() {
            @Override
            public List<MessageHistoryBlock> list(long from, long to, boolean newestFirst, int limit) {
                return runWithFaults(Call.READ_HISTORY, () -> {
                    NavigableMap<Long, MessageHistoryBlock> range = rows.messageHistory.subMap(from, true, to, false);
                    return (newestFirst ? range.descendingMap() : range)
                            .values().stream()
                                    .limit(limit)
                                    .map(block -> block.withContent(new byte[0]))
                                    .toList();
                });
            }

            @Override
            public byte[] content(long startOffset) {
                return runWithFaults(Call.READ_HISTORY, () -> Optional.ofNullable(rows.messageHistory.get(startOffset)))
                        .map(MessageHistoryBlock::content)
                        .orElse(new byte[0]);
            }

            @Override
            public void rewrite(long startOffset, byte[] idHashes, byte[] content) {
                writeIfOwner(
                        Call.WRITE_HISTORY,
                        () -> rows.messageHistory.computeIfPresent(
                                startOffset,
                                (start, old) -> new MessageHistoryBlock(
                                                vpn,
                                                start,
                                                old.endOffset(),
                                                old.lastCommitNo(),
                                                old.lastTime(),
                                                idHashes)
                                        .withContent(content)));
            }

            @Override
            public void insert(MessageHistoryBlock block) {
                writeIfOwner(Call.WRITE_HISTORY, () -> {
                    if (rows.messageHistory.putIfAbsent(block.startOffset(), block) != null) {
                        throw new AssertionError("a block starts at " + block.startOffset());
                    }
                });
            }

            @Override
            public void deleteBefore(long offset) {
                writeIfOwner(
                        Call.WRITE_HISTORY,
                        () -> rows.messageHistory.headMap(offset).clear());
            }
        };
    }

    @Override
    public ErasureTable erasures() {
        return new ErasureTable() {
            @Override
            public List<ErasureRow> all() {
                return read(() -> List.copyOf(rows.erasures.values()));
            }

            @Override
            public void save(ErasureRow row) {
                writeIfOwner(Call.WRITE_CHECKPOINT, () -> rows.erasures.put(row.jobId(), row));
            }

            @Override
            public void delete(String jobId) {
                writeIfOwner(Call.WRITE_CHECKPOINT, () -> rows.erasures.remove(jobId));
            }
        };
    }

    /** Returns all stored bytes that can come from a message, one character for each. */
    public String dump() {
        synchronized (rows) {
            return rows.dump();
        }
    }

    @Override
    public AckTable acks() {
        return new AckTable() {
            @Override
            public List<RestorePointRow> restorePoints() {
                return read(() -> rows.configuration.values().stream()
                        .filter(RestorePointRow.class::isInstance)
                        .map(RestorePointRow.class::cast)
                        .toList());
            }

            @Override
            public List<AckBlock> newestBefore(long offset, int limit) {
                return read(() -> rows.acks.headMap(offset, false).descendingMap().values().stream()
                        .limit(limit)
                        .toList());
            }

            @Override
            public List<AckBlock> oldestFrom(long offset, int limit) {
                return read(() ->
                        rows.acks.tailMap(offset).values().stream().limit(limit).toList());
            }

            @Override
            public void forgetLoadedBackup(String schema) {
                loadedBackupIds.remove(schema);
            }

            @Override
            public Optional<String> loadedBackupId(String schema) {
                return read(() -> Optional.ofNullable(loadedBackupIds.get(schema)));
            }

            @Override
            public List<RecoveryRow> recoveries() {
                return read(() -> rows.configuration.values().stream()
                        .filter(RecoveryRow.class::isInstance)
                        .map(RecoveryRow.class::cast)
                        .toList());
            }

            @Override
            public void deleteBefore(long offset) {
                writeIfOwner(
                        Call.WRITE_CHECKPOINT, () -> rows.acks.headMap(offset).clear());
            }
        };
    }

    @Override
    public long databaseMillis() {
        return read(clock::millis);
    }

    @Override
    public boolean verifyOwnership() {
        boolean owned = read(() -> rows.epoch == epoch);
        heartbeats.incrementAndGet();
        return owned;
    }

    long heartbeats() {
        return heartbeats.get();
    }

    boolean isClosed() {
        return closed;
    }

    @Override
    public int sweepUploads(Set<UploadRef> referenced) {
        synchronized (rows) {
            int before = rows.uploads.size();
            writeIfOwner(
                    Call.DELETE_UPLOADS,
                    () -> rows.uploads
                            .entrySet()
                            .removeIf(upload -> !referenced.contains(upload.getKey())
                                    && upload.getKey().epoch() < epoch));
            return before - rows.uploads.size();
        }
    }

    /** Returns the slots as applications see them. */
    public InMemorySlots slotTable() {
        return rows.slots;
    }

    @Override
    public SlotStore slots() {
        return rows.slots.storeOf(new InMemorySlots.Owner() {
            @Override
            public <T> T read(Supplier<T> reading) {
                return runWithFaults(Call.READ_SLOTS, reading);
            }

            @Override
            public <T> T write(Supplier<T> writing) {
                List<T> result = new ArrayList<>(1);
                writeIfOwner(Call.WRITE_SLOTS, () -> result.add(writing.get()));
                return result.get(0);
            }
        });
    }

    @Override
    public void close() {
        closed = true;
        interruptAppend();
    }

    private <T> T read(Supplier<T> reading) {
        readDelay.run();
        return runWithFaults(Call.READ, reading);
    }

    private void writeIfOwner(Call call, Runnable writing) {
        runWithFaults(call, () -> {
            if (rows.epoch != epoch) {
                throw new FencedException("epoch " + rows.epoch + " owns VPN '" + vpn + "', not " + epoch);
            }
            writing.run();
            return true;
        });
    }

    private <T> T runWithFaults(Call call, Supplier<T> action) {
        synchronized (rows) {
            Fault fault = unavailable || failing.contains(call) ? Fault.NOT_DONE : faults.remove(call);
            if (fault == Fault.NOT_DONE) {
                throw new StoreUnavailableException(call + " was told to fail", new java.io.IOException("away"));
            }
            T result = action.get();
            if (fault == Fault.DONE_UNKNOWN) {
                throw new StoreUnavailableException(call + " lost its answer", new java.io.IOException("away"));
            }
            return result;
        }
    }
}
