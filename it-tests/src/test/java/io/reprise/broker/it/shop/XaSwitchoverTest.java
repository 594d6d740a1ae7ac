package io.reprise.broker.it.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.ra.server.SwitchoverGuard;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mariadb.jdbc.MariaDbDataSource;
import org.mariadb.jdbc.MariaDbXid;

/** One switchover meets the application's XA branches at each of their steps. Each branch inserts its number. */
@Tag("system")
class XaSwitchoverTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private record Branch(XAConnection connection, Xid xid, SwitchoverGuard guard) {
        Branch prepare() throws XAException {
            guard.prepare(xid);
            return this;
        }

        void commit() throws XAException {
            guard.commit(xid, false);
        }
    }

    @Test
    void onlyBranchesThatWerePreparedBeforeItCommit(@TempDir Path folder) throws Exception {
        try (ReplicatedDatabase database = new ReplicatedDatabase(folder)) {
            database.query("CREATE DATABASE shop\nCREATE TABLE shop.t (id INT PRIMARY KEY)");
            Branch committed = insert(database, 1).prepare();
            Branch rolledBack = insert(database, 2).prepare();
            Branch recovered = insert(database, 3).prepare();
            Branch late = insert(database, 4);
            Branch onePhase = insert(database, 5);
            Branch preparing = insert(database, 6);

            SwitchoverGuard overtaken = new SwitchoverGuard(
                    readOnlyOncePrepared(preparing, database), preparing.connection.getXAResource(), Duration.ZERO);
            assertFails(() -> overtaken.prepare(preparing.xid), XAException.XAER_RMFAIL);
            database.stopWrites();
            SwitchoverGuard impatient =
                    new SwitchoverGuard(recovered.connection, recovered.connection.getXAResource(), Duration.ZERO);
            assertFails(() -> impatient.commit(recovered.xid, false), XAException.XAER_RMFAIL);
            Branch reader = run(database, 7, "SELECT * FROM t").prepare();
            reader.commit();
            reader.connection.close();
            database.promote();

            assertFails(late::prepare, XAException.XA_RBROLLBACK);
            assertFails(() -> onePhase.guard.commit(onePhase.xid, true), XAException.XA_RBROLLBACK);
            committed.commit();
            rolledBack.guard.rollback(rolledBack.xid);
            database.query("XA COMMIT 0x03, 0x01\nXA ROLLBACK 0x06, 0x01");
            assertThat(database.query("SELECT GROUP_CONCAT(id ORDER BY id) FROM shop.t"))
                    .isEqualTo("1,3");
            database.assertReplicaAgrees();
        }
    }

    /** The guard cannot tell this from a server that became read-only between its first check and the prepare. */
    private static XAConnection readOnlyOncePrepared(Branch branch, ReplicatedDatabase database) throws SQLException {
        String position = "SELECT @@gtid_binlog_pos";
        String before = database.query(position);
        Class<?>[] types = {XAConnection.class};
        return (XAConnection) Proxy.newProxyInstance(
                Branch.class.getClassLoader(), types, (proxy, method, arguments) -> {
                    if (!database.query(position).equals(before)) {
                        database.query("SET GLOBAL read_only = ON");
                    }
                    try {
                        return method.invoke(branch.connection, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                });
    }

    private static Branch insert(ReplicatedDatabase database, int number) throws SQLException, XAException {
        return run(database, number, "INSERT INTO t VALUES (" + number + ")");
    }

    private static Branch run(ReplicatedDatabase database, int number, String sql) throws SQLException, XAException {
        XAConnection connection = new MariaDbDataSource(database.shopUrl()).getXAConnection();
        XAResource driver = connection.getXAResource();
        Xid xid = new MariaDbXid(1, new byte[] {(byte) number}, new byte[] {1});
        driver.start(xid, XAResource.TMNOFLAGS);
        try (Statement statement = connection.getConnection().createStatement()) {
            statement.execute(sql);
        }
        driver.end(xid, XAResource.TMSUCCESS);
        return new Branch(connection, xid, new SwitchoverGuard(connection, driver, TIMEOUT));
    }

    private static void assertFails(ThrowingCallable step, int code) {
        assertThatThrownBy(step)
                .hasFieldOrPropertyWithValue("errorCode", code)
                .cause()
                .hasMessageContaining("read-only");
    }
}
