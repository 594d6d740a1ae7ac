package io.reprise.broker.engine.simulation;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * Checks that the engine logs no programming error, such as a failed assertion on one of its threads. Other log lines
 * are dropped during a run.
 */
final class EngineErrors extends Handler implements Invariant, AutoCloseable {
    private final Logger engine = Logger.getLogger("io.reprise.broker");
    private final Queue<LogRecord> errors = new ConcurrentLinkedQueue<>();

    private EngineErrors() {}

    static EngineErrors capture() {
        EngineErrors handler = new EngineErrors();
        handler.engine.addHandler(handler);
        handler.engine.setUseParentHandlers(false);
        return handler;
    }

    @Override
    public void publish(LogRecord line) {
        Throwable thrown = line.getThrown();
        if (thrown instanceof Error
                || thrown instanceof NullPointerException
                || thrown instanceof IndexOutOfBoundsException
                || thrown instanceof IllegalArgumentException
                || thrown instanceof IllegalStateException) {
            errors.add(line);
        }
    }

    @Override
    public void checkIdle(World world) {
        LogRecord first = errors.peek();
        if (first != null) {
            throw new Violation("engine error", first.getMessage() + ": " + first.getThrown(), first.getThrown());
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        engine.setUseParentHandlers(true);
        engine.removeHandler(this);
    }
}
