package io.reprise.broker.ra.inbound.session;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * Drops the stack trace that the container logs when a bean fails as it has just done [WILDFLY.md 5]. It is installed while
 * any bean is active, unless an administrator has set a filter. Thread-safe.
 */
public final class ContainerLogFilter implements Filter {
    public static final ContainerLogFilter SERVER = new ContainerLogFilter();

    private static final String CONTAINER = "org.jboss.as.ejb3.invocation";
    private static final String TRANSACTIONS = "com.arjuna.ats.arjuna";

    /** Narayana's report of a failed synchronization, such as JPA's flush. */
    private static final String FAILED_FLUSH = "ARJUNA012125";

    private final Set<BeanCalls> beans = ConcurrentHashMap.newKeySet();

    private ContainerLogFilter() {}

    /** The server holds these loggers, so their filters are not garbage-collected. */
    private static Stream<Logger> loggers() {
        return Stream.of(CONTAINER, TRANSACTIONS).map(Logger::getLogger);
    }

    public synchronized void add(BeanCalls bean) {
        beans.add(bean);
        loggers().filter(logger -> logger.getFilter() == null).forEach(logger -> logger.setFilter(this));
    }

    public synchronized void remove(BeanCalls bean) {
        beans.remove(bean);
        if (beans.isEmpty()) {
            loggers().filter(logger -> logger.getFilter() == this).forEach(logger -> logger.setFilter(null));
        }
    }

    @Override
    public boolean isLoggable(LogRecord record) {
        Throwable thrown = record.getThrown();
        return thrown == null
                || (TRANSACTIONS.equals(record.getLoggerName())
                        && !String.valueOf(record.getMessage()).startsWith(FAILED_FLUSH))
                || Logger.getLogger(CONTAINER).isLoggable(Level.FINE)
                || beans.stream().noneMatch(bean -> bean.repeats(thrown));
    }
}
