package io.reprise.broker.engine.state;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.fixture.TestBroker;
import io.reprise.broker.engine.log.Alias;
import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.log.TestSlots;
import io.reprise.broker.engine.state.index.LoggedPart;
import io.reprise.broker.engine.store.VpnStore;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;

/** Writes the checkpoint of a large backlog of logged messages, one a commit, to a VPN that no broker serves. Only the last commit gets its row. */
final class SyntheticBacklog {
    private static final int COMMITS_PER_CHECKPOINT = 20_000;

    private final VpnStore store;
    private final VpnState state;
    private final CheckpointCopier copier;
    private final long firstQueueId;

    enum Shape {
        /** The messages alternate between two queues. */
        PLAIN,
        /** Each of them is also on a third queue, in one of 1,000 groups. */
        GROUPED,
        /** A tenth as many messages. Half have failed and wait for their retry, and half were moved, like dead letters. */
        FAILED
    }

    SyntheticBacklog(VpnStore store) {
        this.store = store;
        this.state = Recovery.recover(store).state();
        this.copier = new CheckpointCopier(store.vpn(), state);
        this.firstQueueId = state.nextEndpointId() - 3;
    }

    static void configure(TestBroker broker) {
        ReplayLogs.enable(broker.administration, 10_000);
        List.of("a", "b", "c").forEach(broker::createQueue);
    }

    void fill(Shape shape, int size, Connection connection) throws SQLException {
        for (int i = 0; i < (shape == Shape.FAILED ? size / 10 : size); i++) {
            long msgId = state.lastMsgId() + 1;
            long queueId = firstQueueId + i % 2;
            if (shape == Shape.PLAIN) {
                apply(message(msgId, queueId));
            } else if (shape == Shape.GROUPED) {
                long group = ((1 + i % 1_000) * 0x9E3779B97F4A7C15L) >>> 2;
                apply(message(msgId, queueId, firstQueueId + 2), new Effect.Grouped(firstQueueId + 2, 1, msgId, group));
            } else if (queueId == firstQueueId) {
                apply(
                        message(msgId, queueId),
                        new Effect.AttemptsCounted(queueId, 1, msgId, 1, state.lastTimeMillis() + 3_600_000 + i));
            } else {
                apply(message(msgId));
                apply(message(msgId)
                        .movedTo(new Placement(queueId, 4, 0), 0, Alias.ofCopy(msgId, queueId, "b"))
                        .withMsgId(msgId + 1));
            }
            if (i % COMMITS_PER_CHECKPOINT == 0) {
                checkpoint();
            }
        }
        copier.saveOpenBlock();
        checkpoint();
        insertLastEntry(connection);
    }

    /** An old entry with a message ends the search for recent messages, which does not depend on the backlog. */
    private void insertLastEntry(Connection connection) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(
                "INSERT INTO log_entry (vpn, commit_no, epoch, nonce, first_msg_id, last_msg_id, first_time, last_time,"
                        + " body_bytes, head, body) VALUES (?, ?, ?, 1, 1, 1, 0, 0, 0, ?, '')")) {
            insert.setString(1, store.vpn());
            insert.setLong(2, state.lastCommitNo() + 1);
            insert.setLong(3, store.epoch());
            insert.setBytes(4, EntryCodec.emptyHead());
            insert.executeUpdate();
        }
    }

    /** Sizes vary, and ten messages arrive in a second. */
    private static MessageSlot message(long msgId, long... queueIds) {
        int sizeBytes = 100 + (int) (msgId * 17 % 41);
        List<Placement> placements =
                Arrays.stream(queueIds).mapToObj(id -> new Placement(id, 4, 0)).toList();
        return TestSlots.published(
                msgId,
                "t",
                sizeBytes,
                4,
                true,
                true,
                100 * msgId,
                0,
                placements,
                new BodyLocation(null, 0, sizeBytes, 0));
    }

    private void apply(MessageSlot slot, Effect... effects) {
        LoggedPart logged = LoggedPart.of(List.of(slot));
        EntryHead head = new EntryHead(
                slot.msgId(),
                0,
                state.log().loggedCount() + logged.messages(),
                state.log().loggedBytes() + logged.sizeBytes(),
                List.of(slot),
                List.of(effects));
        state.apply(state.lastCommitNo() + 1, head, 60 + slot.sizeBytes() % 3, slot.sizeBytes());
    }

    private void checkpoint() {
        do {
            store.writeCheckpoint(copier.copy(COMMITS_PER_CHECKPOINT));
            copier.batchWritten();
        } while (copier.pendingRows() > 0);
    }
}
