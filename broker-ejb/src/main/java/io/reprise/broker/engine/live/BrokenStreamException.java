package io.reprise.broker.engine.live;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a live stream must end because one of its messages is unavailable. The subscriber sees the exception's
 * message.
 */
final class BrokenStreamException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    BrokenStreamException(String reason, @Nullable Throwable cause) {
        super(reason, cause);
    }

    /**
     * Returns the log level. Without a cause, the subscriber was merely too slow, which needs no operator's attention.
     */
    System.Logger.Level level() {
        return getCause() == null ? System.Logger.Level.DEBUG : System.Logger.Level.WARNING;
    }
}
