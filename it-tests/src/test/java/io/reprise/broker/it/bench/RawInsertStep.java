package io.reprise.broker.it.bench;

import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures the database without a broker. It inserts rows like those that the broker writes for its commits, over one
 * JDBC connection, each in its own durable commit. Closing drops the table, which leaves MariaDB no rows to purge.
 */
final class RawInsertStep implements Load.Step {
    /** What the broker stores for a body of 1 KiB, with its headers. */
    static final int STORED_BYTES_PER_MESSAGE = 1_150;

    private static final int HEAD_BYTES_PER_MESSAGE = 56;

    private final Connection connection;
    private final PreparedStatement insert;
    private final int messages;
    private final List<byte[]> rowBodies = new ArrayList<>();
    private long commitNo;

    /**
     * @param connection closed with this step
     * @param messages the number of messages that each row represents
     */
    RawInsertStep(Connection connection, int messages, Content content, int bodyBytes) throws SQLException {
        this.messages = messages;
        this.connection = connection;
        for (int first = 0; first < Bodies.COUNT; first += messages) {
            ByteBuffer row = ByteBuffer.allocate(messages * bodyBytes);
            for (int seed = first; row.hasRemaining(); seed++) {
                row.put(content.create(bodyBytes, seed));
            }
            rowBodies.add(row.array());
        }
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE OR REPLACE TABLE bench_entry LIKE log_entry");
        }
        insert = connection.prepareStatement("""
                INSERT INTO bench_entry (vpn, commit_no, epoch, nonce, first_msg_id, last_msg_id, first_time, last_time,
                    body_bytes, head, body) VALUES ('bench', ?, 1, ?, ?, ?, ?, ?, ?, ?, ?)""");
    }

    @Override
    public int run() throws SQLException {
        commitNo++;
        long firstMsgId = commitNo * messages;
        byte[] body = rowBodies.get((int) (commitNo % rowBodies.size()));
        long now = System.currentTimeMillis();
        insert.setLong(1, commitNo);
        insert.setLong(2, commitNo * 31);
        insert.setLong(3, firstMsgId);
        insert.setLong(4, firstMsgId + messages - 1);
        insert.setLong(5, now);
        insert.setLong(6, now);
        insert.setInt(7, body.length);
        insert.setBytes(8, new byte[messages * HEAD_BYTES_PER_MESSAGE]);
        insert.setBytes(9, body);
        insert.executeUpdate();
        return messages;
    }

    @Override
    public void close() throws SQLException {
        try (connection;
                Statement statement = connection.createStatement()) {
            statement.execute("DROP TABLE bench_entry");
        }
    }
}
