package io.reprise.broker.engine.store;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Sha256;
import io.reprise.broker.model.spi.SlotLease;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;

/**
 * The stored procedure that is an application's only access to slots [LOG.md L36]. It checks a lease's token before it opens the table, so
 * a caller without a lease takes no lock. The secret behind the tokens is in its body, which {@code EXECUTE} does not reveal. It is not part
 * of a migration, because dumps omit routines and only shared transactions need the privilege to create one. Thread-safe.
 */
public final class SlotProcedure {
    private static final String NAME = "write_commit_slot";

    private static final String DEFINITION = """
            CREATE OR REPLACE PROCEDURE write_commit_slot(
              slot_id BIGINT, slot_epoch BIGINT, new_seq BIGINT, token VARBINARY(64), new_unit LONGBLOB)
            MODIFIES SQL DATA SQL SECURITY DEFINER
            IF token = SHA2(CONCAT(slot_id, ',', slot_epoch, ',', new_seq, ',{secret}'), 256) THEN
              {options}UPDATE commit_slot SET seq = new_seq, unit = new_unit
                WHERE id = slot_id AND epoch = slot_epoch AND seq < new_seq;
            ELSE
              SIGNAL SQLSTATE '42000' SET MESSAGE_TEXT = 'The broker of this database has not granted that lease';
            END IF""";

    /**
     * Snapshot isolation refuses to update a row that has changed since the transaction's first read, as a reused slot has. The epoch makes
     * that check unnecessary.
     */
    private static final String WITHOUT_SNAPSHOT_CHECK = "SET STATEMENT innodb_snapshot_isolation = OFF FOR ";

    /** Slots have ids above 0. */
    private static final SlotLease.Id NO_SLOT = new SlotLease.Id(0, 0);

    private final String statement;
    private final String secret;

    SlotProcedure(String schema, String secret) {
        this.statement = "CALL " + Connections.quoted(schema) + "." + NAME + "(?, ?, ?, ?, ?)";
        this.secret = secret;
    }

    /**
     * Calls the procedure, and replaces it if that fails: it is missing, has lost its definer, or has another secret. Replacing keeps the
     * grants. The secret depends on the definition, so an outdated procedure is replaced too.
     *
     * @throws BrokerException {@code NOT_SUPPORTED} if the broker's user cannot create a procedure that works
     */
    static SlotProcedure install(Connection connection, byte[] key) throws SQLException {
        String definition =
                DEFINITION.replace("{options}", hasSnapshotIsolation(connection) ? WITHOUT_SNAPSHOT_CHECK : "");
        SlotProcedure procedure = new SlotProcedure(
                connection.getCatalog(), Sha256.hex(definition + HexFormat.of().formatHex(key), Sha256.BYTES));
        SlotLease probe = procedure.lease(NO_SLOT, 0, 0, new byte[0]);
        try {
            call(connection, probe);
        } catch (SQLException failure) {
            rethrowIfTransient(failure);
            replace(connection, definition.replace("{secret}", procedure.secret), probe);
        }
        return procedure;
    }

    private static void replace(Connection connection, String definition, SlotLease probe) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            Connections.refreshPrivileges(connection);
            statement.execute(definition);
            call(connection, probe);
        } catch (SQLException failure) {
            rethrowIfTransient(failure);
            throw new BrokerException(
                    ErrorCode.NOT_SUPPORTED,
                    "the broker's database user needs CREATE ROUTINE, ALTER ROUTINE and EXECUTE for the procedure "
                            + NAME + ": " + SqlFailure.text(failure),
                    failure);
        }
    }

    /** Calls the procedure as an application does. Returns whether that has written the slot. */
    static boolean call(Connection connection, SlotLease lease) throws SQLException {
        try (PreparedStatement call = connection.prepareStatement(lease.statement())) {
            int index = 1;
            for (Object argument : lease.arguments()) {
                call.setObject(index++, argument);
            }
            return call.executeUpdate() > 0;
        }
    }

    private static void rethrowIfTransient(SQLException failure) throws SQLException {
        if (SqlFailure.of(failure) == SqlFailure.UNCLEAR) {
            throw failure;
        }
    }

    private static boolean hasSnapshotIsolation(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet variable = statement.executeQuery("SHOW VARIABLES LIKE 'innodb_snapshot_isolation'")) {
            return variable.next();
        }
    }

    /** Returns a lease with the token that the procedure demands. */
    public SlotLease lease(SlotLease.Id id, long epoch, long sequence, byte[] unit) {
        return new SlotLease(
                id,
                epoch,
                sequence,
                unit,
                statement,
                Sha256.hex(id.slot() + "," + epoch + "," + sequence + "," + secret, Sha256.BYTES));
    }
}
