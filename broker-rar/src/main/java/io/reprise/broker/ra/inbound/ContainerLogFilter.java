package io.reprise.broker.ra.inbound;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * Drops the stack trace that the container logs when a redelivered message fails as it did before [WILDFLY.md 5]. It is installed while
 * any bean is active, unless an administrator has set a filter. Thread-safe.
 */
final class ContainerLogFilter implements Filter {
    static final ContainerLogFilter SERVER = new ContainerLogFilter();

    private final Set<BeanCalls> beans = ConcurrentHashMap.newKeySet();

    private ContainerLogFilter() {}

    /** The container holds this logger, so its filter is not garbage-collected. */
    private static Logger logger() {
        return Logger.getLogger("org.jboss.as.ejb3.invocation");
    }

    synchronized void add(BeanCalls bean) {
        beans.add(bean);
        if (logger().getFilter() == null) {
            logger().setFilter(this);
        }
    }

    synchronized void remove(BeanCalls bean) {
        beans.remove(bean);
        if (beans.isEmpty() && logger().getFilter() == this) {
            logger().setFilter(null);
        }
    }

    @Override
    public boolean isLoggable(LogRecord record) {
        Throwable thrown = record.getThrown();
        return thrown == null
                || logger().isLoggable(Level.FINE)
                || beans.stream().noneMatch(bean -> bean.repeats(thrown));
    }
}
