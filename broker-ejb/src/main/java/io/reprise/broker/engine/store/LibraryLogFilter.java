package io.reprise.broker.engine.store;

import io.reprise.broker.model.logging.SafeLogger;
import java.util.List;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * Lowers to DEBUG what the pool, Hibernate and the driver log about the store's failed calls. They report every retry, mostly with a
 * stack trace, and the store reports each cause itself. Other users of these libraries are not affected [WILDFLY.md 37].
 */
public final class LibraryLogFilter implements Filter, AutoCloseable {
    private static final System.Logger LOG = SafeLogger.of(LibraryLogFilter.class);
    private static final String STORE = LibraryLogFilter.class.getPackageName() + ".";

    /** Holding the loggers keeps their filters from being garbage-collected. */
    private final List<Logger> loggers = Stream.of(
                    "org.jboss.jca.core.connectionmanager.pool.strategy.OnePool",
                    "org.jboss.jca.core.connectionmanager.listener.NoTxConnectionListener",
                    "org.jboss.jca.adapters.jdbc.local.LocalManagedConnectionFactory",
                    "org.hibernate.engine.jdbc.spi.SqlExceptionHelper",
                    "org.hibernate.orm.jdbc.error",
                    "org.mariadb.jdbc.message.server.ErrorPacket",
                    // The driver's fallback without SLF4J.
                    "stderr")
            .map(Logger::getLogger)
            .toList();

    private LibraryLogFilter() {}

    /** Filters until it is closed. A logger with an administrator's filter keeps that one. */
    public static LibraryLogFilter install() {
        LibraryLogFilter filter = new LibraryLogFilter();
        filter.loggers.stream()
                .filter(logger -> logger.getFilter() == null)
                .forEach(logger -> logger.setFilter(filter));
        return filter;
    }

    @Override
    public boolean isLoggable(LogRecord record) {
        if (record.getLevel().intValue() < Level.WARNING.intValue() || !isCalledByStore()) {
            return true;
        }
        LOG.log(
                System.Logger.Level.DEBUG,
                () -> record.getLoggerName() + ": " + record.getMessage(),
                record.getThrown());
        return false;
    }

    private static boolean isCalledByStore() {
        return StackWalker.getInstance()
                .walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                        .anyMatch(name -> name.startsWith(STORE) && !name.equals(LibraryLogFilter.class.getName())));
    }

    @Override
    public void close() {
        loggers.stream().filter(logger -> logger.getFilter() == this).forEach(logger -> logger.setFilter(null));
    }
}
