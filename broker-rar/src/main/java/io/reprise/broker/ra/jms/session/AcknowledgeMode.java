package io.reprise.broker.ra.jms.session;

import io.reprise.broker.model.error.ErrorCode;
import jakarta.jms.JMSException;
import jakarta.jms.Session;

/** Defines when a session acknowledges the messages that it receives [JMS 3.1 §6.2.10]. */
public enum AcknowledgeMode {
    AUTO,
    /** The session does not wait for acknowledgements to be stored, so a message may be redelivered after a failure. */
    DUPS_OK,
    CLIENT,
    /** An extension: {@code acknowledge()} acknowledges only the message on which it is called. */
    INDIVIDUAL,
    TRANSACTED;

    /** The client library's session mode for {@link #INDIVIDUAL}. */
    public static final int INDIVIDUAL_SESSION_MODE = 101;

    /** Artemis's mode. It is {@link #AUTO}, but the client library acknowledges a message before it calls a listener. */
    private static final int PRE_ACKNOWLEDGE_SESSION_MODE = 100;

    public static AcknowledgeMode of(int sessionMode) throws JMSException {
        return switch (sessionMode) {
            case Session.AUTO_ACKNOWLEDGE, PRE_ACKNOWLEDGE_SESSION_MODE -> AUTO;
            case Session.DUPS_OK_ACKNOWLEDGE -> DUPS_OK;
            case Session.CLIENT_ACKNOWLEDGE -> CLIENT;
            case Session.SESSION_TRANSACTED -> TRANSACTED;
            case INDIVIDUAL_SESSION_MODE -> INDIVIDUAL;
            default ->
                throw new JMSException(
                        "acknowledge mode " + sessionMode + ": not supported by this version",
                        ErrorCode.NOT_SUPPORTED.slug());
        };
    }
}
