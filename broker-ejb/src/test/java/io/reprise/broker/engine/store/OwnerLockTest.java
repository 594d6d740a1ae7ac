package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * When WildFly reloads, its pool may invalidate a connection's wrapper at any moment and leave the connection open. The database
 * lock on that connection must still be released.
 */
class OwnerLockTest {
    private final AtomicInteger callsUntilShutdown = new AtomicInteger(Integer.MAX_VALUE);

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void isReleasedWhenThePoolShutsDownDuringClose(int calls) throws SQLException {
        String vpn = TestDatabase.newVpn();
        try (Connection first = connect();
                Connection second = connect()) {
            OwnerLock lock = Objects.requireNonNull(take(vpn, wrapped(first)));
            callsUntilShutdown.set(calls);

            lock.close();

            assertThat(take(vpn, second)).isNotNull();
        }
    }

    private static Connection connect() throws SQLException {
        return MariaDbServer.shared().connect(TestDatabase.schema());
    }

    private static @Nullable OwnerLock take(String vpn, Connection connection) throws SQLException {
        DatabaseOptions options = DatabaseOptions.defaults()
                .withOwnerSilence(Duration.ofHours(1))
                .withLiveOwnerWait(Duration.ofSeconds(20));
        return OwnerLock.tryAcquire(proxy(DataSource.class, (self, method, args) -> connection), "locks", vpn, options);
    }

    private Connection wrapped(Connection physical) {
        return proxy(Connection.class, (self, method, args) -> {
            if (callsUntilShutdown.getAndDecrement() <= 0) {
                throw new SQLException("The wrapper is not associated with a connection");
            }
            return method.invoke(physical, args);
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
