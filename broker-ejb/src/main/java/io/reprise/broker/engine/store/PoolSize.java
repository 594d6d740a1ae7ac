package io.reprise.broker.engine.store;

import io.reprise.broker.engine.server.ServerInternals;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import javax.sql.DataSource;

/**
 * The size of the connection pool, which JDBC does not expose.
 *
 * @param assumed whether the server did not report it
 */
public record PoolSize(int connections, boolean assumed) {
    private static final System.Logger LOG = SafeLogger.of(PoolSize.class);
    private static final String PROPERTY = "reprise.db.connections";
    private static final int MINIMUM = 4;

    /** The size of an embedded broker's pool. The default equals that of the setup script. */
    static int configured() {
        String value = System.getProperty(PROPERTY, "50").strip();
        if (!value.matches("\\d{1,9}") || Integer.parseInt(value) < MINIMUM) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER, PROPERTY, "'" + value + "'", "a whole number of at least " + MINIMUM);
        }
        return Integer.parseInt(value);
    }

    /** The datasource's {@code max-pool-size}, or {@link #configured} if the server does not reveal it. */
    static PoolSize ofServer(DataSource dataSource) {
        try {
            return new PoolSize(ServerInternals.maxPoolSize(dataSource), false);
        } catch (ReflectiveOperationException | RuntimeException unavailable) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot read the size of the datasource's pool", unavailable);
        }
        return new PoolSize(configured(), true);
    }
}
