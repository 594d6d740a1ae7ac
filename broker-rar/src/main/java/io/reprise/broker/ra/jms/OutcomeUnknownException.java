package io.reprise.broker.ra.jms;

import jakarta.jms.JMSException;
import java.io.Serial;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when it is unknown whether a send or a commit was stored, because the publish timeout passed or the database
 * connection failed during the write. Send the message again with the same publisher sequence number, so that the
 * broker discards it if it is a duplicate. See docs/guarantees.md.
 */
public final class OutcomeUnknownException extends JMSException {
    @Serial
    private static final long serialVersionUID = 1L;

    public OutcomeUnknownException(@Nullable String reason, String errorCode) {
        super(reason, errorCode);
    }
}
