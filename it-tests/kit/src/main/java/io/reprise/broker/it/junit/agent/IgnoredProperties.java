package io.reprise.broker.it.junit.agent;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Collects WildFly's warnings about unknown activation properties, which it drops before the broker sees them. Thread-safe. */
final class IgnoredProperties extends Handler {
    private static final String CODE = "WFLYEJB0006";
    private static final int MAX_WARNINGS = 20;

    private final Logger logger = Logger.getLogger("org.jboss.as.ejb3");
    private final Set<String> warnings = new LinkedHashSet<>();

    void listen() {
        logger.addHandler(this);
    }

    @Override
    public void publish(LogRecord record) {
        String message = record.getMessage();
        if (message != null && message.startsWith(CODE)) {
            add(record.getParameters() == null ? message : message.formatted(record.getParameters()));
        }
    }

    private synchronized void add(String warning) {
        if (warnings.size() < MAX_WARNINGS) {
            warnings.add("WildFly warned: " + warning);
        }
    }

    synchronized List<String> warnings() {
        return List.copyOf(warnings);
    }

    synchronized void clear() {
        warnings.clear();
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        logger.removeHandler(this);
    }
}
