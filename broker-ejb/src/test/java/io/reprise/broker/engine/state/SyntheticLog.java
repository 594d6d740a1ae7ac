package io.reprise.broker.engine.state;

import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.CommitBlock;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.log.TestSlots;
import io.reprise.broker.engine.state.index.EntryUsage;
import io.reprise.broker.engine.state.index.IndexInternals;
import io.reprise.broker.engine.state.index.IndexPaging;
import io.reprise.broker.engine.state.index.LoggedPart;
import io.reprise.broker.engine.store.CheckpointBatch;
import io.reprise.broker.engine.store.Database;
import io.reprise.broker.engine.store.DatabaseOptions;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageCodec;
import io.reprise.broker.model.vpn.Broker;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Appends a long replay log to a VPN that no broker serves, much faster than commits could: one 30-byte message a commit, at 100 commits a
 * second. The engine's own code builds and pages the index. Every 10,000th message also waits on a queue.
 */
public final class SyntheticLog {
    public static final String TOPIC = "s/1";
    public static final int MESSAGE_BYTES = 30;
    public static final int WAITING_EVERY = 10_000;

    private static final int COMMITS_PER_CHECKPOINT = 1 << 15;
    private static final int LAST_WITH_ROWS = 5_000;

    private final VpnStore store;
    private final VpnState state;
    private final List<Placement> onQueue;
    private final byte[] body = MessageCodec.encode(message());
    private final BodyLocation location =
            new BodyLocation(null, 0, body.length, EntryCodec.crc32c(body, 0, body.length));

    private CompletableFuture<Void> writing = CompletableFuture.completedFuture(null);

    private SyntheticLog(VpnStore store, long queueId) {
        this.store = store;
        this.state = Recovery.recover(store).state();
        this.onQueue = List.of(new Placement(queueId, Message.DEFAULT_PRIORITY, 0));
    }

    public static Message message() {
        return TestVpn.message(TOPIC, "x".repeat(MESSAGE_BYTES - TOPIC.length()));
    }

    /** @param withRows how many of the first commits get their row in {@code log_entry}, like the last few. The others are only in the index */
    public static void append(String url, String user, String password, long queueId, long commits, long withRows) {
        try (Database database = Database.connect(
                        url, user, password, DatabaseOptions.defaults().withOwnerSilence(Duration.ofHours(1)));
                VpnStore store = database.openVpn(Broker.DEFAULT_VPN, "filler");
                Connection connection = DriverManager.getConnection(
                        url + (url.contains("?") ? "&" : "?") + "useBulkStmts=true", user, password);
                PreparedStatement insert = connection.prepareStatement(
                        "INSERT INTO log_entry (vpn, commit_no, epoch, nonce, first_msg_id,"
                                + " last_msg_id, first_time, last_time, body_bytes, head, body) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)")) {
            connection.setAutoCommit(false);
            new SyntheticLog(store, queueId).fill(commits, withRows, insert);
        } catch (SQLException e) {
            throw new IllegalStateException("Cannot write the log", e);
        }
    }

    private void fill(long commits, long withRows, PreparedStatement insert) throws SQLException {
        long endMillis = state.lastTimeMillis() - Duration.ofHours(1).toMillis();
        long commitNo = state.lastCommitNo();
        long msgId = state.lastMsgId();
        EntryHead first = head(msgId + 1, endMillis);
        EntryUsage usage = EntryUsage.estimate(first, EntryCodec.encode(first).length, body.length);
        for (long left = commits; left > 0; left--) {
            commitNo++;
            msgId++;
            long timeMillis = endMillis - 10 * left;
            boolean hasRow = commits - left < withRows || left <= LAST_WITH_ROWS;
            if (hasRow || msgId % WAITING_EVERY == 0 || commitNo == CommitBlock.blockEnd(commitNo)) {
                EntryHead head = head(msgId, timeMillis);
                state.apply(commitNo, head, body.length);
                if (hasRow) {
                    addRow(head, insert);
                }
            } else {
                state.entries()
                        .append(
                                commitNo,
                                msgId,
                                1,
                                body.length,
                                1,
                                IndexInternals.LOGGED,
                                new LoggedPart(1, MESSAGE_BYTES, timeMillis, msgId));
                state.entries().setEstimate(commitNo, usage, 0);
            }
            if (left % COMMITS_PER_CHECKPOINT == 1) {
                insert.executeBatch();
                insert.getConnection().commit();
                pageOut(checkpoint());
            }
        }
        checkpoint();
        writing.join();
    }

    /** All of the VPN's messages are of this kind, so the totals follow from the id. */
    private EntryHead head(long msgId, long timeMillis) {
        MessageSlot slot = TestSlots.published(
                msgId,
                TOPIC,
                MESSAGE_BYTES,
                Message.DEFAULT_PRIORITY,
                true,
                true,
                timeMillis,
                0,
                msgId % WAITING_EVERY == 0 ? onQueue : List.of(),
                location);
        return new EntryHead(msgId, timeMillis, msgId, msgId * MESSAGE_BYTES, List.of(slot), List.of());
    }

    private void addRow(EntryHead head, PreparedStatement insert) throws SQLException {
        long commitNo = state.lastCommitNo();
        List<Object> values = List.of(
                store.vpn(),
                commitNo,
                store.epoch(),
                commitNo,
                head.lastMsgId(),
                head.lastMsgId(),
                head.lastTimeMillis(),
                head.lastTimeMillis(),
                body.length,
                EntryCodec.encode(head),
                body);
        for (int i = 0; i < values.size(); i++) {
            insert.setObject(i + 1, values.get(i));
        }
        insert.addBatch();
    }

    /** Writes on another thread, and returns the new start of the tail. */
    private long checkpoint() {
        CheckpointCopier copier = new CheckpointCopier(store.vpn(), state);
        CheckpointBatch batch = copier.copy();
        writing.join();
        writing = CompletableFuture.runAsync(() -> store.writeCheckpoint(batch));
        copier.batchWritten();
        return copier.tailFrom();
    }

    private void pageOut(long tailFrom) {
        Optional<IndexPaging.Group> group = state.paging().nextGroup(0, tailFrom, IndexPaging.BLOCKS_PER_SEGMENT);
        while (group.isPresent()) {
            state.paging().pageOut(group.get());
            group = state.paging().nextGroup(group.get().endCommitNo(), tailFrom, IndexPaging.BLOCKS_PER_SEGMENT);
        }
    }
}
