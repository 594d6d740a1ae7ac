package io.reprise.broker.engine.store;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.settings.FirstVersion;
import io.reprise.broker.model.store.Vpn;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.hibernate.StatelessSession;

/** Reads and creates the rows of the {@code vpn} table. May be used from any thread. */
record VpnRows(SessionRunner sessions) {

    /** Returns the names in sorted order. Uses JDBC, because every broker polls this and an HQL query costs more. */
    List<String> names() {
        return sessions.call(session -> session.doReturningWork(connection -> {
            List<String> names = new ArrayList<>();
            try (Statement statement = connection.createStatement();
                    ResultSet rows = statement.executeQuery("SELECT name FROM vpn ORDER BY name")) {
                while (rows.next()) {
                    names.add(rows.getString(1));
                }
            }
            return names;
        }));
    }

    Optional<Vpn> find(String vpn) {
        return sessions.call(session -> Optional.ofNullable(session.get(Vpn.class, vpn)));
    }

    /**
     * @throws BrokerException {@code NOT_FOUND} if the VPN does not exist
     */
    void require(String vpn) {
        sessions.inTransaction(session -> {
            require(session, vpn);
            return vpn;
        });
    }

    /** Locks the VPN's row until the caller's transaction ends, or throws {@code NOT_FOUND}. */
    static void require(StatelessSession session, String vpn) {
        List<String> found = session.createNativeQuery(
                        "SELECT name FROM vpn WHERE name = :vpn LOCK IN SHARE MODE", String.class)
                .setParameter("vpn", vpn)
                .getResultList();
        if (found.isEmpty()) {
            throw notFound(vpn);
        }
    }

    static BrokerException notFound(String vpn) {
        return new BrokerException(ErrorCode.NOT_FOUND, "VPN '" + vpn + "' does not exist");
    }

    boolean createIfAbsent(String vpn, VpnSettings settings) {
        int inserted = Conflicts.retry(() -> sessions.inTransaction(session -> session.createNativeMutationQuery(
                        "INSERT IGNORE INTO vpn (name, origin, created, settings, version, origin_mark)"
                                + " VALUES (:vpn, :origin, UNIX_TIMESTAMP(NOW(3)) * 1000, :settings, :version, "
                                + Origins.MARK
                                + ")")
                .setParameter("vpn", vpn)
                .setParameter("origin", Origins.random())
                .setParameter("settings", SettingsJson.write(settings))
                .setParameter("version", FirstVersion.next())
                .executeUpdate()));
        return inserted == 1;
    }
}
