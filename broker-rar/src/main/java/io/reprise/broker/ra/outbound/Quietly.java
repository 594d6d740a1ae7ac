package io.reprise.broker.ra.outbound;

import io.reprise.broker.model.logging.SafeLogger;
import jakarta.jms.JMSException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/** Closes a resource and only logs a failure, for callers that cannot report one. */
final class Quietly {
    private static final Logger LOG = SafeLogger.of(Quietly.class);

    private Quietly() {}

    static void close(ConnectionHandle.Action action) {
        try {
            action.run();
        } catch (JMSException | RuntimeException e) {
            LOG.log(Level.DEBUG, "not closed cleanly", e);
        }
    }
}
