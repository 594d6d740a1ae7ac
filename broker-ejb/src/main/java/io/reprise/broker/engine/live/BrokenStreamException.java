package io.reprise.broker.engine.live;

import io.reprise.broker.model.logging.RepeatedFailures;
import java.lang.System.Logger.Level;
import org.jspecify.annotations.Nullable;

/** Ends a {@link LiveStream} because a message is unavailable. The subscriber sees this exception's text. */
final class BrokenStreamException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    BrokenStreamException(String reason, @Nullable Throwable cause) {
        super(reason, cause);
    }

    /** Returns the log level. Without a cause, the subscriber was only too slow, which needs no attention. */
    Level level() {
        return getCause() == null ? Level.DEBUG : RepeatedFailures.level(Level.WARNING, this);
    }
}
