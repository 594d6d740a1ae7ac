package io.reprise.broker.engine.live;

import io.reprise.broker.model.logging.RepeatedFailures;
import java.lang.System.Logger.Level;
import org.jspecify.annotations.Nullable;

/** Reports that a message is unavailable. If that ends a {@link LiveStream}, the subscriber sees this exception's text. */
final class BrokenStreamException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    BrokenStreamException(String reason, @Nullable Throwable cause) {
        super(reason, cause);
    }

    /** Returns whether the message was deleted because the subscriber was slow, which needs no attention. */
    boolean isDeleted() {
        return getCause() == null;
    }

    Level level() {
        return isDeleted() ? Level.DEBUG : RepeatedFailures.level(Level.WARNING, this);
    }
}
