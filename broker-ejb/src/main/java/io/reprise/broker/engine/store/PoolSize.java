package io.reprise.broker.engine.store;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import java.lang.management.ManagementFactory;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/**
 * The size of the connection pool, which JDBC does not expose.
 *
 * @param assumed whether the server did not report it. WildFly does so only after it has booted, and only with the JMX subsystem
 */
public record PoolSize(int connections, boolean assumed) {
    private static final System.Logger LOG = SafeLogger.of(PoolSize.class);
    private static final String PROPERTY = "reprise.db.connections";
    private static final String DATASOURCE = "jboss.as:subsystem=datasources,data-source=RepriseDS";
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

    /** The datasource's {@code max-pool-size}, or {@link #configured} while the server's JMX subsystem does not provide it. */
    static PoolSize ofServer() {
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        try {
            // WildFly logs an error for each read of its model while it boots.
            String state = String.valueOf(server.getAttribute(new ObjectName("jboss.root:type=state"), "ProcessState"));
            if (!state.equalsIgnoreCase("starting")
                    && server.getAttribute(new ObjectName(DATASOURCE), "maxPoolSize") instanceof Integer size) {
                return new PoolSize(size, false);
            }
        } catch (JMException | RuntimeException unavailable) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot read the size of the datasource's pool", unavailable);
        }
        return new PoolSize(configured(), true);
    }
}
