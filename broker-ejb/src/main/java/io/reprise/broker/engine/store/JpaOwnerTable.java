package io.reprise.broker.engine.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.hibernate.StatelessSession;

/** Reads and claims the rows of {@code vpn_owner}. Thread-safe. */
record JpaOwnerTable(DataSource dataSource, VpnOpener opener, Duration ownerSilence, boolean galera)
        implements OwnerTable {
    private static final String QUERY = """
            SELECT v.name, o.epoch, o.touch, COALESCE(o.node, ''), IF(o.heartbeat_epoch = o.epoch, o.address, ''),
                   o.heartbeat_epoch = o.epoch AND o.released, t.commit_no, o.since
            FROM vpn v LEFT JOIN vpn_owner o ON o.vpn = v.name
                       LEFT JOIN vpn_takeover t ON t.vpn = o.vpn AND t.epoch = o.epoch""";

    @Override
    public boolean requiresHeartbeat() {
        return galera;
    }

    @Override
    public List<OwnerRow> read() {
        try (Connection connection = dataSource.getConnection();
                PreparedStatement query = connection.prepareStatement(QUERY);
                ResultSet row = query.executeQuery()) {
            List<OwnerRow> rows = new ArrayList<>();
            while (row.next()) {
                rows.add(new OwnerRow(
                        row.getString(1),
                        row.getLong(2),
                        row.getLong(3),
                        row.getString(4),
                        row.getString(5),
                        row.getBoolean(6),
                        row.getLong(7),
                        Instant.ofEpochMilli(row.getLong(8))));
            }
            return rows;
        } catch (SQLException failure) {
            throw new StoreUnavailableException(SqlFailure.text(failure), failure);
        }
    }

    @Override
    public VpnStore takeOver(OwnerRow observed, String node, String address) {
        return opener.openWithHeartbeat(observed, node, session -> claim(session, observed, address));
    }

    /** The comparison is part of a write, because Galera detects conflicts only between writes. */
    private static void claim(StatelessSession session, OwnerRow observed, String address) {
        String statement = observed.epoch() == 0
                ? "INSERT IGNORE INTO vpn_owner (vpn, epoch, touch, node, since, heartbeat_epoch, address)"
                        + " VALUES (:vpn, :epoch, :touch, '', 0, 1, :address)"
                : "UPDATE vpn_owner SET heartbeat_epoch = epoch + 1, address = :address, released = FALSE"
                        + " WHERE vpn = :vpn AND epoch = :epoch AND touch = :touch";
        int claimed = session.createNativeMutationQuery(statement)
                .setParameter("vpn", observed.vpn())
                .setParameter("epoch", observed.epoch())
                .setParameter("touch", observed.touch())
                .setParameter("address", address)
                .executeUpdate();
        if (claimed == 0) {
            throw observed.refusal();
        }
    }
}
