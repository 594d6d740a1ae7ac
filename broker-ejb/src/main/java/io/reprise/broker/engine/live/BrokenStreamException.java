package io.reprise.broker.engine.live;

import org.jspecify.annotations.Nullable;

/** Ends a {@link LiveStream} because a message is unavailable. The subscriber sees this exception's text. */
final class BrokenStreamException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    BrokenStreamException(String reason, @Nullable Throwable cause) {
        super(reason, cause);
    }

    /** Returns the log level. Without a cause, the subscriber was only too slow, which needs no attention. */
    System.Logger.Level level() {
        return getCause() == null ? System.Logger.Level.DEBUG : System.Logger.Level.WARNING;
    }
}
