package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that entries are inserted on the driver's connection, behind the wrapper of a server's pool [LOG.md L1]. */
@Timeout(60)
class L1DriverConnectionTest {
    private final List<Connection> connections = new CopyOnWriteArrayList<>();
    private final List<String> wrapperCalls = new CopyOnWriteArrayList<>();
    private final List<String> errorStates = new CopyOnWriteArrayList<>();
    private final Database database = Database.fromDataSource(
            proxy(DataSource.class, (pool, method, arguments) -> borrow()), TestDatabase.OPTIONS);
    private final VpnStore store = database.openVpn(TestDatabase.newVpn(), "node");
    private final long last = TestDatabase.appendEntries(store, store.openingCommitNo() + 1, 1);

    @AfterEach
    void close() {
        store.close();
        database.close();
    }

    @Test
    void entriesCommitWithoutTheWrapperAlsoAfterAConfigurationChange() {
        wrapperCalls.clear();

        store.appendWithConfiguration(TestDatabase.entry(store, last + 1), writes -> {});
        TestDatabase.appendEntries(store, last + 2, 1);

        assertThat(wrapperCalls).isEmpty();
        assertThat(TestDatabase.queryLongs("SELECT MAX(commit_no) FROM log_entry WHERE vpn = '" + store.vpn() + "'"))
                .containsExactly(last + 2);
    }

    @Test
    void thePoolLearnsOfAConnectionThatBrokeDuringAnInsert() {
        connections.forEach(Connections::abort);

        TestDatabase.appendEntries(store, last + 1, 1);

        assertThat(errorStates).anyMatch(state -> state.startsWith("08"));
    }

    private Connection borrow() throws SQLException {
        Connection driver = MariaDbServer.shared().connect(TestDatabase.schema());
        connections.add(driver);
        return proxy(Connection.class, (wrapper, method, arguments) -> {
            wrapperCalls.add(method.getName());
            try {
                return method.invoke(driver, arguments);
            } catch (InvocationTargetException thrown) {
                if (thrown.getCause() instanceof SQLException failure) {
                    errorStates.add(String.valueOf(failure.getSQLState()));
                }
                throw thrown.getTargetException();
            }
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(L1DriverConnectionTest.class.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
