package io.reprise.broker.engine.store;

import io.reprise.broker.engine.log.UploadRef;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.store.EntryBlock;
import io.reprise.broker.model.store.LogEntry;
import io.reprise.broker.model.store.VpnTakeover;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The MariaDB store of one VPN for one period of ownership. It delegates each operation to a specialised class. */
class JpaVpnStore implements VpnStore {
    private final EntryIdentity openingEntry;
    private final String vpn;
    private final SessionRunner sessions;
    private final CommitterConnection connection;
    private final StoreStatus status;
    private final Liveness liveness;
    private final EntryWriter writer;
    private final EntryReader reader;
    private final Uploads uploads;
    private final EntryCleaner cleaner;
    private final CheckpointStore checkpoints;
    private final MessageHistoryTable messageHistory;
    private final AckTable acks;
    private final ErasureTable erasures;
    private final SlotStore slots;
    private final LevelTable levels;

    JpaVpnStore(
            OwnerWrites writes,
            Set<Long> openingCommitNos,
            SessionRunner sessions,
            CommitterConnection connection,
            Liveness liveness,
            LevelTable levels) {
        this.levels = levels;
        this.acks = new JpaAckTable(sessions, writes);
        this.erasures = new JpaErasureTable(sessions, writes);
        this.vpn = writes.vpn();
        this.openingEntry = writes.opening();
        this.status = writes.status();
        this.sessions = sessions;
        this.connection = connection;
        this.liveness = liveness;
        writer = new EntryWriter(connection, writes);
        reader = new EntryReader(sessions, vpn);
        uploads = new Uploads(sessions, writes);
        cleaner = new EntryCleaner(writes, openingCommitNos);
        checkpoints = new CheckpointStore(sessions, writes);
        messageHistory = new JpaMessageHistoryTable(sessions, writes);
        slots = new JpaSlotStore(sessions, writes);
    }

    @Override
    public String vpn() {
        return vpn;
    }

    @Override
    public long epoch() {
        return openingEntry.epoch();
    }

    @Override
    public long openingCommitNo() {
        return openingEntry.commitNo();
    }

    @Override
    public String nodeOf(long epoch) {
        return sessions.call(
                        session -> Optional.ofNullable(session.get(VpnTakeover.class, new VpnTakeover.Key(vpn, epoch))))
                .map(VpnTakeover::node)
                .orElse("");
    }

    @Override
    public long maxRowBytes() {
        return connection.maxRowBytes();
    }

    @Override
    public AppendResult append(LogEntry entry) {
        return writer.write(entry, AppendAction.INSERT);
    }

    @Override
    public void interruptAppend() {
        writer.abandon();
    }

    @Override
    public AppendResult appendWithConfiguration(LogEntry entry, Consumer<ConfigurationWrites> change) {
        return writer.write(entry, AppendAction.withConfiguration(change));
    }

    @Override
    public List<LogEntry> readHeads(long fromCommitNo, long toCommitNo) {
        return reader.heads(fromCommitNo, toCommitNo);
    }

    @Override
    public List<LogEntry> readHeads(List<Long> commitNos, long maxBytes) {
        return reader.heads(commitNos, maxBytes);
    }

    @Override
    public List<LogEntry> readEntries(List<Long> commitNos, long maxBytes) {
        return reader.entries(commitNos, maxBytes);
    }

    @Override
    public Optional<LogEntry> readEntry(long commitNo) {
        return reader.entry(commitNo);
    }

    @Override
    public List<LogEntry> scanEntries(long fromCommitNo, long toCommitNo) {
        return reader.scan(fromCommitNo, toCommitNo);
    }

    @Override
    public byte @Nullable [] readBody(long commitNo, int bodyBytes, int offset, int length) {
        return reader.body(commitNo, bodyBytes, offset, length);
    }

    @Override
    public Map<ContentRange, byte[]> readRanges(List<ContentRange> ranges) {
        return reader.ranges(ranges);
    }

    @Override
    public long upload(byte[] content) {
        return uploads.store(content);
    }

    @Override
    public long newUpload() {
        return uploads.newId();
    }

    @Override
    public void appendUpload(long upload, int chunkNo, byte[] chunk) {
        uploads.append(upload, chunkNo, chunk);
    }

    @Override
    public byte @Nullable [] readUpload(UploadRef upload, int offset, int length) {
        return uploads.read(upload, offset, length);
    }

    @Override
    public long uploadLength(UploadRef upload) {
        return uploads.length(upload);
    }

    @Override
    public void deleteUploads(List<UploadRef> unreferenced) {
        uploads.delete(unreferenced);
    }

    @Override
    public void deleteEntries(List<Long> commitNos) {
        cleaner.delete(commitNos);
    }

    @Override
    public void rewriteEntries(List<LogEntry> compacted) {
        cleaner.rewrite(compacted);
    }

    @Override
    public void writeCheckpoint(CheckpointBatch batch) {
        checkpoints.write(batch);
    }

    @Override
    public CheckpointHeader loadCheckpoint(Consumer<Object> rows) {
        return checkpoints.load(openingEntry.commitNo(), rows);
    }

    @Override
    public List<EntryBlock> readEntryBlocks(long fromCommitNo, long endCommitNo) {
        return checkpoints.entryBlocks(fromCommitNo, endCommitNo);
    }

    @Override
    public List<Object> loadConfiguration() {
        return checkpoints.loadConfiguration();
    }

    @Override
    public MessageHistoryTable messageHistory() {
        return messageHistory;
    }

    @Override
    public AckTable acks() {
        return acks;
    }

    @Override
    public ErasureTable erasures() {
        return erasures;
    }

    @Override
    public long databaseMillis() {
        return sessions.call(
                session -> session.createNativeQuery("SELECT CAST(UNIX_TIMESTAMP(NOW(3)) * 1000 AS SIGNED)", Long.class)
                        .getSingleResult());
    }

    @Override
    public boolean verifyOwnership() {
        return liveness.renew();
    }

    @Override
    public StoreStatus status() {
        return status;
    }

    @Override
    public int sweepUploads(Set<UploadRef> referenced) {
        return uploads.sweep(referenced);
    }

    @Override
    public SlotStore slots() {
        return slots;
    }

    @Override
    public FormatLevel formatLevel() {
        return levels.level();
    }

    @Override
    public void close() {
        try {
            writer.close();
        } finally {
            liveness.release();
        }
    }
}
